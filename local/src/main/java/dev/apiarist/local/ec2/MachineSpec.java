package dev.apiarist.local.ec2;

import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a machine to start.
 *
 * @param userData the decoded user data, which the metadata service serves
 * @param imageId the ID of the AMI
 * @param metadataService the {@code http} URL of this instance's metadata service. Machines must be
 *     able to reach it
 * @param ecr the {@code http} URL of Amazon ECR and its registry, at the same address
 * @param size what the machine reports as its processors and memory; empty for those of the host
 */
public record MachineSpec(
    String instanceId,
    String userData,
    String imageId,
    Map<String, String> tags,
    URI metadataService,
    URI ecr,
    Optional<Machines.Size> size) {
  public MachineSpec {
    tags = Map.copyOf(tags);
  }

  /** A machine that is no instance of EC2. It has no tags, and gets its user data from a URL. */
  public MachineSpec(String name, String imageId, URI metadataService) {
    this(name, "", imageId, Map.of(), metadataService, metadataService, Optional.empty());
  }
}
