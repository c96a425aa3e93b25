/* Answers the requests of registry-clients.process.test.ts with Confluent's Java client and Flink's Avro format. */
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.entities.SchemaReference;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import org.apache.flink.avro.shaded.com.fasterxml.jackson.databind.JsonNode;
import org.apache.flink.avro.shaded.com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.flink.avro.shaded.org.apache.avro.Schema;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumReader;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumWriter;
import org.apache.flink.avro.shaded.org.apache.avro.io.DecoderFactory;
import org.apache.flink.avro.shaded.org.apache.avro.io.EncoderFactory;
import org.apache.flink.formats.avro.registry.confluent.ConfluentSchemaRegistryCoder;

final ObjectMapper JSON = new ObjectMapper();
String url;

void main(String[] argv) throws IOException {
  url = argv[0];
  var lines = new BufferedReader(new InputStreamReader(System.in));
  for (String line; (line = lines.readLine()) != null; ) {
    JsonNode request = JSON.readTree(line);
    Map<String, Object> answer;
    try {
      answer = Map.of("result", switch (request.get("operation").asText()) {
        case "write" -> write(request);
        case "read" -> read(request);
        default -> manage(request);
      });
    } catch (Exception error) {
      answer = Map.of("error", error + " " + error.getCause());
    }
    IO.println(JSON.writeValueAsString(answer));
  }
}

CachedSchemaRegistryClient connect() {
  return new CachedSchemaRegistryClient(url, 100);
}

/** Registers the schema with a reference. Flink then registers it again in one piece, as a second version. */
Object write(JsonNode request) throws Exception {
  var client = connect();
  String topic = request.get("topic").asText();
  JsonNode part = request.get("part");
  client.register(topic + "-part", new AvroSchema(part.get("schema").asText()));
  var references = List.of(new SchemaReference(part.get("name").asText(), topic + "-part", 1));
  var parsed = client.parseSchema("AVRO", request.get("schema").asText(), references).orElseThrow();
  client.register(topic + "-value", parsed);
  Schema schema = (Schema) parsed.rawSchema();
  var decoder = DecoderFactory.get().jsonDecoder(schema, request.get("value").toString());
  var bytes = new ByteArrayOutputStream();
  new ConfluentSchemaRegistryCoder(topic + "-value", client).writeSchema(schema, bytes);
  var encoder = EncoderFactory.get().directBinaryEncoder(bytes, null);
  new GenericDatumWriter<>(schema).write(new GenericDatumReader<>(schema).read(null, decoder), encoder);
  return HexFormat.of().formatHex(bytes.toByteArray());
}

Object read(JsonNode request) throws Exception {
  var bytes = new ByteArrayInputStream(HexFormat.of().parseHex(request.get("hex").asText()));
  Schema schema = new ConfluentSchemaRegistryCoder(connect()).readSchema(bytes);
  Object value = new GenericDatumReader<>(schema).read(null, DecoderFactory.get().binaryDecoder(bytes, null));
  return JSON.readTree(value.toString());
}

Object manage(JsonNode request) throws Exception {
  var client = connect();
  String subject = request.get("subject").asText();
  var first = new AvroSchema(request.get("schemas").get(0).asText());
  var incompatible = new AvroSchema(request.get("schemas").get(1).asText());
  int id = client.register(subject, first);
  client.updateCompatibility(subject, "FULL");
  int rejection;
  try {
    rejection = client.register(subject, incompatible);
  } catch (RestClientException error) {
    rejection = error.getErrorCode();
  }
  return Map.of(
      "isFound", connect().getId(subject, first) == id,
      "level", client.getCompatibility(subject),
      "isCompatible", client.testCompatibility(subject, incompatible),
      "rejection", rejection,
      "isListed", client.getAllSubjects().contains(subject),
      "versions", client.getAllVersions(subject),
      "deleted", client.deleteSubject(subject));
}
