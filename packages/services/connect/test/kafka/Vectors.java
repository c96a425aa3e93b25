// Runs each line of vectors.jsonl through Kafka's own class, and stores the result in the line under "kafka".
// The present results are from Kafka 4.4.0 on Java 25. To add a case, add a line and run:
//
//   java -Duser.timezone=UTC -Duser.language=en -Duser.country=US -cp JARS Vectors.java vectors.jsonl
//
// JARS are kafka-clients, connect-api, -json, -transforms and -runtime, with their dependencies, from Maven Central.
// Data is the text of a JsonConverter with schemas, or the name of an "input" line. Bytes are text in ISO-8859-1.

import com.fasterxml.jackson.databind.*;
import com.fasterxml.jackson.databind.node.*;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.*;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

@SuppressWarnings({"unchecked", "rawtypes"})
public class Vectors {
  static final ObjectMapper JSON = new ObjectMapper();
  static final JsonConverter DATA = new JsonConverter();
  static final SimpleHeaderConverter HEADERS = new SimpleHeaderConverter();
  static final Map<String, String> INPUTS = new HashMap<>();

  public static void main(String[] args) throws Exception {
    DATA.configure(Map.of("replace.null.with.default", "false"), false);
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of(args[0]))) {
      ObjectNode vector = (ObjectNode) JSON.readTree(line);
      if (vector.has("input")) INPUTS.put(vector.get("input").asText(), vector.get("text").asText());
      else {
        Object plugin = Class.forName("org.apache.kafka.connect." + vector.get("plugin").asText()).getConstructor().newInstance();
        try {
          vector.set("kafka", JSON.valueToTree(run(plugin, vector)));
        } catch (RuntimeException error) {
          vector.put("kafka", "error");
          System.err.println(line + "\n  " + error);
        }
      }
      lines.add(vector.toString());
    }
    Files.write(Path.of(args[0]), lines);
  }

  static Object run(Object plugin, JsonNode vector) throws Exception {
    if (vector.has("settings")) return new TreeSet<>(((ConfigDef) plugin.getClass().getMethod("config").invoke(plugin)).names());
    Map<String, Object> config = new HashMap<>(Map.of("converter.type", "value"));
    if (vector.has("config")) config.putAll(JSON.convertValue(vector.get("config"), Map.class));
    ((org.apache.kafka.common.Configurable) plugin).configure(config);
    if (plugin instanceof HeaderConverter converter) {
      if (vector.has("decode")) return text(converter.toConnectHeader("t", "h", bytes(vector.get("decode").textValue())));
      SchemaAndValue data = data(vector.get("encode"));
      return latin1(converter.fromConnectHeader("t", "h", data.schema(), data.value()));
    }
    SchemaAndValue key = data(vector.get("key")), value = data(vector.get("value"));
    Long timestamp = vector.has("timestamp") ? (vector.get("timestamp").isNull() ? null : (Long) vector.get("timestamp").asLong()) : (Long) 1700000000123L;
    SinkRecord record = new SinkRecord(vector.path("topic").asText("orders"), 3, key.schema(), key.value(), value.schema(), value.value(), 42, timestamp, TimestampType.CREATE_TIME);
    for (JsonNode name : vector.path("headers")) record.headers().addString(name.asText(), "x");
    if (plugin instanceof Predicate predicate) return predicate.test(record);
    ConnectRecord result = ((Transformation) plugin).apply(record);
    if (result == null) return null;
    // Only the parts that changed.
    Map<String, Object> before = parts(record), after = parts(result);
    after.entrySet().removeIf(part -> Objects.equals(part.getValue(), before.get(part.getKey())));
    return after;
  }

  static Map<String, Object> parts(ConnectRecord<?> record) {
    List<Object> headers = new ArrayList<>();
    record.headers().forEach(h -> headers.add(Arrays.asList(h.key(), latin1(HEADERS.fromConnectHeader("t", h.key(), h.schema(), h.value())))));
    Map<String, Object> parts = new LinkedHashMap<>(Map.of("topic", record.topic()));
    parts.put("key", text(new SchemaAndValue(record.keySchema(), record.key())));
    parts.put("value", text(new SchemaAndValue(record.valueSchema(), record.value())));
    parts.put("headers", headers);
    return parts;
  }

  static SchemaAndValue data(JsonNode node) {
    return DATA.toConnectData("t", node == null ? null : bytes(INPUTS.getOrDefault(node.textValue(), node.textValue())));
  }

  static String text(SchemaAndValue data) {
    return latin1(DATA.fromConnectData("t", data.schema(), data.value()));
  }

  static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.ISO_8859_1);
  }

  static String latin1(byte[] bytes) {
    return bytes == null ? null : new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
