import type { Client } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { withDeadLetterFacts } from '@moldau/records';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { Letters, openSender, readRanges, resend, resentGroupOf, startGateway } from '../src/index.ts';

const PATIENT = { timeout: 30_000 };
const LOG = { topic: 'log', partition: 0 };

/** Starts a cluster whose topic has the records a, b and c. `lose` elects the replica that has only a. */
async function fragile() {
  const settings = { 'transaction.state.log.num.partitions': 1, 'offsets.topic.num.partitions': 1 };
  const cluster = await startCluster({ brokers: 3, settings, topics: [{ name: 'jobs', partitions: 1 }] });
  onTestFinished(() => cluster.close());
  const client = cluster.client();
  const admin = client.admin();
  const assignments = [{ partition: 0, brokerIds: [1, 2] }];
  await admin.createTopics([{ name: 'log', assignments, configs: { 'min.insync.replicas': '1' } }]);
  const headers = withDeadLetterFacts([], { topic: 'jobs' });
  const write = async (values: string): Promise<void> => {
    await using producer = client.producer();
    await Promise.all([...values].map((value) => producer.send('log', { value: Buffer.from(value), headers })));
  };
  await write('a');
  await admin.alterGroupOffsets('any', [{ ...LOG, offset: 0n }]);
  await cluster.stop(2);
  await write('bc');
  /** Stops the leader, and elects the other replica. */
  const elect = async (id: 1 | 2): Promise<void> => {
    await cluster.stop(3 - id);
    await cluster.start(id);
    await expect.poll(() => admin.electLeaders([LOG], { unclean: true }).then(() => true), PATIENT).toBe(true);
  };
  const lose = async (): Promise<void> => {
    await elect(2);
    await cluster.start(1);
  };
  return { cluster, client, write, elect, lose };
}

async function streamsOf(bootstrap: readonly string[]) {
  const logger = pinoLogger({ level: 'error' });
  const client = { bootstrap, logger };
  const gateway = await startGateway({ client, listen: '127.0.0.1:0', logger });
  onTestFinished(() => gateway.close());
  const url = `${gateway.url}/topics/log/partitions/0/records?offset=latest`;
  const open = (id: string) => fetch(url, { headers: { accept: 'text/event-stream', 'last-event-id': id } });
  /** Reads until the text matches or the stream ends, and returns what a browser would have then. */
  const listen = async (id: string, last: RegExp) => {
    let text = '';
    for await (const part of (await open(id)).body ?? []) {
      text += Buffer.from(part).toString();
      if (last.test(text)) break;
    }
    const all = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);
    expect(all(/^id: (.*)\ndata: /gm)).toEqual(all(/"offset":(\d+)/g));
    const values = all(/"data":"(\w)"/g).join('');
    const hasDoubt = text.includes('before that offset too') || undefined;
    return {
      hasDoubt,
      id: all(/^id: (.*)$/gm).at(-1),
      values,
      failure: all(/^event: failure\n.*?"code":"(\w+)"/gm)[0],
    };
  };
  return { open, listen };
}

/** Returns a function that sends the unsent letters below an offset back, and counts them. */
function resender(client: Client) {
  const call = { timeoutMs: PATIENT.timeout, signal: new AbortController().signal };
  const unsent = async (end: bigint) => {
    const places = [{ ...LOG, first: 0n, start: 0n, end }];
    const resent = await readRanges(client, 'log', places, call);
    return new Letters(client, { places, resent, filter: {}, signal: call.signal });
  };
  return async (end: bigint): Promise<number> => {
    await using sender = await openSender(client, 'log', call.signal);
    const steps = resend(await unsent(end), sender, {
      partitionCounts: new Map([['jobs', 1]]),
      destinationOf: () => ({ topic: 'jobs', addressee: null }),
    });
    let sent = 0;
    for await (const count of steps) sent += count;
    return sent;
  };
}

test('event stream: a client that continues after an unclean election is told, and skips no record', async () => {
  const { cluster, write, lose } = await fragile();
  const { open, listen } = await streamsOf(cluster.bootstrap);
  expect(await listen('0', /id: 2:\d+\n/)).toEqual({ id: '2:0', values: 'bc' });
  expect(await listen('', /id: 2:\d+\n/)).toEqual({ id: '2:0', values: '' });
  await lose();
  const told = { id: '0', values: '', failure: 'LOG_TRUNCATED' };
  expect(await listen('2:0', /id: 3:\d+\n/)).toEqual(told);
  await write('xyz');
  expect(await listen('2:0', /id: 3:\d+\n/)).toEqual(told);
  for (const id of [told.id, '0:0'])
    expect(await listen(id, /id: 3:.+\n/)).toEqual({ id: expect.stringMatching(/^3:[1-9]/), values: 'xyz' });
  for (const id of ['2:', '2:-1', '-1:0', '2:2147483648', '2:0:0', '2:1,', '5,4,3,2,1,0'])
    expect((await open(id)).status, id).toBe(400);
});

test.for(['x', 'xy', 'xyz'])(
  'dead-letter: letters that got the offsets of lost ones do not count as sent back: %s',
  async (added) => {
    const { client, write, lose } = await fragile();
    const sendBack = resender(client);
    // Earlier versions stored no epoch.
    const metadata = '[{"start":0,"end":1,"of":{}}]';
    await client.admin().alterGroupOffsets(resentGroupOf('log'), [{ ...LOG, offset: 1n, metadata }]);
    expect([await sendBack(3n), await sendBack(3n)]).toEqual([2, 0]);
    await lose();
    await write(added);
    const end = BigInt(1 + added.length);
    expect([await sendBack(end), await sendBack(end)]).toEqual([added.length, 0]);
  },
);

test('two unclean elections: consumers, streams and resent ranges skip no record that the first leader brings back', async () => {
  const { cluster, client, write, elect } = await fragile();
  const { listen } = await streamsOf(cluster.bootstrap);
  const sendBack = resender(client);
  await elect(2);
  await write('xyz');
  const { id = '', values } = await listen('-1', /id: 3:.+\n/);
  expect([values, await sendBack(4n)]).toEqual(['axyz', 4]);
  await using consumer = client.consumer({ assignments: [{ ...LOG, from: 'earliest' }] });
  const records = consumer[Symbol.asyncIterator]();
  for (const _ of values) await records.next();

  await elect(1);
  await expect.soft(records.next()).rejects.toMatchObject({ divergentOffset: 1n, isUpperBound: false });
  expect.soft(await listen(id, /data: .*\n/)).toEqual({ id: '0', values: '', failure: 'LOG_TRUNCATED' });
  expect.soft(await listen(id.replace(/,.*/, ''), /data: .*\n/)).toMatchObject({ id: '2', hasDoubt: true });
  expect.soft([await sendBack(3n), await sendBack(3n)]).toEqual([2, 0]);
});
