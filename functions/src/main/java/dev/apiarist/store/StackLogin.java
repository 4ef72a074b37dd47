package dev.apiarist.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cluster.port.ParameterStore;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** The login of a bundled stack. Its command stores the password among the cluster's parameters. */
public enum StackLogin {
  MONITORING("monitoring-password"),
  LOGGING("logging-password");

  /** The files in {@code stacks} have this name too. */
  public static final String USER = "apiarist";

  private static final int BCRYPT_COST = 10;

  private final String parameter;

  StackLogin(String parameter) {
    this.parameter = parameter;
  }

  public String parameter() {
    return parameter;
  }

  public static List<String> parameters() {
    return Stream.of(values()).map(StackLogin::parameter).toList();
  }

  /** Returns the stored password. Empty until the stack's command has run. */
  public Optional<String> password(ParameterStore parameters) {
    return Optional.ofNullable(parameters.get(List.of(parameter)).get(parameter));
  }

  /** Returns the value of the header {@code Authorization}, if a password is stored. */
  public Optional<String> authorization(ParameterStore parameters) {
    return password(parameters)
        .map(it -> (USER + ":" + it).getBytes(UTF_8))
        .map(it -> "Basic " + Base64.getEncoder().encodeToString(it));
  }

  public static String newPassword() {
    return HexFormat.of().formatHex(randomBytes());
  }

  /**
   * Returns the hash that Prometheus and Alertmanager compare passwords with. An earlier hash of
   * the same password stays, because another one would restart them.
   */
  public static String hash(String password, Optional<String> earlier) {
    return earlier
        .filter(it -> it.matches("\\$2b\\$\\d\\d\\$[./\\p{Alnum}]{53}"))
        .filter(it -> OpenBSDBCrypt.checkPassword(it, password.toCharArray()))
        .orElseGet(
            () -> OpenBSDBCrypt.generate("2b", password.toCharArray(), randomBytes(), BCRYPT_COST));
  }

  private static byte[] randomBytes() {
    byte[] bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }
}
