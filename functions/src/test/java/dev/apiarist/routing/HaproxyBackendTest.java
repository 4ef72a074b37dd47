package dev.apiarist.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.ServiceDraft;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HaproxyBackendTest {
  private static final String SHA =
      "$6$abcdefgh$l48omOnvneZPf3n.zzsRLoTvqaq8tjY3T2az1EyKr2GAGDiCZJqEVGPUAqiboLWGytC441KnaVFrXc4QohK3T1";

  private final Set<String> ignored = new TreeSet<>();
  private Certificate certificate = Certificate.UNKNOWN;

  private List<String> lines(Map<String, String> labels) {
    Map<String, String> all = new HashMap<>(labels);
    all.put("port", "80");
    var service = new ServiceDraft(new ServiceId("id"), "web").service();
    var setup = new RouterSetup(Optional.empty(), certificate);
    return HaproxyBackend.of(new RouteLabels(service, all, "", ignored), setup)
        .text()
        .lines()
        .map(String::strip)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "PRESENT, users, '', true",
    "PRESENT, usersSecret, '', true",
    "PRESENT, users, false, true",
    "ABSENT, users, true, true",
    "ABSENT, users, false, false"
  })
  void redirectsBeforeItAsksForAPassword(
      Certificate state, String label, String httpsOnly, boolean redirects) {
    certificate = state;
    String users = label.equals("users") ? "ann:x" : "staff";

    String text = String.join("\n", lines(Map.of(label, users, "httpsOnly", httpsOnly)));

    assertThat(text.substring(0, text.indexOf("http-request auth")).contains("redirect scheme"))
        .isEqualTo(redirects);
  }

  @ParameterizedTest
  @CsvSource({
    "ABSENT, balance, source, 'set apiarist.httpsOnly: \"false\"'",
    "ABSENT, httpsOnly, '', 'set apiarist.httpsOnly: \"false\"'",
    "ABSENT, srcPort, 443, the cluster has no known certificate",
    "PRESENT, srcPort, 80, srcPort would let its password travel over plain HTTP"
  })
  void refusesAPasswordOverPlainHttp(Certificate state, String label, String value, String why) {
    certificate = state;

    assertThatThrownBy(() -> lines(Map.of("users", "ann:x", label, value)))
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          balance               | leastconn     | balance leastconn
          timeoutServer         | 60            | timeout server 60s
          timeoutServer         | 5m            | timeout server 300s
          timeoutTunnel         | 3600          | timeout tunnel 3600s
          sessionType           | sticky-server | cookie web insert indirect nocache httponly dynamic
          redirectWhenHttpProto | true          | http-request redirect scheme https if !{ req.hdr(x-forwarded-proto,1) -i https }
          reuseConnections      | false         | option http-server-close
          repeatRequests        | off           | retry-on conn-failure
          denyHttp              | true          | http-request deny if !{ req.hdr(x-forwarded-proto,1) -i https }
          allowedMethods        | GET, delete   | http-request deny unless { method GET  DELETE }
          deniedMethods         | PUT           | http-request deny if { method,upper -m str PUT }
          reqPathSearchReplace  | /a/,/b/:^/c,  | http-request set-path /%[path,regsub(/a/,/b/),regsub(^/c,),regsub(^/,)]
          """)
  void hasALineForEachLabel(String label, String value, String line) {
    assertThat(lines(Map.of(label, value))).contains(line);
    assertThat(ignored).isEmpty();
  }

  @Test
  void limitsTheConnectionsAndEncryptsThem() {
    assertThat(lines(Map.of("maxConnections", "9", "sslVerifyNone", "true")))
        .anyMatch(it -> it.endsWith(" maxconn 9 ssl verify none"));
  }

  @ParameterizedTest
  @CsvSource({
    "balance, best",
    "timeoutServer, 0",
    "timeoutServer, 1 min",
    "timeoutTunnel, 9999999",
    "sessionType, none",
    "maxConnections, -1",
    "protocol, h2 backup",
    "reuseConnections, never",
  })
  void ignoresAnInvalidValueThatProtectsNothing(String label, String value) {
    assertThat(lines(Map.of(label, value))).isEqualTo(lines(Map.of()));
    assertThat(ignored)
        .singleElement()
        .asString()
        .startsWith("its label apiarist." + label + " must be ")
        .endsWith(", not " + value);
  }

  @ParameterizedTest
  @CsvSource({"allowedMethods, GET;PUT", "allowedMethods, ''", "deniedMethods, ''", "denyHttp, ''"})
  void refusesAnInvalidValueThatWouldLimitAccess(String label, String value) {
    assertThatThrownBy(() -> lines(Map.of(label, value)))
        .hasMessageStartingWith("its label apiarist." + label + " must be ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret", "a:b:c", "ä 'ö' \"$HOME\" #\\ {x}"})
  void hasTheHashesOfPasswords(String password) {
    List<String> lines = lines(Map.of("users", "ann:x, bob : " + password));

    assertThat(lines).startsWith("userlist web");
    assertThat(lines)
        .contains(
            "backend web",
            "http-request auth realm web unless { http_auth(web) }",
            "http-request del-header Authorization");
    String hash = lines.get(2).replace("user bob password ", "");
    assertThat(OpenBSDBCrypt.checkPassword(hash, password.toCharArray())).isTrue();
    assertThat(lines(Map.of("users", "ann:x, bob : " + password))).isEqualTo(lines);
  }

  @Test
  void keepsHashedPasswords() {
    assertThat(lines(Map.of("users", "ann:" + SHA, "usersPassEncrypted", "true")))
        .contains("user ann password " + SHA);
  }

  @Test
  void leavesThePasswordsOfASecretToTheRouter() {
    assertThat(lines(Map.of("usersSecret", "staff", "usersPassEncrypted", "false")))
        .startsWith("userlist dfp_users_staff", "backend web")
        .contains("http-request auth realm web unless { http_auth(dfp_users_staff) }");
  }

  @Test
  void asksForNoPasswordWhereNoneIsWanted() {
    assertThat(lines(Map.of("users", "ann:x", "ignoreAuthorization", "true")))
        .isEqualTo(lines(Map.of()));
  }

  /** HAProxy's image cannot compute yescrypt, the default of Debian's mkpasswd. */
  @ParameterizedTest
  @CsvSource({
    "secret, false",
    "'', false",
    "':secret', false",
    "'ann:', false",
    "'ann:secret,', false",
    "'a b:secret', false",
    "ann:secret, true",
    "'', true",
    "ann:$y$j9T$abcdefgh$secret, true",
  })
  void refusesUsersWithoutAValidPasswordAndKeepsItSecret(String users, String areHashed) {
    assertThatThrownBy(() -> lines(Map.of("users", users, "usersPassEncrypted", areHashed)))
        .hasMessageStartingWith("its label apiarist.users must ")
        .hasMessageNotContaining("secret");
  }
}
