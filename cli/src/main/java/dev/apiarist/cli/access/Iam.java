package dev.apiarist.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.aws.XmlElement;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.program.Polling;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Calls IAM: https://docs.aws.amazon.com/IAM/latest/APIReference/API_Operations.html. */
public record Iam(AwsAccess aws) {
  public static final String MISSING = "NoSuchEntity";
  public static final String EXISTS = "EntityAlreadyExists";

  /** How long IAM may take to show a change. */
  private static final Duration PROPAGATION = Duration.ofSeconds(30);

  public XmlElement call(String action, Map<String, String> parameters) {
    return aws.query("iam", "2010-05-08", action, parameters);
  }

  /** Returns empty if IAM answers with this error code. Every other error is thrown. */
  public Optional<XmlElement> callUnless(
      String code, String action, Map<String, String> parameters) {
    return DependencyException.unless(code, () -> call(action, parameters));
  }

  /**
   * Repeats a call while IAM answers with this error code, because it may not show an earlier
   * change yet:
   * https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot.html#troubleshoot_general_eventual-consistency
   */
  public void repeatWhile(String code, String action, Map<String, String> parameters) {
    if (!Polling.until(PROPAGATION, () -> callUnless(code, action, parameters).isPresent())) {
      call(action, parameters);
    }
  }

  /** Returns the members of a list from all its pages. */
  public List<XmlElement> list(String action, Map<String, String> parameters, String list) {
    List<XmlElement> members = new ArrayList<>();
    Map<String, String> request = new HashMap<>(parameters);
    XmlElement page;
    do {
      page = call(action, request);
      members.addAll(page.child(list).children());
      request.put("Marker", page.text("Marker"));
    } while (page.text("IsTruncated").equals("true"));
    return members;
  }

  /** Returns the names of the roles to which a managed policy is attached. */
  public List<String> rolesWith(String policyArn) {
    Map<String, String> request =
        Map.of(
            "PolicyArn", policyArn,
            "EntityFilter", "Role",
            "PolicyUsageFilter", "PermissionsPolicy");
    return list("ListEntitiesForPolicy", request, "PolicyRoles").stream()
        .map(it -> it.text("RoleName"))
        .toList();
  }

  public Optional<Role> role(String name) {
    return callUnless(MISSING, "GetRole", Map.of("RoleName", name))
        .map(answer -> new Role(answer.child("Role")));
  }

  /** Returns a policy's JSON. IAM encodes it by RFC 3986, in which a plus sign is not a space. */
  public static String document(XmlElement parent, String name) {
    return URLDecoder.decode(parent.text(name).replace("+", "%2B"), UTF_8);
  }

  /** A role as {@code GetRole} describes it. */
  public record Role(XmlElement xml) {
    public String trustPolicy() {
      return document(xml, "AssumeRolePolicyDocument");
    }

    public String sessionSeconds() {
      return xml.text("MaxSessionDuration");
    }

    public boolean hasTag(String key, String value) {
      return xml.child("Tags").children().stream()
          .anyMatch(tag -> tag.text("Key").equals(key) && tag.text("Value").equals(value));
    }
  }
}
