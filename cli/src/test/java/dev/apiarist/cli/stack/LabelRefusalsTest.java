package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new or changed service must do what its labels ask for. */
class LabelRefusalsTest extends StackScenario {
  private static final String ROUTE = " label=apiarist.port=80 label=apiarist.servicePath=/";
  private static final String BOUNDS = " label=apiarist.scaleMin=1 label=apiarist.scaleMax=4";

  @Test
  void refusesANewServiceThatGetsNoRoute() {
    deploy("web:1" + ROUTE);

    assertThat(failToDeploy("web:1" + ROUTE, "shop:1" + ROUTE))
        .contains("shop_shop: the router would refuse its route", "older service shop_web");
    assertThat(stack.services()).containsExactly("web");
  }

  /** The bundled router is in the network {@code proxy}, and has the users {@code staff}. */
  private void deployRouter() {
    String json =
        """
        {"Name": "ingress_router", "Mode": {"Replicated": {"Replicas": 0}},
         "TaskTemplate": {"Networks": [{"Target": "proxy"}], "ContainerSpec": {"Image": "haproxy:3",
           "Secrets": [{"SecretID": "dfp_users_staff", "SecretName": "dfp_users_staff"}]}}}
        """;
    stack.engine.provideSecret("dfp_users_staff");
    stack.engine.services.put(Json.parseObject(json));
  }

  @Test
  void refusesARouteThatTheRouterCannotReach() {
    deployRouter();

    assertThat(failToDeploy("web:1 network=back" + ROUTE))
        .contains("shop_web: ", "Add proxy to its networks");
    deploy("web:1 network=back network=proxy" + ROUTE, "--dry-run");
    deploy("web:1 network=back" + ROUTE, "own:1 network=back port=443", "--dry-run");
  }

  @Test
  void refusesUsersThatTheRouterLacks() {
    deployRouter();
    String web =
        "web:1 network=proxy"
            + ROUTE
            + " label=apiarist.httpsOnly=false label=apiarist.usersSecret=";

    assertThat(failToDeploy(web + "stuff")).contains("lacks the secret dfp_users_stuff");
    deploy(web + "staff", "--dry-run");
  }

  @Test
  void refusesAQueueThatTheControllerMayNotRead() {
    stack.loadPermissions = Optional.of(new LoadPermissions(List.of("shop-jobs"), false));
    String worker = "worker:1" + BOUNDS + " label=apiarist.queue=";

    assertThat(failToDeploy(worker + "shop-jbos")).contains("did you mean shop-jobs?");
    deploy(worker + "shop-jobs");
  }

  @Test
  void refusesBoundsThatContradictEachOther() {
    assertThat(failToDeploy("web:1 label=apiarist.scaleMin=4 label=apiarist.scaleMax=1"))
        .contains("apiarist.scaleMin must be at most scaleMax");
  }

  @Test
  void takesNoSiteOfflineForAMistypedLabel() {
    deploy("web:1" + ROUTE);

    assertThat(failToDeploy("web:2" + ROUTE + " label=apiarist.httpsOnli=true"))
        .contains("would refuse its route", "httpsOnli", "No service has changed");
    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void refusesAPasswordWithoutAKnownCertificateUntilALabelDecides() {
    String web = "web:1" + ROUTE + " label=apiarist.users=ann:secret";

    assertThat(failToDeploy(web))
        .contains("shop_web: the router would refuse", "set apiarist.httpsOnly: \"false\"")
        .doesNotContain("secret");
    assertThat(deploy(web + " label=apiarist.httpsOnly=false")).doesNotContain("warning");
  }

  @Test
  void refusesToTakeTheRouteOfAYoungerService() {
    deploy("old:1");
    deploy("old:1", "web:1" + ROUTE);

    assertThat(failToDeploy("old:1" + ROUTE, "web:1" + ROUTE))
        .contains("shop_web: the router would refuse its route");
  }

  @Test
  void aRenamedServiceGetsItsRouteWithPrune() {
    deploy("old:1" + ROUTE);

    failToDeploy("web:1" + ROUTE);
    assertThat(deploy("web:1" + ROUTE, "--prune")).doesNotContain("warning");
  }

  @Test
  void leavesTheLabelsOfAnotherProxyToThatProxy() {
    deploy("proxy:1 port=80", "db:1 label=com.df.port=5432 label=com.df.reqMode=tcp");
  }

  @Test
  void onlyWarnsOfUnchangedServices() {
    String[] faulty = {"copy:1 label=apiarist.port=80", "api:1 label=apiarist.cpu=70%"};
    stack.deployByHand(faulty);
    stack.pass(60);

    assertThat(deploy(faulty[0], faulty[1], "web:2"))
        .contains("warning: Apiarist refuses the route of shop_copy")
        .containsOnlyOnce("warning: shop_api: its label apiarist.cpu needs both bounds");
    assertThat(failToDeploy("copy:2 label=apiarist.port=80", faulty[1], "web:2"))
        .contains("shop_copy")
        .doesNotContain("shop_api");
  }

  @Test
  void anUnsetVariableStopsOnlyAServiceThatChanges() {
    deploy("web:1", "db:1");
    stack.doubts = List.of(new Failure("shop_db", "KEY is not set"));

    assertThat(deploy("web:2", "db:1")).contains("warning: shop_db: KEY is not set");
    assertThat(failToDeploy("web:3", "db:2")).contains("shop_db: KEY is not set");
    assertThat(stack.running()).containsExactly("db:1", "web:2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          label=apiarist.cpu=70% label=apiarist.scaleMax=10 | needs both bounds
          BOUNDS label=apiarist.cpu=lots                    | apiarist.cpu
          BOUNDS label=apiarist.memory=70%                  | apiarist.memory
          BOUNDS label=apiarist.requests=many               | must be a rate
          BOUNDS label=apiarist.queuePerTask=3              | without apiarist.queue
          BOUNDS label=apiarist.cpu=70% global              | needs a replicated service
          label=apiarist.scalemax=3                         | did you mean apiarist.scaleMax?
          label=apiarist.sleepAfter=30m                     | needs a route
          label=apiarist.migraton=true                      | did you mean apiarist.migration?
          label=apiarist.kind=daemon                        | must be server, worker or job
          env=AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=worker | must be a slash
          """)
  void refusesALabelThatCannotWork(String words, String reason) {
    assertThat(failToDeploy("web:1 " + words.replace("BOUNDS", BOUNDS))).contains(reason);
    assertThat(stack.services()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "label=apiarist.sleepAfter= label=apiarist.scaleMax=",
        "label=apiarist.cpu=70% label=apiarist.scaleMin=0 label=apiarist.scaleMax=3",
        "label=apiarist.ownedByTheTeam=blue"
      })
  void acceptsWhatIsHarmless(String words) {
    deploy("web:1 " + words);
  }
}
