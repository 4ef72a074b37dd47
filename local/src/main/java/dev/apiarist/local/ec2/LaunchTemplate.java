package dev.apiarist.local.ec2;

import java.util.Map;

/**
 * A version of a launch template.
 *
 * @param userData the decoded user data
 * @param role the name of the role in the instance profile
 * @param tags the tags of instances
 */
public record LaunchTemplate(
    String name,
    String imageId,
    String instanceType,
    String userData,
    String role,
    Map<String, String> tags,
    RootVolume root) {

  /** The root volume of each instance. */
  public record RootVolume(
      String device,
      int gibibytes,
      String type,
      boolean deleteOnTermination,
      Map<String, String> tags) {
    /** That of Amazon Linux, for a template without a block device mapping. */
    public static RootVolume ofImage(Map<String, String> tags) {
      return new RootVolume("/dev/xvda", 8, "gp3", true, tags);
    }
  }

  /** A template without a block device mapping. */
  public LaunchTemplate(
      String name,
      String imageId,
      String instanceType,
      String userData,
      String role,
      Map<String, String> tags) {
    this(name, imageId, instanceType, userData, role, tags, RootVolume.ofImage(Map.of()));
  }

  LaunchTemplate with(String type) {
    return new LaunchTemplate(name, imageId, type, userData, role, tags, root);
  }
}
