import { RegistryClient, type RegistryClientOptions, RegistryError } from '@moldau/registry-client';
import { idleIf } from '../../sdk/built-in.ts';
import { type ConfigField, type ConfigOf, type ConfigProblems, type Fields, field } from '../../sdk/config.ts';

/** The last part of the name of a strategy. */
export const STRATEGY: RegExp =
  /^(?:io\.confluent\.kafka\.serializers\.subject\.)?(Topic|Record|TopicRecord)NameStrategy$/;

const low = { importance: 'low' } as const;

export const REGISTRY_FIELDS: Fields<{
  'schema.registry.url': string;
  'basic.auth.user.info': string;
  'bearer.auth.token': string;
  'schema.registry.ssl.truststore.certificates': string;
  'schema.registry.ssl.keystore.certificate.chain': string;
  'schema.registry.ssl.keystore.key': string;
  'auto.register.schemas': boolean;
  'use.latest.version': boolean;
  'latest.cache.ttl.sec': number;
  'use.schema.id': number;
  'normalize.schemas': boolean;
  'key.subject.name.strategy': string;
  'value.subject.name.strategy': string;
  'ignore.default.for.nullables': boolean;
}> = {
  'schema.registry.url': field.string({ doc: 'URLs of the registry, separated by commas.' }),
  'basic.auth.user.info': field.password({
    doc: '`user:password` for the registry.',
    default: '',
    aliases: ['schema.registry.basic.auth.user.info'],
    check: (text) => (text.includes(':') ? undefined : 'The value must be user:password.'),
  }),
  'bearer.auth.token': field.password({
    ...low,
    doc: 'A token for the registry, instead of a password.',
    default: '',
    aliases: ['schema.registry.bearer.auth.token'],
  }),
  'schema.registry.ssl.truststore.certificates': field.string({
    doc: 'The trusted authorities, as PEM. Default: the public ones.',
    default: '',
  }),
  'schema.registry.ssl.keystore.certificate.chain': field.string({
    ...low,
    doc: 'The certificate of the converter, as PEM.',
    default: '',
  }),
  'schema.registry.ssl.keystore.key': field.password({
    ...low,
    doc: 'The key of that certificate, as PEM.',
    default: '',
  }),
  'auto.register.schemas': field.boolean({
    doc: 'A source registers its schemas. Otherwise the subject must have them.',
    default: true,
  }),
  'use.latest.version': field.boolean({
    doc: 'Without `auto.register.schemas`: a source writes with the latest version of the subject.',
    default: false,
  }),
  'latest.cache.ttl.sec': field.int({
    ...low,
    doc: 'Time until it asks for the latest version again, in s; -1 is never.',
    default: -1,
    min: -1,
  }),
  'use.schema.id': field.int({
    ...low,
    doc: 'Without `auto.register.schemas`: a source writes with the schema of this id; -1 is none.',
    default: -1,
    min: -1,
  }),
  'normalize.schemas': field.boolean({ ...low, doc: 'The registry normalises the schemas.', default: false }),
  'key.subject.name.strategy': strategy(
    'For keys: `TopicNameStrategy`, `RecordNameStrategy` or `TopicRecordNameStrategy`.',
  ),
  'value.subject.name.strategy': strategy('The same for values.'),
  'ignore.default.for.nullables': field.boolean({
    ...low,
    doc: 'Null in an optional field stays null, and does not become the default.',
    default: false,
  }),
};

export const AVRO_FIELDS: Fields<{ 'connect.meta.data': boolean; 'scrub.invalid.names': boolean }> = {
  'connect.meta.data': field.boolean({
    ...low,
    doc: 'Attributes such as `connect.name` keep what Avro has no word for.',
    default: true,
  }),
  'scrub.invalid.names': scrubbing(),
};

export const PROTOBUF_FIELDS: Fields<{
  'optional.for.nullables': boolean;
  'wrapper.for.nullables': boolean;
  'time.precision': 'milliseconds' | 'microseconds' | 'nanoseconds';
  'scrub.invalid.names': boolean;
}> = {
  'optional.for.nullables': field.boolean({
    doc: 'An optional scalar is an `optional` field. Otherwise null becomes the zero value.',
    default: true,
  }),
  'wrapper.for.nullables': field.boolean({
    ...low,
    doc: 'An optional scalar is a message such as `google.protobuf.StringValue`.',
    default: false,
  }),
  'time.precision': field.choice(['milliseconds', 'microseconds', 'nanoseconds'], {
    doc: "The unit in which a sink gets timestamps and times of day. The finer ones have Debezium's types. A time with more digits makes a bad record.",
    default: 'milliseconds',
  }),
  'scrub.invalid.names': scrubbing(),
};

export const JSON_FIELDS: Fields<{
  'object.additional.properties': boolean;
  'decimal.format': 'BASE64' | 'NUMERIC';
  'json.fail.invalid.schema': boolean;
  'json.fail.unknown.properties': boolean;
}> = {
  'object.additional.properties': field.boolean({
    doc: 'Objects allow other properties. Set it to false if structs will get new fields.',
    default: true,
  }),
  'decimal.format': field.choice(['BASE64', 'NUMERIC'], {
    ...low,
    doc: 'How decimals are written. Both forms are read.',
    default: 'BASE64',
  }),
  'json.fail.invalid.schema': field.boolean({
    ...low,
    doc: 'A sink checks all rules of the schema, and not only the types.',
    default: false,
  }),
  'json.fail.unknown.properties': field.boolean({
    ...low,
    doc: 'A property that the schema does not declare makes a bad record. Otherwise a sink does not get it.',
    default: true,
  }),
};

export type RegistrySettings = ConfigOf<typeof REGISTRY_FIELDS>;

function strategy(doc: string): ConfigField<string> {
  const problem = 'The value must be TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy.';
  return field.string({
    doc,
    default: 'TopicNameStrategy',
    check: (name) => (STRATEGY.test(name) ? undefined : problem),
  });
}

function scrubbing(): ConfigField<boolean> {
  return field.boolean({
    ...low,
    doc: 'Characters that a name cannot have become `_`. Otherwise the record is rejected.',
    default: false,
  });
}

/** Returns the problems between the settings. It makes no request. */
export function checkRegistry(settings: RegistrySettings): ConfigProblems {
  const { tls } = clientOptions(settings);
  if ((tls?.cert === undefined) !== (tls?.key === undefined))
    return { 'schema.registry.ssl.keystore.key': 'The key and the certificate chain need each other.' };
  try {
    new RegistryClient(clientOptions(settings));
    return {};
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    return { 'schema.registry.url': 'The value must be URLs such as http://127.0.0.1:8081, separated by commas.' };
  }
}

export function registryWarnings(settings: RegistrySettings): ConfigProblems {
  const registers = settings['auto.register.schemas'];
  const when = 'unless a source has auto.register.schemas=false';
  return {
    ...idleIf(registers && settings['use.latest.version'], 'use.latest.version', when),
    ...idleIf(registers && settings['use.schema.id'] >= 0, 'use.schema.id', when),
  };
}

/** Returns the options of the client of the registry. */
export function clientOptions(settings: RegistrySettings): RegistryClientOptions {
  const info = settings['basic.auth.user.info'];
  const token = settings['bearer.auth.token'];
  const colon = info.indexOf(':');
  const basic = colon < 0 ? undefined : { username: info.slice(0, colon), password: info.slice(colon + 1) };
  return {
    url: settings['schema.registry.url'],
    login: token === '' ? basic : { token },
    tls: {
      ca: settings['schema.registry.ssl.truststore.certificates'] || undefined,
      cert: settings['schema.registry.ssl.keystore.certificate.chain'] || undefined,
      key: settings['schema.registry.ssl.keystore.key'] || undefined,
    },
  };
}
