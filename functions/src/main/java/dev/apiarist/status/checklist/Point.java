package dev.apiarist.status.checklist;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The points of the checklist, the gravest first. docs/production.md has a list that is generated
 * from them. Users write their IDs into labels, so a constant must keep its name.
 */
public enum Point {
  LOCAL_DATA(
      "Data is not on a node's own disk.",
      "It is lost with its node.",
      "volumes: {NEW_NAME: {driver: ebs-ZONE}}",
      "Such a volume needs a cluster of Apiarist, and serves one task. Copy the files: docs/data.md#from-a-local-volume\nFor shared files, see docs/data.md#the-file-system"),
  MANAGERS(
      "The swarm has three managers in three zones.",
      "Without most managers, nothing is restarted or deployed.",
      "managers: {count: 3}"),
  MAIL(
      "Alarms reach a confirmed address.",
      "Otherwise nobody hears of a failure.",
      "notify: {email: ops@example.com}",
      "Then open the link in AWS's mail."),
  SPOT(
      "Services with data avoid Spot instances.",
      "AWS ends them at two minutes' notice.",
      "deploy: {placement: {constraints: [node.labels.apiarist.purchase != spot]}}"),
  SECRETS(
      "No variable holds a password.",
      "Variables show in the Docker API, and stay in saved releases.",
      "secrets: {NAME: {labels: {apiarist.from: /PARAMETER}}}",
      "See docs/secrets.md"),
  HTTPS(
      "Routes redirect to HTTPS.",
      "Otherwise the site also answers without encryption.",
      "deploy: {labels: {apiarist.httpsOnly: \"true\"}}",
      "Only Apiarist's router reads it, and the cluster needs a certificate first: docs/traffic.md#https"),
  NET_RAW(
      "Services in groups with roles drop NET_RAW.",
      "It lets a container intercept another's AWS credentials.",
      "cap_drop: [NET_RAW]"),
  HEALTH_CHECK(
      "Web services have a health check.",
      "Otherwise a task gets requests before it is ready.",
      "healthcheck: {test: [CMD, curl, -f, \"http://127.0.0.1:PORT/\"], interval: 5s, start_period: 2m}",
      "The image may have one, which managers do not show. Try yours first, because a failing check stops every task."),
  REPLICAS(
      "Web services have two replicas.",
      "A single one fails with its node.",
      "deploy: {replicas: 2}",
      "Only if it keeps no data of its own. Raise apiarist.scaleMin too, if it is set."),
  SPREAD(
      "The replicas of web services run on several nodes and in several zones.",
      "Otherwise one failure stops them all.",
      "deploy: {placement: {preferences: [{spread: node.labels.apiarist.zone}]}}",
      "Its group also needs a min of 2. See docs/rules.md#when-replicas-share-a-node"),
  START_FIRST(
      "Web services start a new task before they stop an old one.",
      "Otherwise a release takes capacity away.",
      "deploy: {update_config: {order: start-first}}"),
  GRACE_PERIOD(
      "Queue workers have over a minute to stop.",
      "Only then does Apiarist keep a node until its job has ended.",
      "stop_grace_period: 20m"),
  MEMORY_LIMIT(
      "Services have a memory limit.",
      "Otherwise a leak starves the node's other tasks.",
      "deploy: {resources: {limits: {memory: SIZE}}}",
      "Stay well above its peak in docker stats, because a task that exceeds the limit is killed."),
  RESERVATIONS(
      "Services reserve CPU and memory.",
      "Swarm places tasks by them, and Apiarist adds nodes for them.",
      "deploy: {resources: {reservations: {cpus: \"0.25\", memory: SIZE}}}",
      "Write what a task usually needs."),
  PINNED_IMAGE(
      "An SQL database's image has a digest.",
      "Otherwise any release restarts the database once its tag has moved.",
      "image: NAME:TAG@sha256:DIGEST",
      "docker service inspect shows the present digest."),
  IDLE_CONNECTIONS(
      "SQL databases keep idle connections.",
      "A virtual address drops them after 15 minutes.",
      "sysctls: {net.ipv4.tcp_keepalive_time: 600}"),
  ERROR_ALARM(
      "Failing requests raise an alarm.",
      "A healthy task can still answer with errors.",
      "deploy: {labels: {apiarist.errorAlarm: 2%}}"),
  TIME_LIMIT(
      "Scheduled jobs have a time limit.",
      "A run that hangs is reported only an hour after the next one was due.",
      "deploy: {labels: {apiarist.runTimeout: 1h}}"),
  LOGS(
      "Container logs go to CloudWatch.",
      "Otherwise they are lost with their node.",
      "logs: {containers: cloudwatch}",
      "Nodes that are out of date may lack it until you run ./apiarist upgrade.");

  /** Only the cluster's stack shows these. */
  public static final Set<Point> OUTSIDE_THE_SWARM = Set.of(MAIL, LOGS);

  public final String rule;
  public final String reason;

  /** For the stack file, or for the cluster's file. */
  public final String line;

  /** What else the user must know to add the line. May be empty. */
  public final String hint;

  Point(String rule, String reason, String line) {
    this(rule, reason, line, "");
  }

  Point(String rule, String reason, String line, String hint) {
    this.rule = rule;
    this.reason = reason;
    this.line = line;
    this.hint = hint;
  }

  public static Optional<Point> read(String id) {
    return Stream.of(values()).filter(it -> it.id().equalsIgnoreCase(id.strip())).findFirst();
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public boolean isAboutCluster() {
    return this == MANAGERS || OUTSIDE_THE_SWARM.contains(this);
  }
}
