package dev.apiarist.infra.config;

import dev.apiarist.bootstrap.EnrollSettings;
import dev.apiarist.settings.Section;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The machine image of instances: a distribution's name, an AMI, or an SSM parameter with an AMI
 * ID.
 *
 * @param from a distribution such as {@code amazon-linux-2023}, {@code ami-…} or {@code
 *     /a/parameter}
 * @param rootDevice the image's root device, for which the disk size is set
 * @param docker see {@link EnrollSettings#readDockerVersion}
 * @param pipeline whether {@code ./apiarist image} can install Docker into the image
 */
public record MachineImage(String from, String rootDevice, String docker, Pipeline pipeline) {

  /** What happens with images that {@code ./apiarist image} builds. */
  public enum Pipeline {
    OFF,
    /** There is a pipeline, but nodes boot from the original image. */
    BUILD,
    /** Nodes boot from the image that the pipeline has built. */
    USE
  }

  /**
   * The prefix of the parameters that Image Builder's service-linked role can read and write
   * (https://docs.aws.amazon.com/aws-managed-policy/latest/reference/AWSServiceRoleForImageBuilder.html).
   */
  public static final String BUILDER_PARAMETERS = "/imagebuilder/";

  private static final Pattern AMI = Pattern.compile("ami-[0-9a-f]{8,17}");
  private static final Pattern PARAMETER = Pattern.compile("(/[A-Za-z0-9_.-]+)+");
  private static final Pattern DEVICE = Pattern.compile("/dev/[a-z0-9]+");

  public MachineImage {
    if (!DEVICE.matcher(rootDevice).matches()) {
      throw new IllegalArgumentException(
          "rootDevice: " + rootDevice + ": is not a device such as /dev/xvda");
    }
    if (pipeline != Pipeline.OFF && from.startsWith("/") && !from.startsWith(BUILDER_PARAMETERS)) {
      throw new IllegalArgumentException(
          "pipeline: Image Builder can read only parameters below "
              + BUILDER_PARAMETERS
              + ": copy "
              + from
              + " there, or name its AMI");
    }
  }

  static MachineImage read(Section section) {
    String from = section.value("from", "amazon-linux-2023", it -> it);
    Optional<String> rootDevice = section.text("rootDevice");
    String docker = EnrollSettings.readDockerVersion(section);
    Pipeline pipeline = section.choice("pipeline", Pipeline.OFF, Pipeline.values());
    Optional<Distribution> distribution = Distribution.named(from);
    if (distribution.isEmpty()
        && !AMI.matcher(from).matches()
        && !PARAMETER.matcher(from).matches()) {
      throw new IllegalArgumentException(
          "from: %s: is not one of %s, an AMI ID or an SSM parameter"
              .formatted(from, Distribution.names()));
    }
    String device =
        rootDevice
            .or(() -> distribution.map(Distribution::rootDevice))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "rootDevice: is required with the image \""
                            + from
                            + "\" (the AMI's RootDeviceName, often /dev/xvda or /dev/sda1)"));
    return new MachineImage(from, device, docker, pipeline);
  }

  /** Whether the image is a single AMI, which has only one architecture. */
  public boolean isSingleArchitecture() {
    return Distribution.named(from).isEmpty();
  }

  /** Returns the SSM parameter with the AMI ID of Amazon Linux. */
  public static String amazonLinux(Architecture architecture) {
    return Distribution.AMAZON_LINUX_2023.parameter(architecture);
  }

  /** Returns the SSM parameter with the AMI ID; empty if {@link #from} is an AMI ID. */
  public Optional<String> parameter(Architecture architecture) {
    return Distribution.named(from)
        .map(known -> known.parameter(architecture))
        .or(() -> Optional.of(from).filter(name -> !AMI.matcher(name).matches()));
  }
}
