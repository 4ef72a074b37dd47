package dev.apiarist.snapshot;

import dev.apiarist.json.Json;
import dev.apiarist.json.JsonFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The types of everything that is read from a snapshot. People edit snapshots, and the readers of
 * this package take a value of another type for a missing one.
 */
final class SnapshotFormat {
  private static final String RESOURCES =
      """
      "NanoCPUs": 0, "MemoryBytes": 0, "GenericResources": [{
        "DiscreteResourceSpec": {"Kind": "", "Value": 0}, "NamedResourceSpec": {"Kind": ""}}]
      """;
  private static final String PLATFORM = "{\"Architecture\": \"\", \"OS\": \"\"}";
  private static final String PLUGINS = "[{\"Type\": \"\", \"Name\": \"\"}]";
  private static final String PORTS =
      "{\"Ports\": [{\"Protocol\": \"\", \"TargetPort\": 0, \"PublishedPort\": 0, \"PublishMode\": \"\"}]}";
  private static final String TASK =
      """
      {"ForceUpdate": 0, "Runtime": "", "LogDriver": {"Name": ""}, "Networks": [{"Target": ""}],
       "ContainerSpec": {"Image": "", "StopGracePeriod": 0, "Mounts": [{
         "Type": "", "Source": "", "Target": "", "ReadOnly": true,
         "VolumeOptions": {"DriverConfig": {"Name": "", "Options": {"*": ""}}}}]},
       "Resources": {"Limits": {%s}, "Reservations": {%s}},
       "RestartPolicy": {"Condition": "", "Delay": 0, "MaxAttempts": 0, "Window": 0},
       "Placement": {"Constraints": [""], "MaxReplicas": 0, "Platforms": [%s],
         "Preferences": [{"Spread": {"SpreadDescriptor": ""}}]}}
      """
          .formatted(RESOURCES, RESOURCES, PLATFORM);
  private static final String SERVICE =
      """
      {"Name": "", "Labels": {"*": ""}, "TaskTemplate": %s, "EndpointSpec": %s,
       "UpdateConfig": {"Order": "", "Monitor": 0, "Parallelism": 0, "Delay": 0,
         "FailureAction": "", "MaxFailureRatio": 0.1},
       "Mode": {"Replicated": {"Replicas": 0}, "Global": {}, "ReplicatedJob": {}, "GlobalJob": {}}}
      """
          .formatted(TASK, PORTS);

  static final Map<String, @Nullable Object> EXAMPLE =
      Json.parseObject(
          """
          {"takenAt": "",
           "nodes": [{"ID": "", "CreatedAt": "", "UpdatedAt": "", "Version": {"Index": 0},
             "Spec": {"Role": "", "Availability": "", "Labels": {"*": ""}},
             "Description": {"Hostname": "", "Platform": %s, "Resources": {%s},
               "Engine": {"EngineVersion": "", "Labels": {"*": ""}, "Plugins": %s},
               "CSIInfo": [{"PluginName": "", "AccessibleTopology": {"Segments": {"*": ""}}}]},
             "Status": {"State": "", "Addr": ""},
             "ManagerStatus": {"Leader": true, "Reachability": "", "Addr": ""}}],
          """
                  .formatted(PLATFORM, RESOURCES, PLUGINS)
              + """
              "services": [{"ID": "", "CreatedAt": "", "UpdatedAt": "", "Version": {"Index": 0},
                "Spec": %s, "PreviousSpec": %s, "Endpoint": %s,
                "UpdateStatus": {"State": "", "StartedAt": ""}}],
              "tasks": [{"ID": "", "CreatedAt": "", "UpdatedAt": "", "ServiceID": "", "NodeID": "",
                "DesiredState": "", "Slot": 0, "Spec": %s, "Volumes": [{"ID": "", "Source": "", "Target": ""}],
                "Status": {"State": "", "Timestamp": "", "Err": "",
                  "ContainerStatus": {"ContainerID": ""}, "PortStatus": %s},
                "NetworksAttachments": [{"Network": {"ID": "", "DriverState": {"Name": ""}}}]}],
              """
                  .formatted(SERVICE, SERVICE, PORTS, TASK, PORTS)
              + """
              "volumes": [{"Name": "", "Driver": "", "ClusterVolume": {"ID": "",
                "Spec": {"Group": "", "AccessMode": {"Scope": "", "Sharing": ""},
                  "Availability": ""},
                "Info": {"VolumeID": "", "AccessibleTopology": [{"Segments": {"*": ""}}]}}}],
              "groups": [{"name": "", "pool": "", "like": "", "instanceTypes": [""], "role": "",
                "min": 0, "max": 0, "maxDollarsPerMonth": 0.1, "desired": 0, "instances": [
                  {"instanceId": "", "nodeId": "", "lifecycleState": "", "healthy": true}],
                "template": {%s, "engineLabels": {"*": ""}, "nodeLabels": {"*": ""},
                  "platform": %s, "plugins": %s, "dollarsPerHour": 0.1}}],
              "policy": {}, "usage": %s}
              """
                  .formatted(RESOURCES, PLATFORM, PLUGINS, UsageJson.EXAMPLE));

  private SnapshotFormat() {}

  /** Returns an example of a list's elements, with all members that are read. */
  static Map<String, @Nullable Object> element(String list) {
    return Json.objectAt(Json.listAt(EXAMPLE, list).getFirst());
  }

  /**
   * Checks an element of a list.
   *
   * @throws IllegalArgumentException if a type is wrong or a member of Apiarist's own objects is
   *     unknown; the message names the value
   */
  static void checkElement(String list, int index, @Nullable Object element) {
    JsonFormat.findFault(element(list), element)
        .ifPresent(fault -> refuse(list + "[" + index + "]" + fault));
  }

  /** Refuses an unknown member before it is read, because it can be large. */
  static void checkName(String name) {
    if (!EXAMPLE.containsKey(name)) {
      checkMember(name, null);
    }
  }

  /** Checks a member that is not read as a list. */
  static void checkMember(String name, @Nullable Object value) {
    JsonFormat.findFault(EXAMPLE, Json.object(name, value))
        .ifPresent(fault -> refuse(fault.substring(1)));
  }

  private static void refuse(String fault) {
    throw new IllegalArgumentException(fault);
  }
}
