package dev.apiarist.routing;

import dev.apiarist.settings.PackagedText;
import dev.apiarist.settings.Quantities;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads the values of Traefik's labels as Traefik does. One value that Traefik cannot read makes it
 * refuse the routes of all services.
 */
final class TraefikFields {
  private static final Map<String, String> TYPES = readTypes();

  private static final Pattern INTEGER = Pattern.compile("[+-]?\\d{1,18}");
  private static final Pattern DURATION =
      Pattern.compile(
          "[+-]?(\\d{1,18}|((\\d{1,9}(\\.\\d{0,9})?|\\.\\d{1,9})(ns|us|µs|ms|s|m|h))+)");
  private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");
  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
  private static final Pattern PROVIDER = Pattern.compile("@(docker|swarm)$");
  private static final String PLUGIN = ".plugin.";

  private TraefikFields() {}

  /**
   * Returns the value of a label as a text or a list of texts.
   *
   * @param object the name of an object, such as {@code http.routers.web}
   * @param field a field of the object, such as {@code tls.domains[0].main}
   * @throws IllegalArgumentException with the reason if Traefik would not read it
   */
  static Object read(String object, String field, String value) {
    String type = type(object.substring(0, object.lastIndexOf('.')) + ".*." + field);
    String label = "traefik." + object + "." + field;
    return switch (type) {
      case "" -> throw new IllegalArgumentException("Traefik does not know its label " + label);
      case "boolean" -> String.valueOf(isTrue(label, value));
      case "integer" -> checked(label, value, INTEGER, "a whole number");
      case "duration" -> checked(label, value, DURATION, "a duration such as 10s");
      case "name" -> localName(value);
      case "names" -> list(value).stream().map(TraefikFields::localName).toList();
      case "texts" -> list(value);
      default -> value;
    };
  }

  private static String type(String field) {
    String path = INDEX.matcher(field.toLowerCase(Locale.ROOT)).replaceAll("[]");
    int plugin = path.indexOf(PLUGIN);
    int end = plugin < 0 ? path.lastIndexOf('.') + 1 : plugin + PLUGIN.length();
    return TYPES.getOrDefault(path, TYPES.getOrDefault(path.substring(0, end) + "*", ""));
  }

  /**
   * Returns the value of a label that must be true or false.
   *
   * @throws IllegalArgumentException with the reason if it is neither
   */
  static boolean isTrue(String label, String value) {
    return Quantities.readSwitch(value)
        .orElseThrow(
            () -> new IllegalArgumentException("its label " + label + " must be true or false"));
  }

  private static String checked(String label, String value, Pattern pattern, String expected) {
    if (!pattern.matcher(value).matches()) {
      throw new IllegalArgumentException("its label " + label + " must be " + expected);
    }
    return value;
  }

  private static List<String> list(String value) {
    return List.of(COMMA.split(value, -1));
  }

  /**
   * Removes the provider from a reference to an object that comes from a label: Traefik now reads
   * the labels through another provider.
   */
  private static String localName(String name) {
    return PROVIDER.matcher(name).replaceFirst("");
  }

  private static Map<String, String> readTypes() {
    Map<String, String> types = new HashMap<>();
    PackagedText.of(TraefikFields.class, "traefik-fields.txt")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(" "))
        .forEach(line -> types.put(line[0], line[1]));
    return types;
  }
}
