import type { SchemaRules, SubjectStrategy } from '@moldau/base';
import { type ConfigDefinition, int, ofNode } from './config-definition.ts';

const CLASSES = 'io.confluent.kafka.serializers.subject';
export const STRATEGY_DEFAULT: string = `${CLASSES}.TopicNameStrategy`;
const STRATEGIES: ReadonlyMap<string, SubjectStrategy> = new Map([
  [STRATEGY_DEFAULT, 'topic'],
  [`${CLASSES}.RecordNameStrategy`, 'record'],
  [`${CLASSES}.TopicRecordNameStrategy`, 'topic-record'],
]);

function ofPart(part: 'key' | 'value'): ConfigDefinition[] {
  const validation = `confluent.${part}.schema.validation`;
  const strategy = `confluent.${part}.subject.name.strategy`;
  return [
    {
      name: validation,
      defaultName: validation,
      type: { kind: 'boolean' },
      defaultValue: 'false',
      scopes: ['topic'],
      isListedOnlyIfSet: true,
      doc: `Whether the leader rejects a record whose ${part} does not fit a schema that is registered under the subject of the topic. A null ${part} is accepted. Needs confluent.schema.registry.url on the brokers.`,
    },
    {
      name: strategy,
      defaultName: strategy,
      type: { kind: 'choice', values: [...STRATEGIES.keys()] },
      defaultValue: STRATEGY_DEFAULT,
      scopes: ['topic'],
      isListedOnlyIfSet: true,
      doc: `The subject for ${validation}: TOPIC-${part}, the full name of the record type, or TOPIC- and that name.`,
    },
  ];
}

/**
 * Validation against schemas, under the names of Confluent Server. They have no default for the cluster, which would
 * also apply to the topic of the registry.
 */
const SCHEMA_CONFIGS: readonly ConfigDefinition[] = [...ofPart('value'), ...ofPart('key')];

export const BATCH_VALIDATION = 'batch.validation.enable';
export const FORMAT_VALIDATION = 'schema.validation.formats.enable';

/** Validation of the records of a topic. */
export const VALIDATION_CONFIGS: readonly ConfigDefinition[] = [
  {
    name: BATCH_VALIDATION,
    defaultName: BATCH_VALIDATION,
    type: { kind: 'boolean' },
    defaultValue: 'true',
    scopes: ['topic'],
    isListedOnlyIfSet: true,
    doc: 'Whether the leader decompresses each produced batch and checks its records. false saves that time, but one faulty producer can then stop all consumers of a partition. The records are still checked if another config needs them: compaction, message.timestamp.before.max.ms, compression.type or a schema validation.',
  },
  ...SCHEMA_CONFIGS,
  {
    name: FORMAT_VALIDATION,
    defaultName: FORMAT_VALIDATION,
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: ['topic'],
    isListedOnlyIfSet: true,
    doc: "Whether confluent.value.schema.validation and confluent.key.schema.validation also check the keyword format of JSON Schema, as Confluent's serializers do.",
  },
];

const TEXT = { kind: 'text' } as const;
const SECRET = { kind: 'text', secret: true } as const;

/** How a broker reaches the schema registry. */
export const REGISTRY_CONFIGS: readonly ConfigDefinition[] = [
  ofNode(
    'confluent.schema.registry.url',
    { kind: 'list' },
    undefined,
    'URLs of the instances of the schema registry, for topics that validate their records. The broker connects when it gets the first such record.',
  ),
  ofNode(
    'confluent.basic.auth.credentials.source',
    { kind: 'choice', values: ['USER_INFO'] },
    'USER_INFO',
    'Always USER_INFO: the password for the schema registry is in confluent.basic.auth.user.info.',
  ),
  ofNode('confluent.basic.auth.user.info', SECRET, undefined, 'The login at the schema registry, as USER:PASSWORD.'),
  ofNode('confluent.bearer.auth.token', SECRET, undefined, 'A token for the schema registry, instead of a password.'),
  ofNode(
    'confluent.ssl.truststore.location',
    TEXT,
    undefined,
    'File with the authorities for the certificate of the schema registry, in a format of ssl.truststore.location. Unset: the public authorities.',
  ),
  ofNode('confluent.ssl.truststore.password', SECRET, undefined, 'Password of confluent.ssl.truststore.location.'),
  ofNode(
    'schema.validation.timeout.ms',
    int(200, 20_000),
    '5000',
    'A record is rejected if its validation, or the compilation of its schema, takes longer than this.',
  ),
];

/** Returns what a topic validates; undefined if it validates nothing. */
export function schemaRulesOf(valueInForce: (name: string) => string): SchemaRules | undefined {
  const strategyOf = (part: 'key' | 'value'): SubjectStrategy | undefined =>
    valueInForce(`confluent.${part}.schema.validation`) === 'true'
      ? STRATEGIES.get(valueInForce(`confluent.${part}.subject.name.strategy`))
      : undefined;
  const rules = { key: strategyOf('key'), value: strategyOf('value') };
  if (rules.key === undefined && rules.value === undefined) return undefined;
  return valueInForce(FORMAT_VALIDATION) === 'true' ? { ...rules, checksFormats: true } : rules;
}
