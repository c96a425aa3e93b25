import { existsSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as delay } from 'node:timers/promises';
import { styleText } from 'node:util';
import { type Client, MoldauError } from '@moldau/client';
import type { DevContext } from '@moldau/local-cluster';
import type { Attention } from './attention.ts';
import type { CommittedRecords } from './committed-records.ts';
import { type PartitionView, renderPlain, renderView, type ViewState } from './live-view.ts';
import { Screen } from './screen.ts';
import { PRICES } from './topics.ts';

const REDRAW_MS = 1_000;
/** Also the time over which the rate is measured, because the prices come in batches. */
const PLAIN_LINE_MS = 5_000;
/** While nobody looks, the view asks the cluster only once in so many turns. */
const UNWATCHED_TURNS = 10;
const NOTICES_SHOWN = 6;
/** Time limit of the view's calls. It is short, because the view shows old figures while it waits. */
const DESCRIBE_TIMEOUT_MS = 1_000;

interface ViewSnapshot {
  readonly client: Client;
  readonly seen: CommittedRecords;
  /** File with the orders. */
  readonly file: string;
  readonly attention: Attention;
}

/** Shows the cluster and the example until the signal aborts. */
export async function runView(context: DevContext, { client, seen, file, attention }: ViewSnapshot): Promise<void> {
  const { notices, stdout, signal } = context;
  const recent: string[] = [];
  const screen = stdout.isTTY ? new Screen(stdout) : undefined;
  if (screen) {
    notices.showIn((line) => {
      recent.push(line);
      recent.splice(0, recent.length - NOTICES_SHOWN);
    });
  }
  const intervalMs = screen ? REDRAW_MS : PLAIN_LINE_MS;
  let partitions: PartitionView[] = [];
  let rows = 0;
  let unwatchedCount = 0;
  let before = { acknowledged: 0, atMs: performance.now() };
  const samples: (typeof before)[] = [];
  while (await delay(intervalMs, true, { signal }).catch(() => false)) {
    if (attention.isWatched || ++unwatchedCount % UNWATCHED_TURNS === 0) {
      partitions = await describe(client, partitions);
      rows = rowsIn(file) ?? rows;
    }
    const acknowledged = seen.priceCount;
    const nowMs = performance.now();
    const view: ViewState = {
      dataOption: context.dataOption,
      nodes: context.nodes(),
      services: context.services,
      acknowledgedPerSecond: Math.round((acknowledged - before.acknowledged) / ((nowMs - before.atMs) / 1000)),
      acknowledged,
      averages: seen.averages,
      partitions,
      orders: seen.orders,
      orderCount: seen.orderCount,
      database: { file, rows },
      notices: recent,
    };
    samples.push({ acknowledged, atMs: nowMs });
    if (samples.length >= PLAIN_LINE_MS / intervalMs) before = samples.shift() ?? before;
    if (screen) screen.draw(renderView(view, styleText));
    else if (attention.isWatched) stdout.write(`${renderPlain(view)}\n`);
  }
  screen?.close();
  notices.showIn(undefined);
}

/**
 * Returns the current leaders, in-sync sets and high watermarks. Keeps the old values of those that cannot be read in
 * time.
 */
async function describe(client: Client, before: PartitionView[]): Promise<PartitionView[]> {
  let shown = before;
  try {
    const known = new Map(before.map(({ partition, highWatermark }) => [partition, highWatermark]));
    const [topic] = await client.admin().describeTopics([PRICES.name], { timeoutMs: DESCRIBE_TIMEOUT_MS });
    const facts = (topic?.partitions ?? []).map(({ partition, leaderId, replicas, isr }) => ({
      partition,
      leader: leaderId,
      replicas,
      isr,
    }));
    shown = facts.map((one) => ({ ...one, highWatermark: known.get(one.partition) }));
    const specs = facts.map(({ partition }) => ({ topic: PRICES.name, partition, at: 'latest' as const }));
    const ends = await client.admin().listOffsets(specs, { timeoutMs: DESCRIBE_TIMEOUT_MS });
    return facts.map((one, index) => ({ ...one, highWatermark: ends[index]?.offset }));
  } catch (error) {
    if (error instanceof MoldauError) return shown;
    throw error;
  }
}

/** Returns undefined while the sink has not created its table, or holds the lock. */
function rowsIn(file: string): number | undefined {
  if (!existsSync(file)) return undefined;
  let database: DatabaseSync | undefined;
  try {
    database = new DatabaseSync(file, { readOnly: true });
    // Rows are only appended, so this is their number, without a scan.
    return Number(database.prepare('SELECT max(rowid) AS last FROM orders').get()?.['last']);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ERR_SQLITE_ERROR') return undefined;
    throw error;
  } finally {
    database?.close();
  }
}
