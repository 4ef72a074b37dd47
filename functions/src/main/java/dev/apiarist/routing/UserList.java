package dev.apiarist.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.routing.RouteLabels.Format;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/**
 * The names and passwords with which visitors can use a service, as a userlist of HAProxy. It has
 * only hashes, because routers and everybody with their token can read it.
 *
 * @param text the list's section in HAProxy's configuration
 */
record UserList(String name, String text) {
  private static final Pattern OF_SECRET = Pattern.compile("(?m)^userlist (dfp_users_\\S+)$");
  private static final Pattern USER = Pattern.compile("([\\w.@+-]{1,100})\\s*:\\s*(.+)");

  /**
   * The hashes of MD5, bcrypt, SHA-256 and SHA-512. HAProxy's Alpine image knows no others
   * (https://git.musl-libc.org/cgit/musl/tree/src/crypt/crypt_r.c). More rounds would take too much
   * time, as HAProxy computes the hash for each request.
   */
  private static final Pattern HASH =
      Pattern.compile(
          "(\\$1\\$S{1,8}\\$S{22}|\\$2[aby]\\$(0[4-9]|10)\\$S{53}"
              .concat("|\\$5\\$R?S{1,16}\\$S{43}|\\$6\\$R?S{1,16}\\$S{86})")
              .replace("R", "(rounds=[1-9]\\d{3,4}\\$)")
              .replace("S", "[./0-9A-Za-z]"));

  /**
   * Returns who may use a service; empty for everybody.
   *
   * @throws IllegalArgumentException with the reason, but no password, if the labels are not valid
   */
  static Optional<UserList> of(RouteLabels labels) {
    String secret = labels.value("usersSecret", Format.SECRET);
    boolean areHashed = labels.isOn("usersPassEncrypted");
    boolean isOpen = !labels.has("users") && secret.isEmpty() && !areHashed;
    if (isOpen || labels.isOn("ignoreAuthorization")) {
      return Optional.empty();
    }
    if (!labels.has("users") && !secret.isEmpty()) {
      // Nobody is on this list. HAProxy ignores it if stacks/ingress/users.sh has made
      // another.
      String name = "dfp_users_" + secret;
      return Optional.of(new UserList(name, "userlist " + name + "\n"));
    }
    Map<String, String> users = new TreeMap<>();
    for (String text : labels.text("users").strip().split("\\s*[,\n]\\s*", -1)) {
      Matcher user = USER.matcher(text);
      if (!user.matches()) {
        throw labels.refusal(
            "users", "must be name:password,name:password with letters, digits and .@+-_ in names");
      }
      if (areHashed && !HASH.matcher(user.group(2)).matches()) {
        throw labels.refusal("users", "must have hashes of `openssl passwd -6` as passwords");
      }
      users.put(
          user.group(1),
          areHashed ? user.group(2) : hash(labels.service().id() + user.group(1), user.group(2)));
    }
    String name = labels.service().name() + labels.number();
    StringBuilder text = new StringBuilder("userlist " + name + "\n");
    users.forEach((user, hash) -> text.append("  user " + user + " password " + hash + "\n"));
    return Optional.of(new UserList(name, text.toString()));
  }

  /** Returns the secret whose list a backend's sections name. */
  static Optional<String> secretIn(String backend) {
    return OF_SECRET.matcher(backend).results().map(it -> it.group(1)).findFirst();
  }

  /**
   * Returns the bcrypt hash of a password with the smallest number of rounds. HAProxy needs a
   * millisecond for it.
   *
   * @param owner whose password it is. The salt depends only on this, so that the configuration
   *     stays the same and tells nothing about the password
   */
  private static String hash(String owner, String password) {
    UUID salt = UUID.nameUUIDFromBytes(owner.getBytes(UTF_8));
    byte[] bytes =
        ByteBuffer.allocate(16)
            .putLong(salt.getMostSignificantBits())
            .putLong(salt.getLeastSignificantBits())
            .array();
    return OpenBSDBCrypt.generate("2b", password.getBytes(UTF_8), bytes, 4);
  }
}
