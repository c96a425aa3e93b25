import { expect, test } from 'vitest';
import {
  BUILT_IN_PLUGINS,
  type ConnectRecord,
  defineSink,
  defineSource,
  field,
  parseConfig,
  type RawConfig,
  RetriableError,
  SinkDriver,
  SourceDriver,
} from '../src/index.ts';
import { checkChain, createChain } from '../src/transforms/chain.ts';

const SCHEMA = {
  url: field.string({ doc: '', check: (url) => (url.includes(':') ? undefined : 'No scheme.') }),
  size: field.int({ doc: '', default: 5, min: 1 }),
  share: field.double({ doc: '', default: 0.5 }),
  on: field.boolean({ doc: '', default: false }),
  tables: field.list({ doc: '', default: [] }),
  mode: field.choice(['copy', 'move'], { doc: '', default: 'copy' }),
};

test('configuration: texts become values, and defaults fill the gaps', () => {
  expect(
    parseConfig(SCHEMA, { url: ' a:b ', on: 'TRUE', tables: 'a, b,', mode: 'Move', share: '1e-1', other: 'x' }).config,
  ).toEqual({ url: 'a:b', size: 5, share: 0.1, on: true, tables: ['a', 'b'], mode: 'move' });
});

test.each([
  ['url', ' ', 'required'],
  ['url', 'a', 'No scheme'],
  ['size', '0', 'at least 1'],
  ['size', '2147483648', 'at most'],
  ['size', '', 'whole number'],
  ['size', '0x10', 'whole number'],
  ['share', '1,5', 'a number'],
  ['on', 'yes', 'true or false'],
  ['mode', 'x', 'copy, move'],
])('configuration: %s=%j has a problem, and the other fields keep their values', (name, text, problem) => {
  const { config, values, problems } = parseConfig(SCHEMA, { url: 'a:b', [name]: text });
  expect([config, Object.keys(values).length, problems]).toEqual([
    undefined,
    5,
    { [name]: expect.stringContaining(problem) },
  ]);
});

const CHAIN: RawConfig = {
  transforms: 'drop, mark, route',
  'transforms.drop.type': 'Filter',
  'transforms.drop.predicate': 'wanted',
  'transforms.drop.negate': 'true',
  'transforms.mark.type': 'org.apache.kafka.connect.transforms.InsertField$Value',
  'transforms.mark.topic.field': 'from',
  'transforms.route.type': 'RegexRouter',
  'transforms.route.regex': '(a+)+',
  'transforms.route.replacement': 'b',
  predicates: 'wanted',
  'predicates.wanted.type': 'TopicNameMatches',
  'predicates.wanted.pattern': 'a.*',
};

function transformed(config: RawConfig, record: ConnectRecord): ConnectRecord | null {
  return createChain(config, BUILT_IN_PLUGINS).reduce<ConnectRecord | null>(
    (last, { apply }) => last && apply(last),
    record,
  );
}

test('chain: transforms apply in their order, behind their predicates, and in linear time', () => {
  const backtracks = `${'a'.repeat(200)}!`;
  expect(['aa', 'c', backtracks].map((topic) => transformed(CHAIN, { topic, value: {} }))).toEqual([
    { topic: 'b', value: { from: 'aa' } },
    null,
    { topic: backtracks, value: { from: backtracks } },
  ]);
});

test.each([
  ['transforms', 'drop,drop', 'twice'],
  ['transforms.drop.type', 'HasHeaderKey', 'no transformation'],
  ['transforms.drop.predicate', 'x', 'does not have'],
  ['transforms.route.regex', '(?=a)', 'RE2'],
  ['transforms.route.replacement', '$2', 'group'],
  ['predicates.wanted.pattern', '[ab]{999}'.repeat(3), 'too complex'],
])('chain: %s=%s is reported under its full name', (name, text, problem) => {
  expect(checkChain({ ...CHAIN, [name]: text }, BUILT_IN_PLUGINS).problems).toEqual({
    [name]: expect.stringContaining(problem),
  });
});

test('Flatten: long names cannot blow up a small record', () => {
  const config = { transforms: 'f', 'transforms.f.type': 'Flatten$Value' };
  expect(() => transformed(config, { topic: 't', value: { ['a'.repeat(1024)]: { b: 1 } } })).toThrow('more than 1024');
});

test('source driver: after an error or a restart the task continues at what the test has read', async () => {
  const acknowledged: number[] = [];
  const counter = defineSource({
    name: 'Counter',
    version: '1',
    description: '',
    config: {},
    async *poll({ offset }) {
      const first = Number(offset({ a: 1, b: 2 })?.['next'] ?? 0);
      for (const value of [first, first + 1]) {
        yield {
          records: [{ topic: 't', value }],
          offsets: [{ partition: { b: 2, a: 1 }, offset: { next: value + 1 } }],
          onCommitted: () => void acknowledged.push(value),
        };
      }
      await Promise.reject(new RetriableError('lost'));
    },
  });
  await using driver = new SourceDriver(counter, {});
  await driver.read(1);
  await driver.restart();
  await expect(driver.read(3)).rejects.toThrow('lost');
  expect((await driver.read(3)).map(({ value }) => value)).toEqual([1, 2, 3]);
  expect(acknowledged).toEqual([0, 1, 2, 3]);
});

test('sink driver: a task gets again what flush did not report as durable', async () => {
  const seen: unknown[] = [];
  const lagging = defineSink({
    name: 'Lagging',
    version: '1',
    description: '',
    config: {},
    open: () => ({
      put: async (records) => void seen.push(...records.map(({ value }) => value)),
      flush: async (ends) => ends.map((end) => ({ ...end, offset: end.offset - 1n })),
      revoked: async () => void seen.push('revoked'),
    }),
  });
  await using driver = new SinkDriver(lagging, {});
  await driver.put([1, 2].map((value) => ({ topic: 't', value })));
  await driver.rebalance();
  await driver.restart();
  expect([seen, driver.committed('t')]).toEqual([[1, 2, 'revoked', 2], 1n]);
});
