package dev.apiarist.snapshot;

import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** An engine's answers for a small, untidy swarm, with a secret wherever users put one. */
final class RandomSwarm {
  static final String SECRET = "hunter2";
  static final String ERROR = "login with " + SECRET + " failed";

  private static final String BEFORE = "2026-12-01T08:00:00Z";

  private static final List<String> MOUNTS =
      List.of(
          "{'Type':'volume','Source':'data','Target':'/d'}",
          "{'Type':'volume','Source':'data-{{.Task.Slot}}','Target':'/d'}",
          "{'Type':'bind','Source':'/srv/files','Target':'/d'}",
          "{'Type':'bind','Source':'/srv/files','Target':'/d','ReadOnly':true}",
          "{'Type':'bind','Source':'/run/a','Target':'/d','BindOptions':{'Propagation':'shared'}}",
          "{'Type':'bind','Source':'/run/a','Target':'/d'}",
          "{'Type':'tmpfs','Target':'/d','TmpfsOptions':{'SizeBytes':1}}",
          volume("local", "'type':'none','o':'rw,bind','device':'/srv/pages'"),
          volume("", "'o':'rbind','device':'/srv/{{.Task.Slot}}'"),
          volume("local", "'type':'cifs','o':'password=hunter2','device':'//u:hunter2@host/a'"),
          volume("local", "'type':'nfs','o':'addr=host','device':':/{{.Task.Slot}}'"),
          volume("sshfs", "'o':'bind','device':'hunter2'"));

  private final SplittableRandom random;
  private final int nodeCount;
  private final List<@Nullable Object> services = new ArrayList<>();
  private final List<@Nullable Object> tasks = new ArrayList<>();

  private RandomSwarm(long seed) {
    random = new SplittableRandom(seed);
    nodeCount = random.nextInt(2, 5);
  }

  /** Returns the members of a snapshot file, with nothing left out. */
  static Map<String, @Nullable Object> of(long seed) {
    return new RandomSwarm(seed).build();
  }

  private Map<String, @Nullable Object> build() {
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      addService("s" + i);
    }
    boolean isOwn = random.nextBoolean();
    List<@Nullable Object> nodes = new ArrayList<>();
    List<@Nullable Object> instances = new ArrayList<>();
    for (int i = 0; i < nodeCount; i++) {
      String instance = "i-0000000000000000" + i;
      nodes.add(node("n" + i, isOwn ? Map.of("apiarist.instance", instance) : Map.of()));
      instances.add(
          Json.object("instanceId", instance, "nodeId", "n" + i, "lifecycleState", "InService"));
    }
    if (chance(20)) {
      addScheduledRun();
    }
    Map<String, @Nullable Object> group =
        parse("{'name':'web','role':'worker','min':0,'max':9,'desired':%d}".formatted(nodeCount));
    group.put("instances", instances);
    Map<String, @Nullable Object> all = parse("{'takenAt':'2026-12-01T12:00:00Z'}");
    all.putAll(Json.object("nodes", nodes, "services", services, "tasks", tasks));
    all.put("groups", List.of(group));
    return all;
  }

  private Object node(String id, Map<String, String> engineLabels) {
    Map<String, String> labels = new LinkedHashMap<>();
    if (chance(25)) {
      Object service = services.getFirst();
      labels.put(
          "apiarist.rollback",
          "service=%s template=%s watch=60 buyingSince= at=%s until= -- %s"
              .formatted(
                  Json.textAt(service, "", "ID"),
                  pick("", "0badcafe", ServiceReader.templateHash(service)),
                  BEFORE,
                  ERROR));
    }
    return parse(
        """
        {'ID':'%s','Spec':{'Role':'worker','Availability':'active','Labels':%s},
         'Status':{'State':'ready'},
         'Description':{'Hostname':'%s','TLSInfo':{'TrustRoot':'hunter2'},
           'Platform':{'OS':'linux','Architecture':'x86_64'},
           'Resources':{'NanoCPUs':2000000000,'MemoryBytes':4000000000},
           'Engine':{'Labels':%s,'Plugins':[{'Type':'Volume','Name':'sshfs'}]}}}
        """
            .formatted(id, Json.write(labels), id, Json.write(engineLabels)));
  }

  private void addService(String id) {
    String template = template();
    String mount = pick(MOUNTS.toArray(String[]::new));
    String current = template.replace("MOUNTS", chance(60) ? mount : "");
    // An update may change nothing but a mount, or a secret.
    String previous =
        pick(
            template.replace("MOUNTS", pick(MOUNTS.toArray(String[]::new))),
            current.replace("KEY=", "OLD="));
    int replicas = random.nextInt(4);
    String spec =
        "{'Name':'%s','Mode':%s,'Labels':{'password':'hunter2','apiarist.users':'hunter2'%s},"
                .formatted(
                    id,
                    chance(15) ? "{'Global':{}}" : "{'Replicated':{'Replicas':" + replicas + "}}",
                    pick(
                        "",
                        "",
                        ",'com.df.evacuate':'true'",
                        ",'apiarist.evacuate':'false'",
                        ",'apiarist.protect':'true'"))
            + "'TaskTemplate':%s}";
    services.add(
        parse(
            "{'ID':'%s','Spec':%s,'PreviousSpec':%s,'UpdateStatus':{'State':'%s'}}"
                .formatted(
                    id,
                    spec.formatted(current),
                    spec.formatted(previous),
                    pick("completed", "completed", "completed", "paused"))));
    for (int slot = 1; slot <= replicas; slot++) {
      addTask(id, slot, chance(20) ? previous : current, "running", "running");
      while (chance(40)) {
        addTask(id, slot, current, "shutdown", pick("rejected", "rejected", "failed"));
      }
    }
  }

  private void addScheduledRun() {
    String template = "{'ContainerSpec':{'Image':'app:1'},'RestartPolicy':{'Condition':'none'}}";
    services.add(
        parse(
            """
            {'ID':'job','Spec':{'Name':'job','Mode':{'Replicated':{'Replicas':1}},
             'Labels':{'apiarist.cron':'@hourly'},'TaskTemplate':%s}}
            """
                .formatted(template)));
    addTask("job", 1, template, "running", "running");
    Json.asObject(tasks.getLast()).put("CreatedAt", pick(BEFORE, "2026-12-01T11:59:00Z"));
  }

  private String template() {
    return """
    {'ContainerSpec':{'Image':'app:1','Env':['KEY=hunter2'],'Args':['hunter2'],'Mounts':[MOUNTS]%s},
     'LogDriver':{'Name':'none','Options':{'token':'hunter2'}},
     'Resources':{%s},'RestartPolicy':{%s},'Placement':{%s}}
    """
        .formatted(
            pick(
                "",
                ",'Hostname':'app-{{.Task.Slot}}'",
                ",'Healthcheck':{'Test':['CMD','check','hunter2']}",
                ",'Healthcheck':{'Test':['NONE']}"),
            pick(
                "",
                "'Limits':{'MemoryBytes':1000000000}",
                "'Reservations':{'NanoCPUs':500000000,'MemoryBytes':900000000}"),
            pick("", "", "", "'Condition':'none'", "'MaxAttempts':3", "'MaxAttempts':3,'Window':9"),
            pick("", "", "", "'MaxReplicas':1", "'Constraints':['node.hostname==n0']"));
  }

  private void addTask(String service, int slot, String spec, String desired, String state) {
    tasks.add(
        parse(
            """
            {'ID':'t%d','ServiceID':'%s','Slot':%d,'NodeID':'n%d','CreatedAt':'%s','Spec':%s,
             'Labels':{'a':'hunter2'},'DesiredState':'%s','Status':{'State':'%s','Err':'%s'}}
            """
                .formatted(
                    tasks.size(),
                    service,
                    slot,
                    random.nextInt(nodeCount),
                    BEFORE,
                    spec,
                    desired,
                    state,
                    ERROR)));
  }

  private static String volume(String driver, String options) {
    return "{'Type':'volume','Source':'v','Target':'/d','VolumeOptions':{'DriverConfig':"
        + "{'Name':'%s','Options':{%s}}}}".formatted(driver, options);
  }

  private static Map<String, @Nullable Object> parse(String json) {
    return new LinkedHashMap<>(Json.parseObject(json.replace('\'', '"')));
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
