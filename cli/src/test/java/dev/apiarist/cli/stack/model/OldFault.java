package dev.apiarist.cli.stack.model;

import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.cli.stack.fake.FakeEngine;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the commands behave as faulty ones would, by distorting the answers that they get. */
enum OldFault {
  NONE(Property.A_GOOD_RELEASE_SUCCEEDS, 1),
  AN_UNHEALTHY_SERVER_COUNTS_AS_A_JOB(Property.SUCCESS_MEANS_THAT_ALL_WORKS, 26),
  A_SLOW_JOB_COUNTS_AS_A_SERVER(Property.SUCCESS_MEANS_THAT_ALL_WORKS, 15),
  A_SLOW_DATABASE_IS_NO_EXCUSE(Property.A_GOOD_RELEASE_SUCCEEDS, 3),
  THE_NEWEST_RELEASE_IS_THE_TARGET(Property.A_ROLLBACK_LEADS_TO_THE_RELEASE_BEFORE, 9),
  A_ROLLBACK_OVERLOOKS_A_SERVICE(Property.ROLLED_BACK_MEANS_THAT_THE_RELEASE_RUNS, 16),
  A_ROLLBACK_ENDS_AT_A_REFUSAL(Property.A_ROLLBACK_SKIPS_ONLY_AFFECTED_SERVICES, 103),
  A_FAILING_REGISTRY_DROPS_DIGESTS(Property.AN_UNCHANGED_SERVICE_IS_NOT_RESTARTED, 10),
  PORTS_ARE_NOT_CHECKED(Property.A_KNOWN_FAULT_CHANGES_NOTHING, 2),
  VOLUMES_ARE_NOT_CHECKED(Property.A_KNOWN_FAULT_CHANGES_NOTHING, 64),
  A_FAILED_JOB_STAYS(Property.A_FAILED_JOB_DOES_NOT_RUN_AGAIN, 35),
  A_WRITE_WAITS_FOR_NO_RUN(Property.NO_RUNNING_JOB_IS_STOPPED, 7),
  A_MIGRATION_IS_AN_ORDINARY_JOB(Property.SERVERS_CHANGE_ONLY_AFTER_THE_MIGRATION, 1),
  A_RESTARTING_UPSTREAM_IS_NO_EXCUSE(Property.A_JOINT_RESTART_FAILS_NO_RELEASE, 12),
  A_SERVICE_WITHOUT_A_NODE_IS_AWAITED(Property.AN_OLD_FAULT_HOLDS_NO_RELEASE_BACK, 18),
  AN_UNFINISHED_RELEASE_IS_NO_TARGET(Property.AN_AUTOMATIC_ROLLBACK_RETURNS_TO_WHAT_WORKED, 114),
  THE_VERSION_OF_A_SECRET_IS_A_CHANGE(Property.A_FINISHED_JOB_DOES_NOT_RUN_AGAIN, 36),
  AN_OLD_JOB_COUNTS_AS_NEW(Property.AN_OLD_FAULT_HOLDS_NO_RELEASE_BACK, 48);

  final Property breaks;

  /** Where the search for a history that shows it begins. A seed that does so saves time. */
  final long seed;

  OldFault(Property breaks, long seed) {
    this.breaks = breaks;
    this.seed = seed;
  }

  Stream<String> arguments(Action.Command command) {
    return Stream.concat(flag(command).stream(), command.arguments().stream().map(this::distort));
  }

  private Optional<String> flag(Action.Command command) {
    return switch (this) {
      case THE_NEWEST_RELEASE_IS_THE_TARGET -> Optional.of("--to=2");
      case A_ROLLBACK_OVERLOOKS_A_SERVICE -> Optional.of("--service=web");
      case A_FAILING_REGISTRY_DROPS_DIGESTS ->
          command.failing().stream().findAny().map(_ -> "--resolve-image=never");
      case VOLUMES_ARE_NOT_CHECKED -> Optional.of("--allow-empty-volumes");
      case AN_UNFINISHED_RELEASE_IS_NO_TARGET -> Optional.of("--check=true");
      default -> Optional.empty();
    };
  }

  private String distort(String line) {
    return switch (this) {
      case AN_UNHEALTHY_SERVER_COUNTS_AS_A_JOB ->
          line.replace("unhealthy", "unhealthy label=apiarist.kind=job");
      case A_SLOW_JOB_COUNTS_AS_A_SERVER ->
          line.replace("completes=8", "completes=8 label=apiarist.kind=server");
      case A_SLOW_DATABASE_IS_NO_EXCUSE ->
          line.contains("migration") ? line : line.replace("depends_on=db", "depends_on=nothing");
      case A_MIGRATION_IS_AN_ORDINARY_JOB -> line.replace("migration", "job restart=none");
      case A_RESTARTING_UPSTREAM_IS_NO_EXCUSE ->
          line.startsWith("backend") ? line + " depends_on=gateway" : line;
      case AN_UNFINISHED_RELEASE_IS_NO_TARGET -> line.replace("--detach", "--timeout=1");
      case THE_VERSION_OF_A_SECRET_IS_A_CHANGE -> line.replace("secret=password", "secret=other");
      case AN_OLD_JOB_COUNTS_AS_NEW -> line.startsWith("init") ? line + " env=NEW=1" : line;
      default -> line;
    };
  }

  Engine.Answer answer(TestStack.Call call, Connection connection) {
    boolean writesService = call.isWrite() && call.path().startsWith("/services");
    if (this == A_ROLLBACK_ENDS_AT_A_REFUSAL && writesService && connection.spoiled.isPresent()) {
      return FakeEngine.error(400, "not tried");
    }
    boolean isSwallowed =
        switch (this) {
          case PORTS_ARE_NOT_CHECKED -> call.path().equals("/services");
          case A_FAILED_JOB_STAYS -> writesService && call.method().equals("DELETE");
          case A_WRITE_WAITS_FOR_NO_RUN -> call.path().matches("/tasks.*service.*");
          default -> false;
        };
    return isSwallowed
        ? new Engine.Answer(200, "[]", Map.of())
        : distortTasks(call, connection.answer(call));
  }

  private Engine.Answer distortTasks(TestStack.Call call, Engine.Answer answer) {
    if (!call.path().startsWith("/tasks")) {
      return answer;
    }
    return switch (this) {
      case A_SLOW_DATABASE_IS_NO_EXCUSE -> replace(answer, "\"starting\"", "\"running\"");
      case A_SERVICE_WITHOUT_A_NODE_IS_AWAITED -> replace(answer, "no suitable node", "soon");
      default -> answer;
    };
  }

  private static Engine.Answer replace(Engine.Answer answer, String text, String other) {
    return new Engine.Answer(answer.status(), answer.body().replace(text, other), Map.of());
  }
}
