package dev.apiarist.infra.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.infra.config.MachineImage.Pipeline;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueTypesTest {
  @Nested
  class InstanceTypes {
    @ParameterizedTest
    @CsvSource({
      "t4g.small, ARM64",
      "m7g.large, ARM64",
      "c7gn.xlarge, ARM64",
      "im4gn.large, ARM64",
      "is4gen.medium, ARM64",
      "x2gd.metal, ARM64",
      "g5g.xlarge, ARM64",
      "a1.medium, ARM64",
      "r8gd.metal-24xl, ARM64",
      "t3.micro, X86_64",
      "m7i-flex.large, X86_64",
      "g5.xlarge, X86_64",
      "g6e.xlarge, X86_64",
      "m7a.large, X86_64",
      "u-6tb1.112xlarge, X86_64",
      "u7i-12tb.224xlarge, X86_64",
      "p6-b200.48xlarge, X86_64"
    })
    void haveTheArchitectureInTheirName(String type, Architecture architecture) {
      assertThat(new InstanceType(type).architecture()).isEqualTo(architecture);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "t4g", "t4g.", ".small", "T4g.small", "t4g small"})
    void areRefusedWhenMalformed(String type) {
      assertThatThrownBy(() -> new InstanceType(type)).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Nested
  class AddressBlocks {
    @ParameterizedTest
    @CsvSource({
      "10.0.0.0/16, 10.0.255.0/24, true", "10.0.255.0/24, 10.0.0.0/16, true",
      "10.0.0.0/16, 10.1.0.0/16, false", "0.0.0.0/0, 203.0.113.7/32, true",
      "172.17.0.0/16, 172.16.0.0/15, true"
    })
    void detectOverlaps(String one, String other, boolean overlaps) {
      assertThat(Ipv4Block.parse(one).overlaps(Ipv4Block.parse(other))).isEqualTo(overlaps);
    }

    @ParameterizedTest
    @CsvSource({
      "10.9.0.0/16, true",
      "100.64.0.0/16, true",
      "172.31.0.0/16, true",
      "172.32.0.0/16, false",
      "192.168.0.0/16, true",
      "192.0.0.0/8, false",
      "8.8.8.0/24, false"
    })
    void detectPrivateAddresses(String block, boolean isPrivate) {
      assertThat(Ipv4Block.parse(block).isPrivate()).isEqualTo(isPrivate);
    }

    @Test
    void keepTheirTextFormat() {
      assertThat(Ipv4Block.parse("192.168.16.0/20")).hasToString("192.168.16.0/20");
    }

    @ParameterizedTest
    @ValueSource(strings = {"256.0.0.0/8", "10.0.0.0/33", "10.0.0/8", "10.0.0.1/24", "::/0"})
    void areRefusedWhenMalformed(String block) {
      assertThatThrownBy(() -> Ipv4Block.parse(block)).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Nested
  class TagRules {
    @Test
    void allowValuesOf256Characters() {
      String value = "ä \"'$`\\:/ 🐝".repeat(20);
      assertThat(new InstanceTags(Map.of("a", value)).values()).containsEntry("a", value);
      assertThat(new InstanceTags(Map.of("a", "🐝".repeat(256))).values()).hasSize(1);
      assertThatThrownBy(() -> new InstanceTags(Map.of("a", "🐝".repeat(257))))
          .hasMessageContaining("at most 256 characters");
      assertThatThrownBy(() -> new InstanceTags(Map.of("a", "x\ny")))
          .hasMessageContaining("no control characters");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {"", "a b", "a/b", "ä", ".", "..", "_index", "aws:x", "apiarist:x", "Name"})
    void refuseReservedKeysAndKeysThatInstanceMetadataRefuses(String key) {
      assertThatThrownBy(() -> new InstanceTags(Map.of(key, "x")))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("\"" + key + "\"");
    }

    @Test
    void allowAtMostFortyTags() {
      Map<String, String> many = new HashMap<>();
      for (int index = 0; index <= 40; index++) {
        many.put("tag" + index, "x");
      }
      assertThatThrownBy(() -> new InstanceTags(many)).hasMessageContaining("41 tags; at most 40");
    }
  }

  @Nested
  class Images {
    @ParameterizedTest
    @CsvSource({
      "amazon-linux-2023,"
          + " /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64",
      "debian-13, /aws/service/debian/release/13/latest/amd64",
      "ubuntu-24.04,"
          + " /aws/service/canonical/ubuntu/server/24.04/stable/current/amd64/hvm/ebs-gp3/ami-id",
      "/my/golden/image, /my/golden/image",
      "ami-0123456789abcdef0,"
    })
    void haveAParameterUnlessTheyAreAnAmi(String from, @Nullable String parameter) {
      assertThat(
              new MachineImage(from, "/dev/xvda", "", Pipeline.OFF).parameter(Architecture.X86_64))
          .isEqualTo(Optional.ofNullable(parameter));
    }

    @ParameterizedTest
    @CsvSource({"X86_64, recommended", "ARM64, arm64/recommended"})
    void forEcsNameOnlyArmInTheirParameter(Architecture architecture, String path) {
      assertThat(
              new MachineImage("amazon-linux-2023-ecs", "/dev/xvda", "", Pipeline.OFF)
                  .parameter(architecture))
          .contains("/aws/service/ecs/optimized-ami/amazon-linux-2023/" + path + "/image_id");
    }
  }
}
