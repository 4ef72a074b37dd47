package dev.apiarist.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class HttpsSettingsTest {
  @TempDir private Path folder;

  @Test
  void allCallsPassAProxyWithAPasswordAndItsOwnCa() throws Exception {
    Path bundle = folder.resolve("ca.pem");
    SSLContext tls = createCertificate(bundle);
    try (FakeAws aws = new FakeAws();
        ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      aws.answer("DescribeStacks", "{\"Stacks\": [{\"StackStatus\": \"CREATE_COMPLETE\"}]}");
      aws.answer("DescribeVpcs", "{\"Vpcs\": [{}]}");
      aws.on(
          "POST /token",
          call ->
              HttpAnswer.text(
                  200,
                  "application/json",
                  "{\"message\": \"%s\"}".formatted(call.header("authorization").orElse(""))));
      aws.on("GET /.apiarist/health", _ -> HttpAnswer.text(200, "text/plain", "OK"));
      aws.on("POST /refused", _ -> HttpAnswer.text(401, "text/plain", "wrong token"));
      Map<String, String> shell = aws.shell();
      int port = URI.create(aws.shell().getOrDefault("AWS_ENDPOINT_URL", "")).getPort();
      Thread.startVirtualThread(() -> serve(proxy, tls, port));
      shell.putAll(
          Map.of(
              "HTTPS_PROXY", "http://me:p%40ss@127.0.0.1:" + proxy.getLocalPort(),
              "AWS_CA_BUNDLE", bundle.toString(),
              "AWS_ENDPOINT_URL", "https://aws.localhost:" + port,
              "WEBHOOK_URL", "https://aws.localhost:" + port,
              "SITE", "https://aws.localhost:" + port,
              "WEBHOOK_TOKEN", "token"));

      assertThat(AwsProcess.run(shell, "stack", "ec2", "site", "/token", "/refused").lines())
          .containsExactly(
              "CREATE_COMPLETE",
              "1 VPCs",
              "reached",
              "Bearer token",
              "POST /refused returned status 401: wrong token");
      assertThat(aws.calls()).noneMatch(call -> call.header("proxy-authorization").isPresent());

      shell.put("HTTPS_PROXY", "127.0.0.1:" + proxy.getLocalPort());
      assertThat(AwsProcess.run(shell, "ec2", "/token"))
          .contains("407", "needs a user and a password");
      assertThat(AwsProcess.run(shell, "site")).contains("cannot reach", "407", "NO_PROXY");
    }
  }

  @Test
  void aSitesLoadBalancerNeedsATrustedCertificateForTheDomain() throws Exception {
    Path bundle = folder.resolve("ca.pem");
    HttpsServer balancer =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    balancer.setHttpsConfigurator(new HttpsConfigurator(createCertificate(bundle)));
    balancer.start();
    int port = balancer.getAddress().getPort();
    try {
      Map<String, String> shell = new HashMap<>(Map.of("SITE", "https://aws.localhost:" + port));
      assertThat(AwsProcess.run(shell, "site")).contains("cannot reach", "SSLHandshakeException");

      shell.put("AWS_CA_BUNDLE", bundle.toString());
      assertThat(AwsProcess.run(shell, "site").lines()).containsExactly("reached");

      shell.put("SITE", "https://other.localhost:" + port);
      assertThat(AwsProcess.run(shell, "site")).contains("cannot reach", "SSL", "other.localhost");
    } finally {
      balancer.stop(0);
    }
  }

  private SSLContext createCertificate(Path pem) throws IOException, GeneralSecurityException {
    Path file = folder.resolve("proxy.p12");
    char[] password = "password".toCharArray();
    Command.run(
            Wait.QUICK.limit(),
            Map.of(),
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=aws.localhost",
                "-ext",
                "san=dns:aws.localhost",
                "-storepass",
                "password",
                "-keystore",
                file.toString()))
        .required("cannot create a certificate");
    KeyStore store = KeyStore.getInstance(file.toFile(), password);
    Files.writeString(
        pem,
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(
                Base64.getEncoder().encodeToString(store.getCertificate("mykey").getEncoded())));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    return tls;
  }

  /** Opens tunnels, decrypts them as a company's proxy does, and sends their requests to a port. */
  private static void serve(ServerSocket proxy, SSLContext tls, int port) {
    String login = "Basic " + Base64.getEncoder().encodeToString("me:p@ss".getBytes(UTF_8));
    try {
      while (true) {
        Socket client = proxy.accept();
        if (head(client.getInputStream()).contains(login)) {
          client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
          Socket inside = tls.getSocketFactory().createSocket(client, null, true);
          Socket target = new Socket(InetAddress.getLoopbackAddress(), port);
          Thread.startVirtualThread(() -> copy(inside, target));
          Thread.startVirtualThread(() -> copy(target, inside));
        } else {
          try (OutputStream out = client.getOutputStream()) {
            out.write(
"""
HTTP/1.1 407 Log in\r
Proxy-Authenticate: Basic realm="proxy"\r
Connection: close\r
Content-Length: 0\r
\r
"""
                    .getBytes(UTF_8));
          }
        }
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    for (int next; head.indexOf("\r\n\r\n") < 0 && (next = in.read()) >= 0; ) {
      head.append((char) next);
    }
    return head.toString();
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The other direction has ended.
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://ec2.eu-west-1.amazonaws.com, '', HTTP",
    "https://ec2.eu-west-1.amazonaws.com, 'a.example, .amazonaws.com', DIRECT",
    "https://ec2.eu-west-1.amazonaws.com, *.Amazonaws.com:443, DIRECT",
    "https://ec2.eu-west-1.amazonaws.com, ec2.eu-west-1.amazonaws.com, DIRECT",
    "https://ec2.eu-west-1.amazonaws.com, aws.com, HTTP",
    "https://ec2.eu-west-1.amazonaws.com, *, DIRECT",
    "https://10.0.0.1:2376, '', DIRECT",
    "https://[::1], '', DIRECT",
    "http://aws.example, '', DIRECT"
  })
  void usesTheProxyForHttpsToNamesThatAreNotExcepted(URI url, String noProxy, Proxy.Type type) {
    assertThat(new HttpsSettings.Selector("http://proxy", noProxy, "").select(url))
        .extracting(Proxy::type)
        .containsExactly(type);
  }

  @ParameterizedTest
  @CsvSource({
    "https_proxy, socks5://me:hidden@proxy:1080, HTTPS_PROXY must",
    "HTTPS_PROXY, http://me:hidden word@proxy, HTTPS_PROXY must",
    "AWS_CA_BUNDLE, /nonexistent, AWS_CA_BUNDLE must",
    "AWS_CA_BUNDLE, /dev/null, AWS_CA_BUNDLE must"
  })
  void namesTheVariableThatIsWrongWhenACallNeedsIt(String variable, String value, String message) {
    try (FakeAws aws = new FakeAws()) {
      Map<String, String> shell = aws.shell();
      String url =
          "https://aws.localhost:"
              + URI.create(shell.getOrDefault("AWS_ENDPOINT_URL", "")).getPort();
      shell.putAll(Map.of(variable, value, "AWS_ENDPOINT_URL", url, "WEBHOOK_URL", url));

      assertThat(AwsProcess.run(shell, "stack", "ec2", "/token").lines())
          .hasSize(3)
          .allSatisfy(line -> assertThat(line).contains(message).doesNotContain("hidden"));
    }
  }
}
