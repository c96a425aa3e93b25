import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { required } from '../../support/installed.ts';
import { installJars, javaIn } from '../install.ts';
import { readValues } from '../read-values.ts';
import { JavaService } from './java-service.ts';

/** The latest Flink for which its Kafka connector is built. */
const packages = [
  'org.apache.flink:flink-clients:2.2.1',
  'org.apache.flink:flink-connector-base:2.2.1',
  'org.apache.flink:flink-connector-kafka:5.0.0-2.2',
];
const installed = await installJars({ name: 'flink', packages }, import.meta.dirname);

const KEYS = [...'abcdefghij'];
const LOOPBACK = [
  ...['rest.address', 'rest.bind-address', 'jobmanager.rpc.address', 'jobmanager.bind-host'],
  ...['taskmanager.host', 'taskmanager.bind-host'],
].map((option) => `${option}=127.0.0.1`);

// The two namings find the transactions of a killed job in different ways: by trying ids, and by ListTransactions.
test.for(['INCREMENTING', 'POOLING'])(
  'Flink: a job with %s transactional ids recovers from its checkpoint after kill -9, and counts exactly once',
  async (naming) => {
    const folder = mkdtempSync(path.join(tmpdir(), 'moldau-flink-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const topics = ['in', 'out'].map((name) => ({ name, partitions: 3 }));
    await using cluster = await startCluster({ brokers: 3, topics });
    const client = cluster.client();
    const producer = client.producer({ value: string() });
    const expected: string[] = [];
    const sendRound = async (): Promise<void> => {
      const count = expected.length / KEYS.length + 1;
      await Promise.all(KEYS.map((value, index) => producer.send('in', { value, partition: index % 3 })));
      expected.push(...KEYS.map((key) => `${key} ${count}`));
    };
    const start = (stallsAfter: number, ...more: string[]): JavaService =>
      new JavaService(javaIn(required(installed), 'FlinkCounts'), [
        ...[
          cluster.kafka.join(),
          naming,
          String(stallsAfter),
          ...LOOPBACK,
          `io.tmp.dirs=${folder}`,
          'restart-strategy.type=none',
        ],
        ...['execution.checkpointing.interval=2s', `execution.checkpointing.dir=file://${folder}/checkpoints`, ...more],
      ]);
    const count = async (isolation?: 'read-uncommitted'): Promise<number> =>
      (await readValues(client, 'out', isolation)).length;

    const hasOpen = async (): Promise<boolean> => (await count('read-uncommitted')) > (await count());
    const recover = (): JavaService => start(0, `execution.state-recovery.path=file://${newestCheckpoint(folder)}`);

    // The first kill leaves the transactions of a complete checkpoint open. The next job must commit them.
    const first = start(3);
    await first.until('the job stalls after a complete checkpoint', async () => {
      await sendRound();
      return first.complaints.includes(`stalls after ${path.basename(newestCheckpoint(folder))}.`);
    });
    await first.kill();
    expect(await hasOpen()).toBe(true);

    // The second kill comes between checkpoints. The next job must abort the open transactions, and repeats the last commits.
    const second = recover();
    await sendRound();
    await second.until('all counts are committed', async () => (await count()) >= expected.length);
    await second.killWhen('a transaction is open', () => sendRound().then(hasOpen));

    const third = recover();
    await sendRound();
    await third.until('all counts are committed', async () => (await count()) >= expected.length);
    await third.until('the group has the offsets of the checkpoint', async () => {
      if ((await client.admin().listGroups()).length === 0) return false;
      const { partitions } = await client.admin().describeGroup('counts');
      return partitions.filter(({ committedOffset, endOffset }) => committedOffset === endOffset).length === 3;
    });
    expect((await readValues(client, 'out')).sort()).toEqual(expected.sort());
    // With a pool, the killed job may have used the id of its last commit again.
    if (naming === 'INCREMENTING') expect(third.complaints).not.toContain('Unable to commit transaction');
  },
);

function newestCheckpoint(folder: string): string {
  const numberOf = (file: string): number => Number(/chk-(\d+)/.exec(file)?.[1]);
  const complete = globSync(path.join(folder, 'checkpoints/*/chk-*/_metadata'));
  return path.dirname(complete.sort((a, b) => numberOf(a) - numberOf(b)).at(-1) ?? '');
}
