import { randomBytes } from 'node:crypto';
import { createClient, type DeclaredQueue, defineQueue, defineTopic, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { jsonOf, runCommand } from './run-command.ts';

const cluster = await startCluster({
  settings: { 'authorizer.class.name': 'StandardAuthorizer', 'allow.everyone.if.no.acl.found': true },
});
afterAll(() => cluster.close());
const client = cluster.client();
const value = string();
const WAIT = { timeout: 15_000, interval: 200 };

const moldau = (line: string) => runCommand(['-b', cluster.bootstrap.join(), ...line.split(' ')], {}, createClient);
const letters = async (line: string) => jsonOf((await moldau(`dead-letter list ${line} -o json`)).out).items;

/** Returns the number in the queue's problem of failed jobs, some seconds later. */
async function failedIn(queue: string): Promise<number> {
  await cluster.clock.advance(3000);
  const problems = await client.admin().describeProblems();
  const found = problems.find(({ kind, summary }) => kind === 'jobs-failed' && summary.includes(queue));
  return Number(found?.summary.match(/\d+/)?.[0] ?? 0);
}

async function failAll(declared: DeclaredQueue, count: number): Promise<void> {
  await using _worker = client.worker(declared, {}, ({ id }) => Promise.reject(new Error(`not_${id}`)));
  await expect.poll(() => failedIn(declared.name), WAIT).toBe(count);
}

test('settled jobs: they do not count behind a letter that stays, also one of another queue', async () => {
  const options = { value, retries: 0, maxFailed: 3, deadLetterTopic: 'dlq.shared' };
  const [refunds, charges] = [defineQueue('refunds', options), defineQueue('charges', options)];
  await client.queue(refunds).send('kept');
  await failAll(refunds, 1);
  for (const id of ['a', 'b', 'c']) await client.queue(charges).send('job', { id });
  await failAll(charges, 3);
  for (const [line, counts] of [
    ['discard dlq.shared --search not_b', [1, 2]],
    ['resend dlq.shared --search not_b --all', [1, 2]],
    ['resend dlq.shared --search not_c', [1, 1]],
    ['discard dlq.shared -g refunds', [0, 1]],
    ['resend dlq.shared -g charges', [0, 0]],
  ] as const) {
    expect(await moldau(`dead-letter ${line} --yes`)).toMatchObject({ code: 0 });
    await expect.poll(async () => [await failedIn('refunds'), await failedIn('charges')], WAIT).toEqual(counts);
    await client.queue(charges).send('accepted', { delay: '900d' });
  }
  expect(await letters('dlq.shared --all')).toEqual([]);
  await failAll(charges, 3);
});

test('settled jobs: those of a deleted queue are not resent, least of all to its neighbours', async () => {
  const topic = defineTopic('orders', { value, partitions: 1 });
  const [receipts, shipping] = [defineQueue('receipts', { topic, retries: 0 }), defineQueue('shipping', { topic })];
  for (const each of [receipts, shipping]) await client.ensureQueue(each);
  await client.producer().send(topic, { value: 'tea' });
  await failAll(receipts, 1);
  expect(await moldau('queue delete receipts --yes')).toMatchObject({ code: 0 });
  expect(await moldau('dead-letter resend dlq.receipts --yes')).toMatchObject({
    code: 2,
    err: expect.stringContaining('queue receipts was deleted'),
  });
  await client.ensureQueue(receipts);
  expect(await moldau('dead-letter resend dlq.receipts --yes')).toMatchObject({ code: 0 });
  await expect.poll(() => cluster.client().queue(receipts).counts(), WAIT).toMatchObject({ waiting: 1 });
  expect((await client.queue(shipping).jobs()).jobs).toHaveLength(1);
});

test.each(['delete', 'describe-configs'] as const)(
  'settled jobs: without the right %s, a resent one does not count',
  async (operation) => {
    const declared = defineQueue(`no-${operation}`, { value, retries: 0 });
    const topic = `dlq.${declared.name}`;
    await client.queue(declared).send('job');
    await failAll(declared, 1);
    const on = {
      principal: 'User:*',
      resourceType: 'topic',
      resourceName: operation === 'delete' ? topic : declared.name,
    } as const;
    await client.admin().createAcls([
      { ...on, operation: 'all' },
      { ...on, operation, permission: 'deny' },
    ]);
    if (operation === 'delete') expect((await moldau(`dead-letter discard ${topic} --yes`)).code).not.toBe(0);
    expect(await letters(topic)).toHaveLength(1);
    const { err } = await moldau(`dead-letter resend ${topic} --yes`);
    expect(err).toContain(operation === 'delete' ? 'with the right Delete on ' : 'sent 1 letter back');
    expect(await letters(`${topic} --all`)).toHaveLength(operation === 'delete' ? 1 : 0);
    await expect.poll(() => failedIn(declared.name), WAIT).toBe(0);
  },
);

test('settled jobs: one that is resent over the Kafka protocol does not count', async () => {
  const declared = defineQueue('invoices', { value, retries: 0 });
  await client.queue(declared).send('job');
  await failAll(declared, 1);
  await runCommand(
    ['-b', `kafka://${cluster.kafka[0]}`, 'dead-letter', 'resend', 'dlq.invoices', '-y'],
    {},
    createClient,
  );
  await expect.poll(() => failedIn('invoices'), WAIT).toBe(0);
});

test('settled jobs: cancelling a resent job frees its id', async () => {
  const declared = defineQueue('bookings', { value, retries: 0 });
  const queue = client.queue(declared);
  for (const id of ['a', 'b']) await queue.send('wrong', { id });
  await failAll(declared, 2);
  await moldau('dead-letter resend dlq.bookings --yes');
  await expect.poll(() => queue.cancel('a'), WAIT).toMatchObject({ outcome: 'changed' });
  expect(await queue.send('right', { id: 'a' })).toMatchObject({ duplicate: false });
  for (const id of ['a', 'b']) expect(await queue.send('again', { id })).toMatchObject({ duplicate: true });
});

test.each([
  { action: 'discard', waiting: ['mended a', 'old b'] },
  { action: 'send', waiting: ['mended a', 'old a', 'old b'] },
])('settled jobs: one whose id was sent again stops a resend, until it may $action it', async ({ action, waiting }) => {
  const declared = defineQueue(`reused-${action}`, { value, retries: 0 });
  const [queue, resend] = [client.queue(declared), `dead-letter resend dlq.${declared.name} --yes`];
  const jobs = async () => (await queue.jobs()).jobs.map((job) => job.value).toSorted();
  for (const id of ['a', 'b']) await queue.send(`old ${id}`, { id });
  await failAll(declared, 2);
  expect(await queue.send('mended a', { id: 'a' })).toMatchObject({ duplicate: false });
  expect(await moldau(resend)).toMatchObject({ code: 2, err: expect.stringMatching(/1 job would run twice.*: a\n/) });
  expect(await jobs()).toEqual(['mended a']);
  expect(await moldau(`${resend} --reused-ids ${action}`)).toMatchObject({ code: 0 });
  await expect.poll(jobs, WAIT).toEqual(waiting);
  expect(await letters(`dlq.${declared.name} --all`)).toEqual([]);
});

test('settled jobs: an id is not reused by the resend of another queue, and is unknown without Read', async () => {
  const topic = defineTopic('parcels', { value, partitions: 1 });
  const queues = ['label', 'weigh', 'load'].map((name) => defineQueue(name, { topic, retries: 0 }));
  for (const each of queues) await client.ensureQueue(each);
  await client.producer().send(topic, { value: 'tea', headers: { '__job.id': 'a' } });
  for (const each of queues) await failAll(each, 1);
  for (const name of ['label', 'weigh'])
    expect(await moldau(`dead-letter resend dlq.${name} --yes`)).toMatchObject({ code: 0 });
  const on = { principal: 'User:*', resourceType: 'topic', resourceName: 'parcels' } as const;
  await client.admin().createAcls([
    { ...on, operation: 'all' },
    { ...on, operation: 'read', permission: 'deny' },
  ]);
  expect((await moldau('dead-letter resend dlq.load --yes')).err).toContain('you lack Read on parcels');
  expect(await moldau('dead-letter resend dlq.load --yes --reused-ids send')).toMatchObject({ code: 0 });
});

test('settled jobs: one that fits its topic only when it is compressed can be resent', async () => {
  const declared = defineQueue('reports', { value, retries: 0 });
  await client.ensureQueue(declared);
  await client.producer({ compression: 'gzip' }).send(declared.topic, { value: 'a row;'.repeat(400_000) });
  await failAll(declared, 1);
  expect(await moldau('dead-letter resend dlq.reports --yes')).toMatchObject({ code: 0, err: 'sent 1 letter back\n' });
});

test('failed jobs: a letter that its topic cannot take holds up no other, and stays a problem', async () => {
  const declared = defineQueue('scans', { value, retries: 0 });
  await client.ensureQueue(declared);
  // zstd finds the repetitions, which lie too far apart for the gzip of a letter.
  const scan = randomBytes(60_000).toString('base64').repeat(25);
  await client.producer({ compression: 'zstd' }).send(declared.topic, { value: scan });
  await client.queue(declared).send('small');
  await failAll(declared, 1);
  const kinds = async () => {
    await cluster.clock.advance(6000);
    return (await client.admin().describeProblems()).map(({ kind }) => kind);
  };
  await expect.poll(kinds, WAIT).toContain('dead-letters-waiting');
});
