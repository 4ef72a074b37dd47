package dev.apiarist.cli.stack.model;

import dev.apiarist.cli.stack.fake.ServiceLine;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** What the author of a stack file means a service to be. The commands see only its words. */
enum Role {
  DB(Life.SERVER, "volume=data on=a", "health starts=12|health|starts=2"),
  WEB(
      Life.SERVER,
      "port=80",
      "|health",
      "|replicas=2",
      "|start-first",
      "||failure_action=rollback|failure_action=continue"),
  API(Life.SERVER, "restart=on-failure health", "|replicas=2", "|failure_action=rollback"),
  QUEUE(Life.SERVER, "restart=on-failure", "|attempts=2"),
  PROXY(Life.SERVER, "reads=/b reads=/a", "|replicas=2"),
  AGENT(Life.SERVER, "global"),
  WORKER(Life.REPEATING, "label=apiarist.kind=worker completes=4"),
  REPEATER(Life.JOB, "delay=3600", "completes|completes=2"),
  ONCE(Life.JOB, "restart=none", "completes|completes=8"),
  SETUP(Life.JOB, "restart=on-failure completes"),
  BATCH(Life.JOB, "job|job|global-job", "restart=none|restart=on-failure", "completes|completes=8"),
  MIGRATE(Life.JOB, "migration", "completes|completes=4"),
  NIGHTLY(Life.IDLE, "cron completes=8"),
  SPARE(Life.IDLE, "replicas=0"),
  BACKEND(Life.SERVER, "health starts=8|health starts=8|starts=2"),
  GATEWAY(Life.SERVER, "needs=backend", "|health", "|replicas=2"),
  SEED(Life.JOB, "completes secret=password", "restart=none|restart=on-failure|job"),
  GPU(Life.SERVER, "on=nowhere", "|secret=password"),
  INIT(Life.JOB, "restart=none crashes", "|job", "|secret=password"),
  LEGACY(Life.SERVER, "crashes");

  /** The roles that any stack may get. The others are for stacks from Docker's command. */
  static final List<Role> COMMON = List.copyOf(EnumSet.range(DB, SPARE));

  /** What its tasks do after a deployment. */
  enum Life {
    SERVER,
    REPEATING,
    JOB,
    IDLE
  }

  final Life life;
  private final String choices;

  Role(Life life, String... choices) {
    this.life = life;
    this.choices = String.join(";", choices);
  }

  /** A service has the name of its role, and a number if it was renamed. */
  static Role of(String service) {
    return valueOf(service.replaceAll("\\d", "").toUpperCase(Locale.ROOT));
  }

  /** Whether it has never worked, and no release changes it. */
  boolean isFaulty() {
    return this == GPU || this == INIT || this == LEGACY;
  }

  boolean isServer() {
    return life == Life.SERVER;
  }

  boolean isJob() {
    return life == Life.JOB;
  }

  /** Returns a first version that works. */
  ServiceLine draw(Dice dice, boolean hasDatabase) {
    List<String> words = new ArrayList<>(List.of(name().toLowerCase(Locale.ROOT) + ":1 delay=1"));
    if (!Set.of(BATCH, MIGRATE, SEED, INIT).contains(this)) {
      words.add("monitor=2");
    }
    Stream.of(choices.split(";")).forEach(it -> words.add(dice.pick(List.of(it.split("\\|")))));
    if (hasDatabase && Set.of(WEB, API, MIGRATE).contains(this)) {
      words.add("needs=db depends_on=db");
    }
    if (hasDatabase && this == BACKEND) {
      words.add("needs=db");
    }
    return ServiceLine.of(String.join(" ", words));
  }

  /** Returns the words that each make a version fail, or be refused. */
  List<String> flaws(ServiceLine line) {
    String crash = "crashes=" + (isJob() ? line.words().number("completes", 1) : 2);
    String failure = line.words().has("health") ? "unhealthy" : "crashes";
    String mistake =
        switch (this) {
          case DB -> "on=b";
          case AGENT -> "on=nowhere";
          case PROXY -> "global";
          case WEB, API -> "port=" + World.TAKEN_PORT;
          default -> "memory=1";
        };
    return List.of(crash, crash, failure, failure, mistake);
  }
}
