import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { type Client, string } from '@moldau/client';
import { FigureTable } from '../figure-table.ts';
import { printTable } from '../table.ts';
import { ACCOUNTS, type Bank, OPENING_SUM } from './bank.ts';
import { DrillCluster, type DrillOptions } from './drill-cluster.ts';

export interface BackupOptions {
  readonly megabytes: number;
  readonly intervalMs: number;
  readonly runs: number;
  readonly data: string;
}

interface Loss {
  readonly bank: Bank;
  readonly storeId: string;
  readonly destroyedMs: number;
}

interface Run {
  readonly isRight: boolean;
  readonly figures: Readonly<Record<string, number>>;
}

const HISTORY = 'history';
const PARTITIONS = [0, 1, 2, 3, 4, 5];
const RECORD_BYTES = 50_000;
/** The producer waits for the uploads after this much, so that the disks need no room for the whole history. */
const STEP_MEGABYTES = 500;
const UPLOAD_MS_MAX = 600_000;
const KILLS = 3;

/** Prints the figures. Returns whether every restore was right. */
export async function measureRestore(drill: DrillOptions, options: BackupOptions): Promise<boolean> {
  const loss = await loseCluster(drill, options);
  const runs: Run[] = [];
  for (let run = 0; run < options.runs; run++) runs.push(await restore(drill, loss));
  const table = new FigureTable();
  for (const { figures } of runs) table.add('median (range)', figures);
  await printTable(table.table());
  const isRight = runs.every((run) => run.isRight);
  process.stdout.write(
    `${isRight ? 'right' : 'WRONG'}: the sum, whole transfers, and all that came before the point\n`,
  );
  return isRight;
}

async function loseCluster(drill: DrillOptions, { megabytes, intervalMs }: BackupOptions): Promise<Loss> {
  await using cluster = await DrillCluster.start(drill);
  await cluster.enableBackups(intervalMs);
  await writeHistory(cluster.client, megabytes);
  const bank = await cluster.openBank();
  await cluster.killBrokers(bank, KILLS);
  const { storeId, point } = await cluster.nextPoint();
  // The worst moment: the next point is due, and not saved yet.
  await delay(Math.max(0, point.timeMs + intervalMs - Date.now()));
  const destroyedMs = Date.now();
  await cluster.destroy();
  await bank.finish();
  return { bank, storeId, destroyedMs };
}

async function writeHistory(client: Client, megabytes: number): Promise<void> {
  const configs = { 'local.retention.ms': '1000', 'segment.bytes': String(64 * 1024 * 1024) };
  await client.admin().createTopics([{ name: HISTORY, partitions: PARTITIONS.length, configs }]);
  await using producer = client.producer();
  const value = randomBytes(RECORD_BYTES);
  for (let left = megabytes; left > 0; left -= STEP_MEGABYTES) {
    for (let index = 0; index < (Math.min(left, STEP_MEGABYTES) * 1e6) / RECORD_BYTES; index++)
      while (!producer.enqueue(HISTORY, { value, partition: index % PARTITIONS.length })) await producer.ready();
    await producer.flush();
    await client.admin().createBackup({ timeoutMs: UPLOAD_MS_MAX });
  }
}

async function restore(drill: DrillOptions, { bank, storeId, destroyedMs }: Loss): Promise<Run> {
  const launchedMs = performance.now();
  await using cluster = await DrillCluster.start(drill);
  const askedMs = performance.now();
  const { point } = await cluster.restore(storeId);
  const restoredMs = performance.now();
  await Promise.all([commitEverywhere(cluster.client), ...PARTITIONS.map((each) => readOldest(cluster.client, each))]);
  const servedMs = performance.now();
  const { sum, transfers, half, lostFromMs } = await bank.audit(cluster.client);
  return {
    isRight: sum === OPENING_SUM && half === 0 && lostFromMs >= point.timeMs,
    figures: {
      'restore point, MB': point.bytes / 1e6,
      [`error in the sum of all ${ACCOUNTS}`]: sum - OPENING_SUM,
      'whole transfers': transfers,
      'half transfers': half,
      'time before the disaster whose records are lost, s': Math.max(0, destroyedMs - lostFromMs) / 1000,
      'start of the empty cluster, s': (askedMs - launchedMs) / 1000,
      'from the request until the restore is done, s': (restoredMs - askedMs) / 1000,
      'from the request until it serves, s': (servedMs - askedMs) / 1000,
    },
  };
}

async function commitEverywhere(client: Client): Promise<void> {
  await using producer = client.producer({ transactionalId: 'first', value: string() });
  await producer.transaction((transaction) =>
    Promise.all(PARTITIONS.map((partition) => transaction.send(HISTORY, { value: 'back', partition }))),
  );
}

async function readOldest(client: Client, partition: number): Promise<void> {
  await using consumer = client.consumer({ assignments: [{ topic: HISTORY, partition, from: 0n }] });
  for await (const _ of consumer) return;
}
