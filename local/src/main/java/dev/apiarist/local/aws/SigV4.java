package dev.apiarist.local.aws;

import dev.apiarist.cluster.Hash;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The SigV4 signature of a request, from its {@code Authorization} header. It is checked as AWS
 * does, except for its age. Streamed bodies are not supported.
 *
 * <p>See <a
 * href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html">AWS's
 * description</a>.
 */
public record SigV4(
    String accessKey,
    String date,
    String region,
    String service,
    List<String> signedHeaders,
    String signature) {

  private static final Pattern HEADER =
      Pattern.compile(
          "AWS4-HMAC-SHA256 Credential=([^/,]+)/(\\d{8})/([^/,]+)/([^/,]+)/aws4_request, ?"
              + "SignedHeaders=([^, ]+), ?Signature=([0-9a-f]{64})");

  /** The hash of an unsigned body. */
  private static final String UNSIGNED = "UNSIGNED-PAYLOAD";

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  public SigV4 {
    signedHeaders = List.copyOf(signedHeaders);
  }

  /** The signature of a request. Empty when the request has no SigV4 signature. */
  public static Optional<SigV4> of(HttpCall call) {
    Matcher header = HEADER.matcher(call.header("authorization").orElse("").strip());
    if (!header.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new SigV4(
            header.group(1),
            header.group(2),
            header.group(3),
            header.group(4),
            List.of(header.group(5).split(";")),
            header.group(6)));
  }

  /** Whether a request's URL is presigned for S3. */
  public static boolean isPresigned(HttpCall call) {
    return call.rawQuery().contains("X-Amz-Signature=");
  }

  /**
   * Moves the signature of a presigned URL into the headers, as in other requests.
   *
   * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/sigv4-query-string-auth.html">
   *     S3's description</a>
   * @throws AwsException 403 {@code AccessDenied} when the URL has expired
   */
  public static HttpCall ofPresigned(HttpCall call, Instant now) {
    Map<String, String> query = UrlEncoding.decodeForm(call.rawQuery());
    String date = query.getOrDefault("X-Amz-Date", "19700101T000000Z");
    long seconds = Long.parseLong(query.getOrDefault("X-Amz-Expires", "0"));
    if (DATE.parse(date, Instant::from).plusSeconds(seconds).isBefore(now)) {
      throw new AwsException(403, "AccessDenied", "Request has expired");
    }
    Map<String, String> headers = new HashMap<>(call.headers());
    headers.put("x-amz-date", date);
    headers.put("x-amz-content-sha256", UNSIGNED);
    headers.put("x-amz-security-token", query.getOrDefault("X-Amz-Security-Token", ""));
    headers.put(
        "authorization",
        "%s Credential=%s, SignedHeaders=%s, Signature=%s"
            .formatted(
                query.get("X-Amz-Algorithm"),
                query.get("X-Amz-Credential"),
                query.get("X-Amz-SignedHeaders"),
                query.get("X-Amz-Signature")));
    return new HttpCall(
        call.method(),
        call.path(),
        call.rawQuery().replaceFirst("&?X-Amz-Signature=[^&]*", ""),
        headers,
        call.body(),
        call.remoteAddress());
  }

  /**
   * Checks the signature.
   *
   * @throws AwsException 403 {@code InvalidSignatureException} when it does not match the request
   *     and the key
   */
  public void verify(HttpCall call, String secretKey) {
    String toSign =
        String.join(
            "\n",
            "AWS4-HMAC-SHA256",
            call.header("x-amz-date").orElse(""),
            String.join("/", date, region, service, "aws4_request"),
            HexFormat.of().formatHex(Hash.sha256(canonicalRequest(call))));
    if (!signature.equals(HexFormat.of().formatHex(Hash.hmac(signingKey(secretKey), toSign)))) {
      throw new AwsException(
          403,
          "InvalidSignatureException",
          "The request signature we calculated does not match the signature you provided. Check"
              + " your AWS Secret Access Key and signing method. Consult the service documentation"
              + " for details.");
    }
  }

  private String canonicalRequest(HttpCall call) {
    String headers =
        signedHeaders.stream()
            .map(
                name ->
                    name + ":" + call.header(name).orElse("").strip().replaceAll(" +", " ") + "\n")
            .collect(Collectors.joining());
    return String.join(
        "\n",
        call.method().toUpperCase(Locale.ROOT),
        canonicalPath(call.path()),
        canonicalQuery(call.rawQuery()),
        headers,
        String.join(";", signedHeaders),
        call.header("x-amz-content-sha256")
            .filter(UNSIGNED::equals)
            .orElseGet(() -> HexFormat.of().formatHex(Hash.sha256(call.body().toArray()))));
  }

  private static String canonicalPath(String path) {
    return UrlEncoding.encode(path).replace("%2F", "/");
  }

  private static String canonicalQuery(String rawQuery) {
    return Pattern.compile("&", Pattern.LITERAL)
        .splitAsStream(rawQuery)
        .filter(pair -> !pair.isEmpty())
        .map(pair -> pair.contains("=") ? pair : pair + "=")
        .map(SigV4::canonicalPair)
        .sorted()
        .collect(Collectors.joining("&"));
  }

  private static String canonicalPair(String pair) {
    int equals = pair.indexOf('=');
    return UrlEncoding.encode(UrlEncoding.decode(pair.substring(0, equals)))
        + "="
        + UrlEncoding.encode(UrlEncoding.decode(pair.substring(equals + 1)));
  }

  private byte[] signingKey(String secretKey) {
    byte[] dateKey = Hash.hmac(("AWS4" + secretKey).getBytes(StandardCharsets.UTF_8), date);
    return Hash.hmac(Hash.hmac(Hash.hmac(dateKey, region), service), "aws4_request");
  }
}
