package dev.apiarist.local.sns;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** Signs SNS messages (version 2, SHA-256 with RSA) with a generated key and certificate. */
final class SnsSigner {
  private static final String ALGORITHM = "SHA256withRSA";
  private static final X500Name SNS = new X500Name("CN=sns.amazonaws.com");
  private static final List<String> SIGNED_FIELDS =
      List.of(
          "Message",
          "MessageId",
          "SubscribeURL",
          "Subject",
          "Timestamp",
          "Token",
          "TopicArn",
          "Type");

  private final KeyPair keys;

  SnsSigner() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      keys = generator.generateKeyPair();
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** The certificate in PEM format, valid for a year from yesterday. */
  String certificate() {
    Instant yesterday = Instant.now().minus(Duration.ofDays(1));
    try {
      byte[] certificate =
          new JcaX509v3CertificateBuilder(
                  SNS,
                  BigInteger.ONE,
                  Date.from(yesterday),
                  Date.from(yesterday.plus(Duration.ofDays(366))),
                  SNS,
                  keys.getPublic())
              .build(new JcaContentSignerBuilder(ALGORITHM).build(keys.getPrivate()))
              .getEncoded();
      return "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
          .formatted(Base64.getMimeEncoder().encodeToString(certificate));
    } catch (IOException | OperatorCreationException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Adds the version and the signature to a message. */
  void sign(Map<String, @Nullable Object> message) {
    StringBuilder text = new StringBuilder();
    for (String field : SIGNED_FIELDS) {
      if (message.get(field) instanceof String value) {
        text.append(field).append('\n').append(value).append('\n');
      }
    }
    try {
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initSign(keys.getPrivate());
      signature.update(text.toString().getBytes(StandardCharsets.UTF_8));
      message.put("SignatureVersion", "2");
      message.put("Signature", Base64.getEncoder().encodeToString(signature.sign()));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
