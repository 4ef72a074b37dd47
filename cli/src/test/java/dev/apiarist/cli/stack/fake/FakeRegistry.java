package dev.apiarist.cli.stack.fake;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cluster.Hash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A registry that has every tag but {@code missing}. */
public final class FakeRegistry {
  private final Set<String> failing = new HashSet<>();
  private final Map<String, Integer> pushes = new HashMap<>();
  private final Map<String, Set<String>> volumes = new HashMap<>();
  private String validLogin = "";

  public void fail(String repository) {
    failing.add(repository);
  }

  /** Gives all images of a repository these {@code VOLUME} lines. */
  public void declareVolumes(String repository, String... paths) {
    volumes.put(repository, Set.of(paths));
  }

  public Optional<Set<String>> volumesOf(Image image, String login) {
    return error(image, login).isPresent()
        ? Optional.empty()
        : Optional.of(volumes.getOrDefault(image.repository(), Set.of()));
  }

  public void recover() {
    failing.clear();
  }

  /** Moves a tag, such as {@code web:latest}, to a new digest. */
  public void push(String image) {
    pushes.merge(image, 1, Integer::sum);
  }

  /** Makes all images private. The caller has this login, and earlier ones expire. */
  public void requireLogin(String login) {
    validLogin = login;
  }

  public String validLogin() {
    return validLogin;
  }

  public Optional<String> error(Image image, String login) {
    if (!failing.isEmpty() && failing.contains(image.repository())) {
      return Optional.of("503 Service Unavailable");
    }
    if (!validLogin.isEmpty() && !validLogin.equals(login)) {
      return Optional.of("unauthorized: authentication required");
    }
    return Optional.of("manifest unknown").filter(_ -> image.reference().endsWith(":missing"));
  }

  /** Adds the digest. Like Docker's command, it leaves the image without one after an error. */
  public Image resolve(Image image, String login) {
    return error(image, login).isPresent() ? image : newest(image);
  }

  /** Returns the image to which a tag points. */
  public Image newest(Image tag) {
    byte[] digest = Hash.sha256(tag.reference() + "#" + pushes.getOrDefault(tag.reference(), 0));
    return new Image(tag.reference() + "@sha256:" + HexFormat.of().formatHex(digest, 0, 8));
  }
}
