import { usageError } from '../cli-error.ts';

/*
 * Tutorials for Kafka use its console tools. Their options are accepted where they have one clear meaning here. For the
 * tools themselves an error shows the equivalent command.
 */

/** Options with another name here and the same value. An empty name: only the value, as an argument. */
const RENAMED: ReadonlyMap<string, string> = new Map([
  ['--topic', ''],
  ['--max-messages', '-n'],
  ['--partition', '-p'],
  ['--reassignment-json-file', '--file'],
  ['--topics-to-move-json-file', '--file'],
  ['--offset-json-file', '--file'],
  ['--path-to-json-file', '--file'],
  ['--producer.config', '--command-config'],
  ['--consumer.config', '--command-config'],
]);
const PROPERTIES: ReadonlySet<string> = new Set(['--property', '--reader-property', '--formatter-property']);
const PROPERTY_HINT = 'supported are parse.key, print.key and key.separator; for more, use -K and -f';

/** Translates options of Kafka's console tools in the arguments of a command. @throws CliError */
export function translateKafkaOptions(argv: readonly string[]): readonly string[] {
  const words: string[] = [];
  const properties = new Map<string, string>();
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at] ?? '';
    if (word === '--') return [...words, ...keyOptions(properties), ...argv.slice(at)];
    const [name = '', ...rest] = word.split('=');
    // A consumer without a group and one of a new group start there by default.
    if (word === '--from-beginning') continue;
    if (!RENAMED.has(name) && !PROPERTIES.has(name)) {
      words.push(word);
      continue;
    }
    const value = rest.length > 0 ? rest.join('=') : argv[++at];
    if (value === undefined) throw usageError(`${name} needs a value`);
    const [property = '', ...text] = value.split('=');
    if (PROPERTIES.has(name)) properties.set(property, text.join('='));
    else words.push(...[RENAMED.get(name) ?? '', value].filter((each) => each !== ''));
  }
  return [...words, ...keyOptions(properties)];
}

/** Returns the options for keys before values. */
function keyOptions(properties: ReadonlyMap<string, string>): readonly string[] {
  const separator = properties.get('key.separator') ?? '\\t';
  const options: string[] = [];
  for (const [name, value] of properties) {
    if (name === 'parse.key' && value === 'true') options.push('-K', separator);
    else if (name === 'print.key' && value === 'true') options.push('-f', `%k${separator.replaceAll('%', '%%')}%v\\n`);
    else if (name !== 'key.separator' && value !== 'false')
      throw usageError(`unknown property ${JSON.stringify(name)}`, PROPERTY_HINT);
  }
  return options;
}

/** Kafka's tools and their equivalents. */
export const KAFKA_TOOLS: ReadonlyMap<string, string> = new Map([
  ['kafka-topics', 'topic list, topic create NAME -p 3, topic describe NAME, topic delete NAME'],
  ['kafka-console-producer', 'produce TOPIC'],
  ['kafka-console-consumer', 'consume TOPIC'],
  ['kafka-consumer-groups', 'group list, group describe GROUP, group seek GROUP --to start, group delete GROUP'],
  ['kafka-configs', 'topic config set TOPIC NAME=VALUE, cluster config set NAME=VALUE'],
  ['kafka-acls', 'acl list, acl create --user NAME --read TOPIC --read group:GROUP, acl delete --user NAME'],
  ['kafka-delete-records', 'topic delete-records TOPIC --before PLACE, topic delete-records -f OFFSETS.json'],
  ['kafka-reassign-partitions', 'reassign apply TOPIC, reassign apply -f PLAN.json'],
  ['kafka-leader-election', 'leader elect --all, leader elect -f PARTITIONS.json'],
  ['kafka-features', 'cluster metadata-version, cluster metadata-version raise'],
  ['kafka-server-start', 'server --config FILE; a local cluster: dev up'],
]);
