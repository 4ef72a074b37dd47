package dev.apiarist.local.cloudformation;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Creates roles, their policies, and instance profiles. */
final class IamTypes {
  private final CloudServices services;
  private final Map<String, String> profileRoles = new ConcurrentHashMap<>();

  IamTypes(CloudServices services) {
    this.services = services;
  }

  void addTo(Map<String, ResourceType> types) {
    types.put("AWS::IAM::Role", this::role);
    types.put("AWS::IAM::Policy", this::policy);
    types.put("AWS::IAM::ManagedPolicy", this::managedPolicy);
    types.put("AWS::IAM::InstanceProfile", this::instanceProfile);
  }

  /** The role of an instance profile. */
  String roleOfProfile(String profileArn) {
    String role = profileRoles.get(profileArn);
    if (role == null) {
      throw new StackException("there is no instance profile " + profileArn);
    }
    return role;
  }

  private CreatedResource role(Resource resource, Properties properties) {
    String name = properties.text("RoleName").orElseGet(resource::generatedName);
    for (Properties policy : properties.objects("Policies")) {
      services.rolePolicies().attach(name, policy.tree("PolicyDocument"));
      policy.accept("PolicyName");
    }
    properties.accept("AssumeRolePolicyDocument", "Description", "ManagedPolicyArns", "Path");
    return CreatedResource.of(name, "Arn", global("role/" + name));
  }

  private CreatedResource policy(Resource resource, Properties properties) {
    Map<String, @Nullable Object> document = properties.tree("PolicyDocument");
    properties.texts("Roles").forEach(role -> services.rolePolicies().attach(role, document));
    return CreatedResource.of(properties.requiredText("PolicyName"));
  }

  /** Without roles, it is for people and tools whose identities the local cloud does not have. */
  private CreatedResource managedPolicy(Resource resource, Properties properties) {
    Map<String, @Nullable Object> document = properties.tree("PolicyDocument");
    properties.texts("Roles").forEach(role -> services.rolePolicies().attach(role, document));
    properties.accept("Description", "Path");
    String name = properties.text("ManagedPolicyName").orElseGet(resource::generatedName);
    return CreatedResource.of(global("policy/" + name));
  }

  private CreatedResource instanceProfile(Resource resource, Properties properties) {
    String name = properties.text("InstanceProfileName").orElseGet(resource::generatedName);
    String arn = global("instance-profile/" + name);
    profileRoles.put(arn, properties.texts("Roles").getFirst());
    return CreatedResource.of(name, "Arn", arn);
  }

  private String global(String resource) {
    return "arn:aws:iam::" + services.place().account() + ":" + resource;
  }
}
