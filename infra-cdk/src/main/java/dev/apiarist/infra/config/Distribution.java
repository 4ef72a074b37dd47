package dev.apiarist.infra.config;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Linux distributions that can be selected by name. Their publishers provide the current AMI in an
 * SSM parameter.
 */
enum Distribution {
  AMAZON_LINUX_2023(
      "amazon-linux-2023",
      "/dev/xvda",
      "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-AWS"),
  /** https://docs.aws.amazon.com/AmazonECS/latest/developerguide/retrieve-ecs-optimized_AMI.html */
  AMAZON_LINUX_2023_ECS(
      "amazon-linux-2023-ecs",
      "/dev/xvda",
      "/aws/service/ecs/optimized-ami/amazon-linux-2023/ECSrecommended/image_id"),
  DEBIAN_13("debian-13", "/dev/xvda", "/aws/service/debian/release/13/latest/DEBIAN"),
  UBUNTU_24_04(
      "ubuntu-24.04",
      "/dev/sda1",
      "/aws/service/canonical/ubuntu/server/24.04/stable/current/DEBIAN/hvm/ebs-gp3/ami-id");

  private final String spelling;
  private final String rootDevice;

  /** In place of the architecture, it has the name of the maker's list: AWS, ECS or DEBIAN. */
  private final String parameter;

  Distribution(String spelling, String rootDevice, String parameter) {
    this.spelling = spelling;
    this.rootDevice = rootDevice;
    this.parameter = parameter;
  }

  String parameter(Architecture architecture) {
    return parameter
        .replace("AWS", architecture.awsName())
        .replace("ECS", architecture == Architecture.ARM64 ? "arm64/" : "")
        .replace("DEBIAN", architecture.debianName());
  }

  String rootDevice() {
    return rootDevice;
  }

  /** Returns the size of the image's snapshot. EC2 refuses a smaller root volume. */
  int smallestDiskGibibytes() {
    return switch (this) {
      case AMAZON_LINUX_2023, DEBIAN_13, UBUNTU_24_04 -> 8;
      case AMAZON_LINUX_2023_ECS -> 30;
    };
  }

  static Optional<Distribution> named(String spelling) {
    return Arrays.stream(values()).filter(known -> known.spelling.equals(spelling)).findFirst();
  }

  static String names() {
    return Arrays.stream(values()).map(known -> known.spelling).collect(Collectors.joining(", "));
  }
}
