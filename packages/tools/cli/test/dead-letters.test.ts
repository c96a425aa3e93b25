import { HOUR_MS, utf8Decode } from '@moldau/base';
import { type Client, createClient, defineQueue, defineTopic, json, string } from '@moldau/client';
import { openSender } from '@moldau/gateway';
import { JOB_GROUP, JOB_ID, withDeadLetterFacts } from '@moldau/records';
import { streams } from '@moldau/streams';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { jsonOf, runCommand } from './run-command.ts';

let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ topics: ['mails', 'elsewhere', { name: 'odd', partitions: 1 }] });
  client = cluster.client();
});
afterAll(() => cluster.close());

const moldau = (...argv: string[]) =>
  runCommand(['-b', cluster.bootstrap.join(), 'dead-letter', ...argv], {}, createClient);
const items = async (...argv: string[]) => jsonOf((await moldau(...argv, '-o', 'json')).out).items;
/** Waits for as long as the test may run, so that a slow machine only takes longer. */
const until = <T>(look: () => T) => expect.poll(look, { timeout: HOUR_MS });

test('dead-letter: failed jobs are listed, previewed, and sent back once, by filter', async () => {
  const value = json<{ to: string }>();
  const done: string[] = [];
  let isDown = true;
  client.worker('mails', { group: 'mailers', retries: 0, deadLetterTopic: 'dlq.mails', value }, (job) => {
    const to = job.value?.to ?? '';
    if (isDown) throw new Error(to === 'nobody' ? 'smtp 550 \u001b[2J' : 'smtp 421 try later');
    done.push(
      [to, ...job.headers.map((header) => `${header.name}=${header.value && utf8Decode(header.value)}`)].join(' '),
    );
  });
  const producer = client.producer({ value });
  const send = (to: string) => producer.send('mails', { value: { to }, headers: { trace: to } }, { delay: 1 });
  await Promise.all(['ann', 'bob', 'nobody'].map(send));
  await until(() => items('list', 'dlq.mails')).toHaveLength(3);
  isDown = false;
  for (const line of ['list mails', 'resend mails', 'list mailers'])
    expect(await moldau(...line.split(' '))).toMatchObject({
      code: 2,
      err: expect.stringContaining('dead-letter list dlq.mails'),
    });
  expect((await moldau('list', 'dlq.mails', '--search', 'SMTP 550')).out).toMatch(
    /mails\/\d@\d +mailers +1 +Error: smtp 550 \\u001b\[2J\n$/,
  );
  expect(await items('resend', 'dlq.mails', '--dry-run')).toMatchObject([
    { topic: 'mails', group: 'mailers', letters: 2, error: 'Error: smtp 421 try later' },
    { letters: 1 },
  ]);
  expect(await moldau('resend', 'dlq.mails')).toMatchObject({
    code: 2,
    err: expect.stringContaining('are then deleted from dlq.mails'),
  });
  expect(await items('resend', 'dlq.mails', '-y', '-g', 'others')).toEqual([]);
  expect(await items('resend', 'dlq.mails', '-y', '--filter', 'value.to == "ann"')).toMatchObject([{ letters: 1 }]);
  expect(await items('resend', 'dlq.mails', '-y', '--search', '421')).toMatchObject([{ letters: 1 }]);
  await until(() => done).toEqual(['ann trace=ann', 'bob trace=bob']);
  expect(await items('list', 'dlq.mails')).toMatchObject([{ error: expect.stringContaining('550') }]);
  expect(await moldau('resend', 'dlq.mails', '--to', 'elsewhere')).toMatchObject({
    code: 2,
    err: expect.stringContaining('every group gets them'),
  });
  expect((await moldau('resend', 'dlq.mails', '-y', '--to', 'elsewhere')).code).toBe(0);
  expect(await items('list', 'dlq.mails', '--all')).toEqual([]);
  const consumer = client.consumer({ assignments: [{ topic: 'elsewhere', from: 'earliest' }], until: 'end' });
  let count = 0;
  await consumer.run(() => count++);
  expect([count, done.length]).toEqual([1, 2]);
});

test('dead-letter: unreadable jobs with one cause are one row of the preview', async () => {
  await using worker = client.worker(defineQueue('unread', { value: json(), retries: 0 }), {}, () => undefined);
  await worker.ready;
  for (const value of 'xx[[') await client.producer({ value: string() }).send('unread', { value });
  await until(() => items('list', 'dlq.unread')).toHaveLength(4);
  expect(await items('resend', 'dlq.unread', '--dry-run')).toMatchObject([{ letters: 2 }, { letters: 2 }]);
});

test('dead-letter: a job with an id is sent back within the window of ids', async () => {
  await cluster.createTopic('unique', { partitions: 1, configs: { 'queue.groups': 'unique' } });
  const ran: bigint[] = [];
  client.worker('unique', { group: 'unique', retries: 0, deadLetterTopic: 'dlq.unique' }, ({ offset }) => {
    if (ran.push(offset) === 1) throw new Error('down');
  });
  await client.producer({ value: string() }).send('unique', { value: 'job', headers: { [JOB_ID]: 'a' } });
  await until(() => items('list', 'dlq.unique')).toHaveLength(1);
  expect((await moldau('list', 'dlq.unique')).out).toMatch(/ ID +ORIGIN .* a +unique\/0@0 /s);
  expect((await moldau('resend', 'dlq.unique', '-y')).code).toBe(0);
  await until(() => ran).toEqual([0n, 1n]);
});

test('dead-letter: what cannot be sent back or judged is reported', async () => {
  const producer = client.producer({ value: string() });
  await producer.send('odd', { value: 'no letter' });
  await producer.send('odd', { value: null, headers: withDeadLetterFacts([], { topic: 'mails' }) });
  await producer.send('odd', { value: 'job', headers: withDeadLetterFacts([], { topic: 'elsewhere' }) });
  const { code, err } = await moldau('resend', 'odd', '-y');
  expect(code).toBe(1);
  expect(err).toMatch(/1 record: no headers.*1 letter without the record.*odd keeps 1 record.*sent 1 letter back/s);
  expect(await items('list', 'odd')).toMatchObject([{ offset: 1 }]);
  expect((await moldau('list', 'odd', '--filter', 'value.to == "a"')).err).toContain('the filter cannot judge');
  expect((await moldau('list', 'odd', '--filter', 'value.to ==')).code).toBe(2);
});

/** Makes a topic with a record without headers, and a letter after it. */
async function afterBareRecord(name: string): Promise<void> {
  await cluster.createTopic(name, { partitions: 1 });
  const producer = client.producer({ value: string() });
  await producer.send(name, { value: 'bare' });
  await producer.send(name, { value: 'job', headers: withDeadLetterFacts([], { topic: 'elsewhere' }) });
}

const startOf = async (topic: string) =>
  (await client.admin().listOffsets([{ topic, partition: 0, at: 'earliest' }]))[0]?.offset;

test('dead-letter: a letter without headers stays through other runs, and is discarded with the rest', async () => {
  await afterBareRecord('dlq.bare');
  expect(await moldau('resend', 'dlq.bare', '-y')).toMatchObject({ code: 1, err: expect.stringContaining('--to') });
  expect((await moldau('discard', 'dlq.bare', '-y', '--search', 'job')).code).toBe(0);
  expect(await items('list', 'dlq.bare')).toMatchObject([{ offset: 0, origin: '' }]);
  expect(await startOf('dlq.bare')).toBe(0n);
  expect((await moldau('discard', 'dlq.bare', '-y')).code).toBe(0);
  expect(await startOf('dlq.bare')).toBe(2n);
});

test('dead-letter: records without headers in a topic of another name are taken only on request', async () => {
  await afterBareRecord('unsure');
  await cluster.createTopic('mended', { partitions: 1 });
  for (const line of ['resend unsure -y --to elsewhere', 'discard unsure -y'])
    expect(await moldau(...line.split(' '))).toMatchObject({
      code: 1,
      err: expect.stringContaining('--without-headers'),
    });
  expect(await startOf('unsure')).toBe(0n);
  expect((await moldau('resend', 'unsure', '-y', '--without-headers', '--to', 'mended')).code).toBe(0);
  expect(await startOf('unsure')).toBe(2n);
  const assignments = [{ topic: 'mended', from: 'earliest' as const }];
  await using consumer = client.consumer({ assignments, value: string() });
  expect((await consumer[Symbol.asyncIterator]().next()).value).toMatchObject({ value: 'bare' });
});

/** Declares three queues on a topic. `sentAgain` returns those that have a job after offset 0. */
async function sharedTopic(name: string) {
  const topic = defineTopic(name, { value: string(), partitions: 1 });
  const queueOf = (part: string) => defineQueue(`${name}-${part}`, { topic, retries: 0 });
  const queues = { mail: queueOf('mail'), ship: queueOf('ship'), stock: queueOf('stock') };
  for (const queue of Object.values(queues)) await client.ensureQueue(queue);
  const sentAgain = async () => {
    const found: string[] = [];
    for (const [part, queue] of Object.entries(queues)) {
      const { jobs } = await client.admin().listJobs({ group: queue.name, topic: name });
      if (jobs.some(({ offset }) => offset > 0n)) found.push(part);
    }
    return found;
  };
  await client.producer({ value: string() }).send(name, { value: 'order' });
  return { ...queues, sentAgain };
}

test('dead-letter: of three queues on one topic only the one that failed gets the job again', async () => {
  const { mail, sentAgain } = await sharedTopic('orders');
  await client.admin().alterGroupOffsets('archive', [{ topic: 'orders', partition: 0, offset: 0n }]);
  const worker = client.worker(mail, {}, () => Promise.reject(new Error('down')));
  await until(() => items('list', 'dlq.orders-mail')).toHaveLength(1);
  await worker.close();
  expect((await moldau('resend', 'dlq.orders-mail', '-y')).code).toBe(2);
  expect(await moldau('resend', 'dlq.orders-mail', '-y', '--to', 'orders')).toMatchObject({
    code: 0,
    err: expect.stringContaining('the letters of orders-mail in orders also go to: consumer group archive\n'),
  });
  await until(sentAgain).toEqual(['mail']);
});

test.each([
  { name: 'plain', header: undefined, isMoved: false, gets: [] },
  { name: 'addressed', header: 'addressed-mail', isMoved: false, gets: [] },
  { name: 'moved', header: 'old', isMoved: true, gets: ['mail', 'ship', 'stock'] },
])(
  'dead-letter: the $name letter of a consumer group reaches the queues that are named',
  async ({ name, header, isMoved, gets }) => {
    const { sentAgain } = await sharedTopic(name);
    const [letters, group] = [`dlq.${name}`, `${name}-billing`];
    await cluster.createTopic(letters, { partitions: 1 });
    await client.admin().alterGroupOffsets(group, [{ topic: name, partition: 0, offset: 1n }]);
    const headers = {
      '__dlq.errors.topic': isMoved ? 'mails' : name,
      '__dlq.errors.group': group,
      ...(header && { [JOB_GROUP]: header }),
    };
    await client.producer({ value: string() }).send(letters, { value: 'order', headers });
    expect(await items('resend', letters, '-y', ...(isMoved ? ['--to', name] : []))).toMatchObject([
      { otherReaders: { queues: gets.map((part) => `${name}-${part}`), isComplete: true } },
    ]);
    // A committed reader sees the record only after the marker of its transaction.
    await using consumer = client.consumer({ assignments: [{ topic: name, partition: 0, from: 1n }] });
    await consumer[Symbol.asyncIterator]().next();
    expect(await sentAgain()).toEqual(gets);
  },
);

test('dead-letter: a warning says when the queues cannot be listed', async () => {
  await cluster.createTopic('unlisted', { partitions: 1 });
  await client
    .producer({ value: string() })
    .send('unlisted', { value: 'job', headers: { '__dlq.errors.topic': 'mails' } });
  const argv = ['-b', `kafka://${cluster.kafka[0]}`, 'dead-letter', 'resend', 'unlisted', '--dry-run'];
  expect((await runCommand(argv, {}, createClient)).err).toContain('warning: the queues cannot all be listed');
});

test('dead-letter: a record that a step has dropped is listed and discarded, and sent only where --to says', async () => {
  await client.admin().createTopics([{ name: 'sales', partitions: 1 }]);
  const builder = streams();
  builder
    .stream(defineTopic('sales', { key: string(), value: string() }))
    .groupByKey()
    .count({ store: 'counts' });
  await using _app = await builder.run({ applicationId: 'till', client });
  for (const value of ['tea', 'cake']) await client.producer({ value: string() }).send('sales', { value });
  await until(() => items('list', 'till-dead-letters')).toMatchObject(
    ['sales/0@0', 'sales/0@1'].map((origin) => ({ origin, group: 'till', error: 'no-key in counts' })),
  );
  expect(await moldau('resend', 'till-dead-letters', '-y')).toMatchObject({
    code: 2,
    err: expect.stringContaining('would count them twice'),
  });
  expect(await moldau('resend', 'till-dead-letters', '-y', '--to', 'elsewhere', '--search', 'tea')).toMatchObject({
    code: 0,
  });
  expect(await moldau('discard', 'till-dead-letters', '-y')).toMatchObject({ code: 0 });
  expect(await items('list', 'till-dead-letters')).toEqual([]);
});

test.each(['last', 'history'])(
  'dead-letter: a topic with key.index=%s gets the letters that belong there',
  async (kind) => {
    const [name, letters] = [`keyed-${kind}`, `dlq.keyed-${kind}`];
    await cluster.createTopic(name, { partitions: 2, configs: { 'key.index': kind } });
    await cluster.createTopic(letters, { partitions: 1 });
    const codecs = { key: string(), value: string() };
    const write = (key: string | null, topic: string) =>
      client.producer(codecs).send(letters, { key, value: `of ${topic}`, headers: withDeadLetterFacts([], { topic }) });
    const stateOf = async (key: string) => (await client.keys(name, codecs).get(key))?.value;
    const resend = (...argv: string[]) => moldau('resend', letters, '-y', ...argv);
    await write('ann', 'elsewhere');
    expect(await resend('--to', name)).toMatchObject({ code: 0, err: expect.stringContaining('may double') });
    expect(await stateOf('ann')).toBe('of elsewhere');

    await write('bob', name);
    const refusal = await resend();
    expect(refusal).toMatchObject({ code: 2, err: expect.stringContaining(kind === 'last' ? 'newer value' : 'twice') });
    expect(refusal.err).not.toContain('--to-group');
    expect((await resend('--to', name)).code).toBe(kind === 'last' ? 0 : 2);
    expect(await stateOf('bob')).toBe(kind === 'last' ? `of ${name}` : undefined);
    expect((await moldau('discard', letters, '-y')).code).toBe(0);

    await write('eve', 'elsewhere');
    await write(null, 'elsewhere');
    expect(await resend('--to', name)).toMatchObject({ code: 2, err: expect.stringContaining('has none') });
    expect(await stateOf('eve')).toBeUndefined();
  },
);

test('dead-letter: a sender that could not see the key.index of its target names the missing right', async () => {
  await cluster.createTopic('unseen', { partitions: 1, configs: { 'key.index': 'last' } });
  await using sender = await openSender(client, 'odd', new AbortController().signal);
  const record = { key: new Uint8Array(1), value: new Uint8Array(1) };
  await expect(sender.step([['unseen', record]], [])).rejects.toThrow(/^topic unseen has key.index.*DescribeConfigs/);
});
