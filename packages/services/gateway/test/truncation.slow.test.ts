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
  const lose = async (): Promise<void> => {
    await cluster.stop(1);
    await cluster.start(2);
    await expect.poll(() => admin.electLeaders([LOG], { unclean: true }).then(() => true), PATIENT).toBe(true);
    await cluster.start(1);
  };
  return { cluster, client, write, lose };
}

test('event stream: a client that continues after an unclean election is told, and skips no record', async () => {
  const { cluster, write, lose } = await fragile();
  const logger = pinoLogger({ level: 'error' });
  const client = { bootstrap: cluster.bootstrap, logger };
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
    return { id: all(/^id: (.*)$/gm).at(-1), values, failure: all(/^event: failure\n.*?"code":"(\w+)"/gm)[0] };
  };
  expect(await listen('0', /id: 2:\d+\n/)).toEqual({ id: '2:0', values: 'bc' });
  expect(await listen('', /id: 2:\d+\n/)).toEqual({ id: '2:0', values: '' });
  await lose();
  const told = { id: '0', values: '', failure: 'LOG_TRUNCATED' };
  expect(await listen('2:0', /id: 3:\d+\n/)).toEqual(told);
  await write('xyz');
  expect(await listen('2:0', /id: 3:\d+\n/)).toEqual(told);
  for (const id of [told.id, '0:0'])
    expect(await listen(id, /id: 3:\d+\n/)).toEqual({ id: expect.stringMatching(/^3:[1-9]/), values: 'xyz' });
  for (const id of ['2:', '2:-1', '-1:0', '2:2147483648', '2:0:0']) expect((await open(id)).status, id).toBe(400);
});

test.for(['x', 'xy', 'xyz'])(
  'dead-letter: letters that got the offsets of lost ones do not count as sent back: %s',
  async (added) => {
    const { client, write, lose } = await fragile();
    const call = { timeoutMs: PATIENT.timeout, signal: new AbortController().signal };
    const unsent = async (end: bigint) => {
      const places = [{ ...LOG, first: 0n, start: 0n, end }];
      const resent = await readRanges(client, 'log', places, call);
      return new Letters(client, { places, resent, filter: {}, signal: call.signal });
    };
    const sendBack = async (end: bigint): Promise<number> => {
      await using sender = await openSender(client, 'log', call.signal);
      const steps = resend(await unsent(end), sender, { partitionCounts: new Map([['jobs', 1]]), declared: new Map() });
      let sent = 0;
      for await (const count of steps) sent += count;
      return sent;
    };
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
