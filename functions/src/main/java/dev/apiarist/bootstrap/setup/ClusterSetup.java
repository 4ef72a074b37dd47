package dev.apiarist.bootstrap.setup;

import dev.apiarist.bootstrap.IdentityCheck;
import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.pki.CertificateAuthority;
import dev.apiarist.bootstrap.pki.ClientCertificate;
import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.store.StackLogin;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates a cluster's secrets: the certificate authority, the functions' client certificate, the
 * webhook tokens and the keys for app tokens. Existing secrets are kept unless a rotation is
 * requested. Every step can run again, also after a failure.
 */
public record ClusterSetup(ParameterStore parameters, InstantSource clock) {
  private static final String CA_CERTIFICATE = "ca-certificate";
  private static final String CA_KEY = "ca-key";
  private static final String CLIENT_CERTIFICATE = "client-certificate";
  private static final String CLIENT_KEY = "client-key";

  /** The time in which an update replaces the functions and machines that are booting finish. */
  private static final Duration UPDATE = Duration.ofMinutes(15);

  private static final String NO_MANAGERS = "[]";

  /** The names of the parameters that the setup stores. */
  public static final List<String> ALL =
      List.of(
          CA_KEY,
          CLIENT_KEY,
          WebhookTokens.CURRENT,
          WebhookTokens.PREVIOUS,
          DerivedSecrets.ALERT_TOKEN,
          DerivedSecrets.APP_TOKEN_KEYS,
          CA_CERTIFICATE,
          CLIENT_CERTIFICATE,
          IdentityCheck.SINCE,
          ManagerDirectory.PARAMETER);

  /**
   * The SHA-256 hashes of the valid tokens for the webhook's configuration, in hexadecimal,
   * separated by commas, the current token first.
   */
  public record Digests(String webhookTokenSha256, String alertTokenSha256) {}

  /**
   * Creates missing secrets and rotates those with a new serial number.
   *
   * @throws IllegalArgumentException when a stored secret is malformed; the message never contains
   *     a secret
   */
  public Digests createSecrets(String cluster, SecretRotation rotation) {
    Map<String, String> stored = parameters.get(ALL);
    CertificateAuthority authority = authority(cluster, stored);
    client(cluster, authority, rotation.clientCertificate(), stored);
    WebhookTokens webhookTokens = new WebhookTokens(parameters, stored);
    List<String> tokens = webhookTokens.update(rotation);
    List<String> alertTokens = DerivedSecrets.store(parameters, stored, tokens);
    webhookTokens.removePrevious();
    return new Digests(sha256(tokens), sha256(alertTokens));
  }

  /** Instances that an earlier version has launched cannot prove their identity. */
  public void requireIdentity(CustomResourceRequest request) {
    boolean updated =
        request.change() == CustomResourceRequest.Change.UPDATE
            && !request
                .oldProperties()
                .getOrDefault("Parameters", "")
                .contains(IdentityCheck.SINCE);
    if (updated || parameters.get(List.of(IdentityCheck.SINCE)).isEmpty()) {
      // EC2 reports launch times in whole seconds.
      Instant since = clock.instant().truncatedTo(ChronoUnit.SECONDS);
      parameters.put(IdentityCheck.SINCE, since.plus(updated ? UPDATE : Duration.ZERO).toString());
    }
  }

  /**
   * Also deletes what commands have stored: a pause, the passwords of stacks, and the token of
   * {@code ./apiarist adopt}, which stays if no manager has joined.
   */
  public void deleteSecrets() {
    parameters.delete(
        Stream.of(ALL, List.of(ExistingSwarm.TOKEN, Pause.PARAMETER), StackLogin.parameters())
            .flatMap(List::stream)
            .toList());
  }

  /**
   * Loads or creates the authority. The key is stored first: if the setup stops after that, the
   * next run sees no certificate and creates a new authority.
   */
  private CertificateAuthority authority(String cluster, Map<String, String> stored) {
    String certificate = stored.get(CA_CERTIFICATE);
    String key = stored.get(CA_KEY);
    if (certificate != null && key != null) {
      return CertificateAuthority.of(certificate, key);
    }
    if (!stored.getOrDefault(ManagerDirectory.PARAMETER, NO_MANAGERS).equals(NO_MANAGERS)) {
      throw new IllegalArgumentException(
          "the parameter "
              + (certificate == null ? CA_CERTIFICATE : CA_KEY)
              + " is missing, and running managers do not accept a new certificate authority: "
              + (certificate == null
                  ? "restore it from /etc/apiarist/tls/ca.pem on any manager"
                  : "restore it from a backup, or move to a new cluster"));
    }
    if (certificate != null) {
      throw new IllegalArgumentException(
          "the certificate authority's key is missing: delete the parameter " + CA_CERTIFICATE);
    }
    CertificateAuthority created = CertificateAuthority.create(cluster, clock.instant());
    parameters.putSecret(CA_KEY, created.keyPem());
    parameters.put(CA_CERTIFICATE, created.certificatePem());
    return created;
  }

  /** Keeps a certificate that is complete, up to date and valid for another year. */
  private void client(
      String cluster, CertificateAuthority authority, int serial, Map<String, String> stored) {
    String certificate = stored.get(CLIENT_CERTIFICATE);
    String key = stored.get(CLIENT_KEY);
    if (certificate != null
        && key != null
        && authority.isValid(certificate, clock.instant())
        && new ClientCertificate(certificate, key).keyMatches()
        && new ClientCertificate(certificate, key).serial() >= serial) {
      return;
    }
    ClientCertificate client =
        authority.client(ClientCertificate.name(cluster, serial), clock.instant());
    parameters.putSecret(CLIENT_KEY, client.keyPem());
    parameters.put(CLIENT_CERTIFICATE, client.certificatePem());
  }

  private static String sha256(List<String> tokens) {
    return tokens.stream()
        .map(token -> HexFormat.of().formatHex(Hash.sha256(token)))
        .collect(Collectors.joining(","));
  }
}
