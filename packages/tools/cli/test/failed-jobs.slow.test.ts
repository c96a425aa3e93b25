import { randomBytes } from 'node:crypto';
import { createClient, defineQueue, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { jsonOf, runCommand } from './run-command.ts';

const cluster = await startCluster();
afterAll(() => cluster.close());
const client = cluster.client();
const value = string();
const DAY_MS = 86_400_000;
const WAIT = { timeout: 20_000, interval: 100 };

const moldau = (line: string) => runCommand(['-b', cluster.bootstrap.join(), ...line.split(' ')], {}, createClient);
const items = async (line: string) => jsonOf((await moldau(`${line} -o json`)).out).items;

/** Returns the summaries of the problems of failed jobs, some seconds later. */
async function failedIn(queue: string): Promise<string[]> {
  await cluster.clock.advance(3000);
  const problems = await client.admin().describeProblems();
  return problems.flatMap(({ kind, summary }) => (kind === 'jobs-failed' && summary.includes(queue) ? summary : []));
}

test('failed jobs: at their limit only that queue refuses, and a resend keeps the ids and opens it', async () => {
  const options = { value, retries: 0, maxFailed: 2, deadLetterTopic: 'dlq.shared' };
  const declared = defineQueue('charges', { ...options, partitions: 2 });
  const [queue, neighbour] = [client.queue(declared), client.queue(defineQueue('refunds', options))];
  await neighbour.send('first');
  await queue.send('by a sender');
  await client.producer().send(declared.topic, { value: 'plain' });
  const failed = new Set<string>();
  await using _worker = client.worker(declared, {}, ({ id }) => {
    if (failed.has(id)) return;
    failed.add(id);
    throw new Error('the bank is closed');
  });
  await expect.poll(() => failedIn('charges'), WAIT).toEqual(['queue charges keeps 2 failed jobs']);
  await expect(queue.send('third')).rejects.toMatchObject({
    code: 'QUEUE_FULL',
    message: expect.stringContaining('maxFailed is 2'),
  });
  await cluster.clock.advance(40_000);
  await neighbour.send('second');
  const fates = () => items(`queue job charges ${[...failed].join(' ')}`);
  expect(await fates()).toMatchObject(Array(2).fill({ state: 'failed', error: 'Error: the bank is closed' }));
  expect(await moldau('dead-letter resend dlq.shared --yes')).toMatchObject({ code: 0 });
  await expect.poll(fates, WAIT).toMatchObject([{ state: 'done' }, { state: 'done' }]);
  await expect.poll(() => failedIn('charges'), WAIT).toEqual([]);
  await queue.send('third', { delay: '900d' });
  expect(await moldau('queue job charges never')).toMatchObject({ code: 1 });
});

test('failed jobs: they stay whole beyond all retentions, until they are discarded', async () => {
  const declared = defineQueue('mails', { value, retries: 0, configs: { 'max.message.bytes': '5000000' } });
  const queue = client.queue(declared);
  const large = randomBytes(600_000).toString('hex');
  await queue.send(large + randomBytes(900_000).toString('base64'), { id: 'large' });
  await queue.send('small', { id: 'small' });
  const worker = client.worker(declared, {}, ({ id }) => Promise.reject(new Error(`not_${id}`)));
  await expect.poll(() => failedIn('mails'), WAIT).toEqual(['queue mails keeps 2 failed jobs']);
  await worker.close();
  expect(await moldau('dead-letter discard dlq.mails')).toMatchObject({ code: 2 });
  expect((await moldau('dead-letter discard dlq.mails --search not_small --yes')).err).toContain(
    'the record at offset 0',
  );
  for (const ms of [8 * DAY_MS, 3_600_000]) await cluster.clock.advance(ms);
  const letters = await items('dead-letter list dlq.mails');
  expect(letters).toHaveLength(1);
  expect(JSON.stringify(letters).includes(large)).toBe(true);
  expect((await moldau('dead-letter discard dlq.mails --yes')).err).toContain('discarded 1 letter');
  expect(await items('dead-letter list dlq.mails --all')).toEqual([]);
  await expect.poll(() => failedIn('mails'), WAIT).toEqual([]);
  expect(await queue.counts()).toMatchObject({ waiting: 0 });
});

test('failed jobs: a letter that its topic cannot take waits, and is whole when it can', async () => {
  const declared = defineQueue('scans', { value, retries: 0 });
  await client.ensureQueue(declared);
  // zstd finds the repetitions, which lie too far apart for the gzip of a letter.
  const scan = randomBytes(60_000).toString('base64').repeat(25);
  await client.producer({ compression: 'zstd' }).send(declared.topic, { value: scan });
  await using _worker = client.worker(declared, {}, () => Promise.reject(new Error('blurred')));
  const kinds = async () => {
    await cluster.clock.advance(6000);
    return (await client.admin().describeProblems()).map(({ kind }) => kind);
  };
  await expect.poll(kinds, WAIT).toContain('dead-letters-waiting');
  expect(await client.queue(declared).job('@0:0')).toMatchObject({ state: 'failed', error: 'Error: blurred' });
  await client
    .admin()
    .alterConfigs([{ type: 'topic', name: 'dlq.scans', setting: 'max.message.bytes', value: '4000000' }]);
  await expect.poll(() => failedIn('scans'), WAIT).toHaveLength(1);
  expect(JSON.stringify(await items('dead-letter list dlq.scans')).includes(scan)).toBe(true);
});

test('failed jobs: they still count after the queue has got another dead-letter topic', async () => {
  const declared = defineQueue('moved', { value, retries: 0 });
  const queue = client.queue(declared);
  await queue.send('first', { id: 'a' });
  const worker = client.worker(declared, {}, () => Promise.reject(new Error('closed')));
  await expect.poll(() => failedIn('moved'), WAIT).toHaveLength(1);
  await worker.close();
  await client.ensureQueue(defineQueue('moved', { value, retries: 0, deadLetterTopic: 'dlq.elsewhere' }));
  for (let recount = 0; recount < 3; recount++) expect(await failedIn('moved')).toHaveLength(1);
  expect(JSON.stringify(await client.admin().describeProblems())).toContain('dead-letter list dlq.moved,');
  expect(await queue.job('a')).toMatchObject({ state: 'failed', error: 'Error: closed' });
  expect(await moldau('dead-letter resend dlq.moved --yes')).toMatchObject({ code: 0 });
  await expect.poll(() => failedIn('moved'), WAIT).toEqual([]);
  expect(await items('dead-letter list dlq.moved --all')).toEqual([]);
});

test('job ids: those of a deleted queue are free in its successor', async () => {
  const declared = defineQueue('twice', { value });
  await client.queue(declared).send('given up', { id: 'a' });
  expect(await moldau('queue delete twice --yes')).toMatchObject({ code: 0 });
  await client.ensureQueue(declared);
  expect(await cluster.client().queue(declared).send('wanted', { id: 'a' })).toMatchObject({ duplicate: false });
});
