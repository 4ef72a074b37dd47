package dev.apiarist.local.aws;

import dev.apiarist.cluster.Hash;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The identity that signed a request.
 *
 * @param arn {@code arn:aws:sts::<account>:assumed-role/<role>/<session>} or a user's ARN
 */
public record AwsCaller(String account, String arn, String accessKey) {
  /**
   * Returns the value of {@code aws:userid}: {@code <role ID>:<session>}, or a user's ID. See
   * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_identifiers.html#identifiers-unique-ids.
   */
  public String userId() {
    String[] names = arn.split("/", -1);
    String id =
        HexFormat.of()
            .withUpperCase()
            .formatHex(Hash.sha256(names[1].getBytes(StandardCharsets.UTF_8)))
            .substring(0, 17);
    return names.length == 3 ? "AROA" + id + ":" + names[2] : "AIDA" + id;
  }
}
