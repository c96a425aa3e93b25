import static java.nio.charset.StandardCharsets.UTF_8;

import module java.base;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;

/**
 * Stands for the token checks of managed services. It verifies the signature of an IAM token without any code of AWS. Of
 * a JWT it only reads the subject, and demands the extensions of Confluent Cloud from the subject "pooled".
 */
public class CloudTokens implements AuthenticateCallbackHandler {
  private static final String REGION = "eu-west-1";
  private static final String HOST = "kafka." + REGION + ".amazonaws.com";
  private static final Map<String, String> EXTENSIONS = Map.of("logicalCluster", "lkc-1", "identityPoolId", "pool-1");

  private record Token(String value, String principalName, long lifetimeMs) implements OAuthBearerToken {
    public Set<String> scope() { return Set.of(); }
    public Long startTimeMs() { return null; }
  }

  public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {}

  public void close() {}

  public void handle(Callback[] callbacks) {
    for (var callback : callbacks) {
      if (callback instanceof OAuthBearerValidatorCallback login) {
        var token = login.tokenValue().contains(".") ? ofJwt(login.tokenValue()) : ofIam(login.tokenValue());
        if (token == null || token.lifetimeMs() < System.currentTimeMillis()) login.error("invalid_token", null, null);
        else login.token(token);
      } else if (callback instanceof OAuthBearerExtensionsValidatorCallback given) {
        if (given.token().principalName().equals("pooled") && !EXTENSIONS.equals(given.inputExtensions().map()))
          given.error("logicalCluster", "no such cluster or pool");
      }
    }
  }

  private static Token ofJwt(String value) {
    var subject = decoded(value.split("\\.")[1]).replaceAll(".*\"sub\":\"([^\"]*)\".*", "$1");
    return new Token(value, subject, System.currentTimeMillis() + 600_000);
  }

  /** Returns null for a wrong token. The secret of the key K is "secret-of-K". */
  private static Token ofIam(String value) {
    var url = URI.create(decoded(value));
    var query = new TreeMap<String, String>();
    for (var pair : url.getRawQuery().split("&")) query.put(pair.split("=")[0], URLDecoder.decode(pair.split("=")[1], UTF_8));
    var signature = query.remove("X-Amz-Signature");
    if (query.remove("User-Agent") == null || !HOST.equals(url.getHost()) || !"kafka-cluster:Connect".equals(query.get("Action"))) return null;
    var key = query.get("X-Amz-Credential").split("/")[0];
    if (!signatureOf(query, "secret-of-" + key).equals(signature)) return null;
    var signedAt = OffsetDateTime.parse(query.get("X-Amz-Date"), DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX"));
    return new Token(value, key, (signedAt.toEpochSecond() + Long.parseLong(query.get("X-Amz-Expires"))) * 1000);
  }

  private static String signatureOf(TreeMap<String, String> query, String secret) {
    var search = new StringJoiner("&");
    query.forEach((name, value) -> search.add(name + "=" + URLEncoder.encode(value, UTF_8)));
    var time = query.get("X-Amz-Date");
    var scope = List.of(time.substring(0, 8), REGION, "kafka-cluster", "aws4_request");
    try {
      var request = String.join("\n", "GET", "/", search.toString(), "host:" + HOST, "", "host", sha256(""));
      var key = ("AWS4" + secret).getBytes(UTF_8);
      for (var part : scope) key = hmac(key, part);
      return HexFormat.of().formatHex(hmac(key, String.join("\n", "AWS4-HMAC-SHA256", time, String.join("/", scope), sha256(request))));
    } catch (GeneralSecurityException error) {
      throw new IllegalStateException(error);
    }
  }

  private static String sha256(String text) throws GeneralSecurityException {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
  }

  private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
    var mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text.getBytes(UTF_8));
  }

  private static String decoded(String base64) {
    return new String(Base64.getUrlDecoder().decode(base64), UTF_8);
  }
}
