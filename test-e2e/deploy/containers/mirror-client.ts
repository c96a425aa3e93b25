/**
 * An application and its operator during the loss of a mirrored cluster: `node mirror-client.ts SOURCE STANDBY`. Each
 * line of input starts the next of three steps, and is answered when that is done.
 */
import process from 'node:process';
import { createInterface } from 'node:readline';
import { AckGaps, readBack, type Settled, SteadyLoad } from '@moldau/chaos';
import { createClient, string } from '@moldau/client';
import { checkHistory, type ReadRecord } from '@moldau/history';
import { pinoLogger } from '@moldau/host';
import { moldau } from '../../support/command.ts';
import { until } from '../../support/until.ts';

export interface Recovery {
  readonly acknowledged: number;
  /** The recovery point: acknowledged records that the standby lacks, and the time in which they were acknowledged. */
  readonly lost: number;
  readonly lostMs: number;
  /** The recovery time: from the last acknowledgement of the source to the first ones of the standby. */
  readonly gapMs: number;
  /** Anything but the loss of the newest records of a partition. */
  readonly violations: readonly string[];
}

const [TOPIC, PARTITIONS, RECORDS_PER_SECOND] = ['orders', [0, 1, 2], 200] as const;
const KEY_AFTER = 'after-the-failover';

const [sourceAddresses = '', standbyAddress = ''] = process.argv.slice(2);
const logger = pinoLogger({ level: 'silent' });
const source = createClient({ bootstrap: sourceAddresses.split(','), logger });
await using standby = createClient({ bootstrap: [standbyAddress], logger });
const sent: (Settled & { readonly atMs: number })[] = [];
const stopLoad = new AbortController();

const steps = [createMirror, produceUntilCopied, failOver];
for await (const _ of createInterface({ input: process.stdin })) {
  process.stdout.write(`${JSON.stringify((await steps.shift()?.()) ?? 'done')}\n`);
}

async function createMirror(): Promise<void> {
  await source.admin().createTopics([{ name: TOPIC, partitions: PARTITIONS.length, replicationFactor: 3 }]);
  // The standby answers before its broker is unfenced, and rejects new topics until then.
  await until('the standby has an active broker', async () => {
    const { brokers } = await standby.admin().describeCluster();
    return brokers.some(({ fenced }) => !fenced);
  });
  await onStandby(['mirror', 'create', 'standby', '--topics', TOPIC, '--source', sourceAddresses]);
}

/** The load goes on afterwards. */
async function produceUntilCopied(): Promise<void> {
  void new SteadyLoad(source.producer({ key: string(), value: string() }), {
    topic: TOPIC,
    recordsPerSecond: RECORDS_PER_SECOND,
    keys: 16,
    gaps: new AckGaps(PARTITIONS.length, performance.now()),
    onSettled: (record) => void sent.push({ ...record, atMs: performance.now() }),
    signal: stopLoad.signal,
  });
  await until('the copier has caught up', async () => {
    const wanted = Math.max(sent.length, RECORDS_PER_SECOND);
    const ends = await standby
      .admin()
      .listOffsets(PARTITIONS.map((partition) => ({ topic: TOPIC, partition, at: 'latest' })));
    return ends.reduce((sum, { offset }) => sum + Number(offset), 0) >= wanted - RECORDS_PER_SECOND / 2;
  });
}

async function failOver(): Promise<Recovery> {
  stopLoad.abort();
  await onStandby(['mirror', 'failover', 'standby', '--force', '--yes']);
  const producer = standby.producer({ key: string(), value: string() });
  await Promise.all(PARTITIONS.map((partition) => producer.send(TOPIC, { key: KEY_AFTER, value: '', partition })));
  const writableAtMs = performance.now();
  await source.close({ drain: false });
  const read: ReadRecord[] = [];
  await readBack(standby, TOPIC, (record) => record.key === KEY_AFTER || read.push(record));
  return judge(read, writableAtMs);
}

function judge(read: readonly ReadRecord[], writableAtMs: number): Recovery {
  const ends = new Map(read.map(({ partition, offset }) => [partition, offset + 1n]));
  const acknowledged = sent.filter(({ error }) => error === undefined);
  const isBehindCopy = ({ outcome }: Settled): boolean =>
    outcome.kind === 'acknowledged' && outcome.offset >= (ends.get(outcome.partition) ?? 0n);
  const lost = acknowledged.filter(isBehindCopy);
  // All other records must be in the copy as they were in the source. Those without a response may be there too.
  const others = sent
    .filter((record) => !isBehindCopy(record))
    .map((record) => (record.error === undefined ? record : { ...record, outcome: { kind: 'unknown' } as const }));
  const lastMs = acknowledged.at(-1)?.atMs ?? 0;
  return {
    acknowledged: acknowledged.length,
    lost: lost.length,
    lostMs: lastMs - (lost[0]?.atMs ?? lastMs),
    gapMs: writableAtMs - lastMs,
    violations: checkHistory(others, read).violations.map(({ message }) => message),
  };
}

async function onStandby(argv: readonly string[]): Promise<void> {
  const { code, err } = await moldau(['-b', standbyAddress, ...argv]);
  if (code !== 0) throw new Error(`moldau ${argv.join(' ')} ended with ${code}: ${err}`);
}
