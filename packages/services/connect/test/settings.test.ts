import { expect, test } from 'vitest';
import { configOf, defineSink, defineSource, field, type RawConfig, reviewSettings, SinkDriver } from '../src/index.ts';
import { passwordsOf } from '../src/worker/secrets.ts';
import { warningLines } from '../src/worker/setting-warnings.ts';

const sink = defineSink({
  name: 'Store',
  version: '1',
  description: '',
  config: {
    'table.include.list': field.list({ doc: '', default: [], aliases: ['table.whitelist'] }),
    size: field.int({ doc: '', default: 5, lenient: true, aliases: ['length'] }),
    'mask.*.salt.*': field.family(field.int({ doc: '' })),
  },
  foreign: {
    noBearing: [{ names: ['pool.*'], why: 'There is no pool.' }],
    unsupported: [
      { names: ['pool.mode'], instead: 'Use a proxy.', harmless: ['none'] },
      { names: ['row.filter'], instead: 'Use a view.', protects: true },
    ],
  },
  check: ({ size }) => (size === 13 ? { size: 'Unlucky.' } : {}),
  warnings: ({ size }) => (size > 100 ? { size: 'That is much.' } : {}),
  open: ({ warn, setGauge }) => ({
    async put(records) {
      for (const { key, value } of records) warn(String(key), value === null ? undefined : String(value));
      setGauge('batch_records', records.length);
    },
  }),
});

const source = defineSource({
  name: 'Feed',
  version: '1',
  description: '',
  config: {},
  async *poll() {
    yield { records: [] };
  },
});

const review = (config: RawConfig, isStored = false) =>
  reviewSettings([sink], { 'connector.class': 'Store', topics: 't', ...config }, { isStored });
const saying = (name: string, text: string) => ({ [name]: expect.stringContaining(text) });

test('settings: an older spelling and the members of a family reach the plugin', () => {
  const raw = { 'table.include.list': '', 'table.whitelist': 'a', 'mask.v2.x.salt.a.b': '1', 'mask..salt.a': '2' };
  expect(configOf(sink, raw)).toEqual({
    'table.include.list': ['a'],
    size: 5,
    'mask.*.salt.*': [{ name: 'mask.v2.x.salt.a.b', parameters: ['v2.x', 'a.b'], value: 1 }],
  });
});

test('settings: those without bearing and harmless values pass without a word', async () => {
  expect(await review({ 'pool.size': '3', 'pool.mode': 'NONE', 'row.filter': '' })).toEqual({
    problems: {},
    warnings: {},
  });
});

test.each<[string, string, RawConfig]>([
  ['table.whitelst', 'Did you mean table.whitelist?', {}],
  ['schemas.enable', 'Did you mean value.converter.schemas.enable?', {}],
  ['key.converter.schema.enable', 'Did you mean key.converter.schemas.enable?', {}],
  ['length', 'size is set too', { size: '1' }],
  ['size', 'That is much.', {}],
])('settings: %s gets the warning "%s"', async (name, warning, others) => {
  expect(await review({ [name]: '101', ...others })).toEqual({ problems: {}, warnings: saying(name, warning) });
});

test.each([
  ['pool.mode', 'shared', 'Use a proxy.'],
  ['size', 'big', 'whole number'],
  ['length', '13', 'Unlucky.'],
])('settings: %s=%s refuses a new connector, and a stored one runs with a warning', async (name, text, reason) => {
  expect(await review({ [name]: text })).toEqual({ problems: saying(name, reason), warnings: {} });
  expect(await review({ [name]: text }, true)).toEqual({ problems: {}, warnings: saying(name, reason) });
});

test.each(['row.filter', 'mask.a.salt.b'])('settings: a stored connector does not run without %s', async (name) => {
  expect(Object.keys((await review({ [name]: 'x' }, true)).problems)).toEqual([name]);
});

const AVRO = { 'value.converter': 'AvroConverter', 'value.converter.schema.registry.url': 'http://127.0.0.1:1' };
const reviewSource = (config: RawConfig) => reviewSettings([source], { 'connector.class': 'Feed', ...AVRO, ...config });

test('settings: what people have for Kafka Connect passes without a word, in a source and in a sink', async () => {
  const usual = {
    ...AVRO,
    'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
    'key.converter.schemas.enable': 'false',
    'value.converter.schemas.enable': 'true',
    'value.converter.basic.auth.credentials.source': 'USER_INFO',
    'value.converter.schema.registry.basic.auth.user.info': 'ann:pw',
    'config.action.reload': 'restart',
    'tasks.max.enforce': 'true',
    'topic.creation.enable': 'true',
    'producer.override.max.request.size': '10485760',
    'producer.override.linger.ms': '100',
    'producer.override.acks': '-1',
    'producer.override.compression.type': 'lz4',
    'producer.override.delivery.timeout.ms': '2147483647',
    'consumer.override.max.poll.records': '500',
    'consumer.override.fetch.min.bytes': '1000',
    'admin.override.request.timeout.ms': '20000',
  };
  for (const each of [review, reviewSource]) expect(await each(usual)).toEqual({ problems: {}, warnings: {} });
});

test.each<[string, string, string, RawConfig?]>([
  ['transforms.mask.fields', 'ssn', 'The list transforms does not have "mask"'],
  ['topic.creation.big.partitions', '9', 'The list topic.creation.groups does not have "big"'],
  ['topic.creation.default.partition', '9', 'Did you mean partitions?'],
  ['topic.creation.default.retention.mss', '9', 'Did you mean retention.ms?'],
  ['topic.creation.default.exclude', 'a', 'all other topics'],
  ['transforms.f.negate', 'true', 'without a predicate', { transforms: 'f', 'transforms.f.type': 'Filter' }],
  [
    'transforms.f.predicat',
    'p',
    'Did you mean transforms.f.predicate?',
    { transforms: 'f', 'transforms.f.type': 'Filter' },
  ],
  ['predicates', 'p', 'No transform uses "p"', { 'predicates.p.type': 'RecordIsTombstone' }],
  ['errors.log.include.messages', 'true', 'errors.log.enable'],
  ['value.converter.use.latest.version', 'true', 'auto.register.schemas'],
  ['value.converter.enhanced.avro.schema.support', 'true', 'enum'],
  ['value.converter.bearer.auth.token', `\${vault:registry:token}`, 'provider'],
])('settings: %s=%s has no effect, and the warning says "%s"', async (name, text, warning, others = {}) => {
  expect(await reviewSource({ [name]: text, ...others })).toEqual({ problems: {}, warnings: saying(name, warning) });
});

test.each([
  ['producer.override.sasl.jaas.config', 'login'],
  ['admin.override.bootstrap.servers', 'cluster'],
  ['producer.override.partitioner.class', 'transform'],
  ['consumer.override.anything', 'cannot be overridden'],
  ['value.converter.rule.executors', 'encrypt'],
])('settings: %s is refused with advice', async (name, advice) => {
  expect((await reviewSource({ [name]: 'x' })).problems).toEqual(saying(name, advice));
});

test('settings: very many unknown names give a bounded list', async () => {
  const aliases = Array.from({ length: 100 }, (_, index) => `t${index}`);
  const { warnings } = await review({
    transforms: aliases.join(),
    ...Object.fromEntries(aliases.map((alias) => [`transforms.${alias}.type`, 'Filter'])),
    ...Object.fromEntries(Array.from({ length: 10_000 }, (_, index) => [`name.${index}`, ''])),
  });
  expect(warningLines(warnings)?.slice(100)).toEqual(['9900 more settings have a warning.']);
});

test('secrets: passwords in the parameters of a URL count', () => {
  expect(passwordsOf({}, { url: 'jdbc:postgresql://db/x?user=ann&password=a%20b&sslPassword=c' })).toEqual([
    'a%20b',
    'c',
  ]);
});

test('task warnings: a key replaces or removes its text, and their number is bounded', async () => {
  await using driver = new SinkDriver(sink, {});
  await driver.put(['old', 'gone', 'new', null].map((value, index) => ({ topic: 't', key: index % 2, value })));
  expect([driver.status.warnings, driver.status.gauges.get('batch_records')]).toEqual([['new'], 4]);
  await driver.put(Array.from({ length: 100 }, (_, key) => ({ topic: 't', key, value: 'x' })));
  expect(driver.status.warnings.slice(19)).toEqual(['x', expect.stringContaining('more than 20')]);
});
