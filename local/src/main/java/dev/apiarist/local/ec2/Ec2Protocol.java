package dev.apiarist.local.ec2;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.XmlWriter;
import java.util.Map;

/** What the requests, responses and errors of all of EC2's operations share. */
final class Ec2Protocol {
  private static final String NAMESPACE = "http://ec2.amazonaws.com/doc/2016-11-15/";

  private Ec2Protocol() {}

  static XmlWriter response(AwsRequest request) {
    return new XmlWriter(request.operation() + "Response", NAMESPACE);
  }

  static String required(Map<String, String> form, String name) {
    String value = form.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw error("MissingParameter", "The request must contain the parameter %s", name);
    }
    return value;
  }

  static AwsException error(String code, String message, String... values) {
    return new AwsException(400, code, message.formatted((Object[]) values));
  }
}
