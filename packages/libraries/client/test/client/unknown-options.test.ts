import type { LogFields, Logger } from '@moldau/base';
import { expect, test } from 'vitest';
import { Admin, type Client, createClient, defineTopic, type NodeClientOptions, string } from '../../src/index.ts';
import { warningsInto } from '../support/outcomes.ts';

/** Passes what TypeScript would reject, as a JavaScript program can. */
function any(value: unknown): never {
  return value as never;
}

/** Returns the warnings of a client as `of option: advice`. No broker listens, so calls may fail. */
async function warningsOf(use: (client: Client) => unknown, options: object = {}): Promise<string[]> {
  const warnings: string[] = [];
  const warn = (event: string, { of, option, advice }: LogFields = {}): void => {
    if (event === 'client.unknown_option_ignored') warnings.push(`${of} ${option}: ${advice}`);
  };
  const logger: Logger = { debug: handle, info: handle, warn, error: handle, child: () => logger };
  const client = createClient({ bootstrap: ['127.0.0.1:1'], logger, ...options } satisfies NodeClientOptions);
  const used = Promise.allSettled([(async () => await use(client))()]);
  await client.close({ drain: false });
  await used;
  return warnings;
}

const GROUP = { group: 'g', topics: ['t'] };
const ASSIGNED = { assignments: [{ topic: 't', from: 'earliest' as const }] };
const SCHEMA = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } };
const misspelt = () => defineTopic('t', any({ value: SCHEMA, partitons: 3 }));
const handle = (): void => undefined;

test.each<readonly [string, (client: Client) => unknown]>([
  ['consumer groupId: use group', (client) => client.consumer(any({ groupId: 'g', topics: ['t'] }))],
  [
    "consumer fromBeginning: use autoOffsetReset: 'earliest', which is the default, or 'latest'",
    (client) => client.consumer(any({ ...GROUP, fromBeginning: false })),
  ],
  ['consumer sessionTimeout: use sessionTimeoutMs', (client) => client.consumer(any({ ...GROUP, sessionTimeout: 1 }))],
  [
    'consumer enable.auto.commit: use autoCommit',
    (client) => client.consumer(any({ ...GROUP, 'enable.auto.commit': false })),
  ],
  [
    'consumer autoOffsetReset: it needs the option group',
    (client) => client.consumer(any({ ...ASSIGNED, autoOffsetReset: 'latest' })),
  ],
  [
    'assignments partitions: use partition',
    (client) => client.consumer(any({ assignments: [{ topic: 't', partitions: [1], from: 0n }] })),
  ],
  [
    'listener onAssign: use onAssigned',
    (client) => client.consumer(any({ ...GROUP, listener: { calls: 0, onAssign: handle } })),
  ],
  [
    'consumer.run partitionsConsumedConcurrently: use concurrency',
    (client) => client.consumer(GROUP).run(handle, any({ partitionsConsumedConcurrently: 3 })),
  ],
  [
    "consumer.run producer: it needs delivery: 'exactly-once'",
    (client) => client.consumer(GROUP).run(handle, any({ producer: client.producer() })),
  ],
  ['consumer.commit timeout: use timeoutMs', (client) => client.consumer(ASSIGNED).commit([], any({ timeout: 1 }))],
  [
    'consumer.close drian: the options are drain, timeoutMs',
    (client) => client.consumer(GROUP).close(any({ drian: false })),
  ],
  ['producer linger_ms: use lingerMs', (client) => client.producer(any({ linger_ms: 5 }))],
  [
    'producer.send acks: it is an option of client.producer',
    (client) => client.producer().send('t', { value: null }, any({ acks: 1 })),
  ],
  ['enqueue delayMs: use delay', (client) => client.producer().enqueue('t', { value: null }, any({ delayMs: 1 }))],
  ['producer.flush timeoutMs: the options are signal', (client) => client.producer().flush(any({ timeoutMs: 1 }))],
  ['worker concurency: use concurrency', (client) => client.worker('t', any({ group: 'g', concurency: 5 }), handle)],
  ['backoff delay: use firstMs', (client) => client.worker('t', any({ group: 'g', backoff: { delay: 5 } }), handle)],
  ['defineTopic partitons: use partitions', (client) => client.ensureTopic(misspelt())],
  ['defineTopic partitons: use partitions', (client) => client.producer().send(misspelt(), { value: null })],
  ['defineTopic partitons: use partitions', (client) => client.consumer({ group: 'g', topics: [misspelt()] })],
  [
    'admin.createTopics numPartitions: use partitions',
    (client) => client.admin().createTopics([any({ name: 't', numPartitions: 3 })]),
  ],
  [
    'admin.deleteTopics validateOnly: the options are signal, timeoutMs',
    (client) => client.admin().deleteTopics(['t'], any({ validateOnly: false })),
  ],
  ['keys.get timeout: use timeoutMs', (client) => client.keys('t').get(any(null), any({ timeout: 1 }))],
  ['client.table byteMax: use bytesMax', (client) => client.table('t', any({ byteMax: 1 }))],
  ['client.lease ttl: use durationMs', (client) => client.lease('a', handle, any({ ttl: 1 }))],
  ['client.close force: the options are drain, timeoutMs', (client) => client.close(any({ force: 1 }))],
])('unknown option: %s', async (warning, use) => {
  expect(await warningsOf(use)).toEqual([warning]);
});

test.each<readonly [string, (admin: Admin) => Promise<unknown>]>([
  ['deleteTopics has no option validateOnly', (admin) => admin.deleteTopics(['t'], any({ validateOnly: true }))],
  ['has changed nothing: use validateOnly', (admin) => admin.alterConfigs([], any({ dryRun: true }))],
  ['filters[0] has no field principle: use principal', (admin) => admin.deleteAcls([any({ principle: 'User:a' })])],
])('unknown option: one whose loss would change more is rejected: %s', async (message, use) => {
  await using client = createClient({ bootstrap: ['127.0.0.1:1'] });
  await expect(use(client.admin())).rejects.toThrow(message);
});

test('unknown option: those of the client and its registry', async () => {
  const options = { logLevel: 1, clientID: 'a', registry: { url: 'http://127.0.0.1:1', auth: {} } };
  expect(await warningsOf(handle, options)).toEqual([
    'client logLevel: use logger',
    'client clientID: use clientId',
    'registry auth: use login',
  ]);
});

test('unknown option: each call of the admin checks its options', async () => {
  const calls = Object.getOwnPropertyNames(Admin.prototype).filter((name) => name !== 'constructor');
  for (const call of calls) {
    const odd = { odd: 1 };
    const warnings = await warningsOf((client) =>
      Reflect.get(client.admin(), call).call(client.admin(), odd, odd, odd),
    );
    expect(warnings).toEqual([expect.stringContaining(`admin.${call} odd: `)]);
  }
});

test('unknown option: a repeated one gets one warning, and data in place of options at most 100', async () => {
  const twice = (client: Client) => [1, 2].map((lingerMS) => client.producer(any({ lingerMS })));
  expect(await warningsOf(twice)).toEqual(['producer lingerMS: use lingerMs']);
  const data = Object.fromEntries(Array.from({ length: 200 }, (_, index) => [`${index}`.padEnd(5_000, 'x'), 1]));
  const warnings = await warningsOf((client) => client.producer(data));
  expect(warnings).toHaveLength(100);
  expect(warnings[0]?.length).toBeLessThan(500);
});

test('unknown option: known options, and those without a value, get no warning', async () => {
  const use = (client: Client) => {
    client.producer(any({ lingerMs: 1, retry: undefined }));
    return client.admin().describeLogDirs(1, { withSpace: true, timeoutMs: 1 });
  };
  expect(await warningsOf(use, { tls: false, registry: { url: 'http://127.0.0.1:1' } })).toEqual([]);
});

test('unknown option: a producer reads the definition of a topic once, and not for each record', async () => {
  const warnings: string[] = [];
  const client = createClient({ bootstrap: ['127.0.0.1:1'], logger: warningsInto(warnings) });
  let reads = 0;
  const definition = {
    value: string(),
    get numPartitions() {
      return ++reads;
    },
  };
  const topic = defineTopic('t', definition);
  const producer = client.producer();
  for (const value of 'abc') producer.enqueue(topic, { value });
  expect([reads, warnings.length]).toEqual([1, 1]);
  await client.close({ drain: false });
});
