package dev.apiarist.cli.init;

import java.util.List;
import java.util.stream.Stream;

/** Facts about WordPress's official image: https://github.com/docker-library/wordpress */
final class WordPress {
  /** Other images of WordPress have other folders and variables. */
  static final String IMAGE = "(docker\\.io/|(.*/)?library/)?wordpress([:@].*)?";

  /** The entry point fills it from the image. */
  static final String VOLUME = "/var/www/html";

  static final String UPLOADS = VOLUME + "/wp-content/uploads";

  /** It runs PHP, needs no database, and prints nothing. */
  static final String HEALTH_PAGE = "/wp-includes/version.php";

  /** Without these, each task invents its own keys, and rejects the logins of the other tasks. */
  static final List<String> KEYS =
      Stream.of("AUTH", "SECURE_AUTH", "LOGGED_IN", "NONCE")
          .flatMap(it -> Stream.of("WORDPRESS_" + it + "_KEY", "WORDPRESS_" + it + "_SALT"))
          .toList();

  /** The secret that the installer asks for. WordPress itself lets any visitor install it. */
  static final String FIRST_PASSWORD = "first_password";

  static final String SHOW_FIRST_PASSWORD =
      "apiarist exec DESTINATION web -- cat /run/secrets/" + FIRST_PASSWORD;

  private WordPress() {}
}
