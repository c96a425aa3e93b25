// Prints each config that Kafka defines, with those of some unusual values that its definition accepts.
// A line has the resource, the name, the type and the values, separated by tabs.
import org.apache.kafka.common.config.*;

final List<String> NUMBERS = List.of("-9223372036854775808", "-2147483648", "-3", "-2", "-1", "0", "+1", "007", " 100 ",
    "1000", "32767", "45000", "1048576", "2147483647", "9223372036854775807", ".5", "1.", "5E-1", "1.0e-7", "0.5d", "1048576.0");

void main() throws Exception {
  print("topic", org.apache.kafka.storage.internals.log.LogConfig.configDefCopy());
  print("group", definitionOf("org.apache.kafka.coordinator.group.GroupConfig"));
  print("node", definitionOf("org.apache.kafka.server.config.AbstractKafkaConfig"));
  print("broker", org.apache.kafka.server.config.QuotaConfig.brokerQuotaConfigs());
}

ConfigDef definitionOf(String className) throws Exception {
  var field = Class.forName(className).getDeclaredField("CONFIG_DEF");
  field.setAccessible(true);
  return (ConfigDef) field.get(null);
}

void print(String resource, ConfigDef definition) {
  for (var key : definition.configKeys().values()) {
    List<String> line = new ArrayList<>(List.of(resource, key.name, key.type.name()));
    for (String value : candidatesOf(key)) if (accepts(key, value)) line.add(value);
    IO.println(String.join("\t", line));
  }
}

Set<String> candidatesOf(ConfigDef.ConfigKey key) {
  Set<String> values = new LinkedHashSet<>();
  if (key.hasDefault() && key.defaultValue != null) values.add(ConfigDef.convertToString(key.defaultValue, key.type));
  switch (key.type) {
    case BOOLEAN -> values.addAll(List.of("true", "False", " TRUE "));
    case SHORT, INT, LONG, DOUBLE -> values.addAll(NUMBERS);
    default -> {
      // A validator of names lists them in its text.
      String names = String.valueOf(key.validator);
      if (!names.matches(".*\\[[\\w, ]+]")) break;
      for (String name : names.replaceAll(".*\\[|]", "").split(", "))
        values.addAll(List.of(name, name.toLowerCase(Locale.ROOT), name.toUpperCase(Locale.ROOT)));
      values.add(names.replaceAll(".*\\[|]", ""));
    }
  }
  return values;
}

boolean accepts(ConfigDef.ConfigKey key, String value) {
  try {
    Object parsed = ConfigDef.parseType(key.name, value, key.type);
    if (key.validator != null) key.validator.ensureValid(key.name, parsed);
    return true;
  } catch (ConfigException rejected) {
    return false;
  }
}
