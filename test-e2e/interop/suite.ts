import { env, stdout } from 'node:process';
import { afterAll, beforeAll, describe, test } from 'vitest';
import { nightlyUnless } from '../support/tier.ts';
import { START_TIMEOUT_MS } from '../support/until.ts';
import { CLIENTS, type ClientName, openClient, whyMissing } from './clients.ts';
import { type InstalledClients, installClients } from './install.ts';
import type { InteropClient, ReadRecord } from './interop-client.ts';
import { InteropCluster } from './interop-cluster.ts';
import { Table } from './table.ts';

/* Shared by the features of this suite: the clients, the cluster, and the table of results. */

/** Page to write the table to. */
const { MOLDAU_INTEROP_TABLE } = env;
/** Each feature is tested with this many clients, which take turns. At night it is tested with all. */
const CLIENTS_PER_FEATURE = 1;
export const MINUTE_MS = 60_000;
/**
 * Timeouts of group members. The session is short, because tests wait for it after a kill, but long enough for a busy
 * machine.
 */
export const TIMES = { sessionMs: 10_000, heartbeatMs: 500 } as const;

export const installed: InstalledClients = await installClients();
/** The clients that are installed. */
export const present: readonly ClientName[] = CLIENTS.filter((name) => whyMissing(name, installed) === undefined);
const clients = new Map<ClientName, InteropClient>();
const table = new Table(CLIENTS, 'Features');
let running: InteropCluster | undefined;
/** The clients, beginning with those that have waited longest for a feature. */
let queue: readonly ClientName[] = CLIENTS;

/** Returns the cluster of this run, which the first hook starts. */
export function cluster(): InteropCluster {
  if (running === undefined) throw new Error('the cluster has not been started');
  return running;
}

/**
 * Starts the cluster and the clients before the first feature, and closes them after the last one. Call this before
 * {@link feature}.
 */
export function aroundFeatures(): void {
  beforeAll(async () => {
    running = await InteropCluster.start([
      `group.consumer.session.timeout.ms=${TIMES.sessionMs}`,
      `group.consumer.heartbeat.interval.ms=${TIMES.heartbeatMs}`,
      `group.share.heartbeat.interval.ms=${TIMES.heartbeatMs}`,
    ]);
    for (const name of CLIENTS) {
      const missing = whyMissing(name, installed);
      if (missing !== undefined) stdout.write(`${name} could not be installed: ${missing}\n`);
    }
    await forEachClient(async (name) => {
      const client = await openClient(name, installed, cluster().kafka);
      clients.set(name, client);
      table.version(name, client.version);
    });
  }, START_TIMEOUT_MS);

  afterAll(async () => {
    stdout.write(`\n${table}\n\n`);
    await running?.close();
    if (MOLDAU_INTEROP_TABLE !== undefined) table.writeInto(MOLDAU_INTEROP_TABLE);
  });
}

export interface FeatureOptions {
  /** Clients that do not have this feature with any broker. */
  readonly lacks?: readonly ClientName[];
  /** Clients whose program in `clients/` does not use this feature. */
  readonly untested?: readonly ClientName[];
  /** Tests all clients in every tier, because a test costs little. */
  readonly isWhole?: boolean;
  readonly timeoutMs?: number;
}

/**
 * Defines a row of the table, with one test for each client. The test is skipped if the client could not
 * be installed.
 */
export function feature(
  name: string,
  run: (client: InteropClient, name: ClientName) => Promise<void>,
  { lacks = [], untested = [], isWhole = false, timeoutMs = 3 * MINUTE_MS }: FeatureOptions = {},
): void {
  table.row(name);
  const sample = queue.filter((each) => ![...lacks, ...untested].includes(each)).slice(0, CLIENTS_PER_FEATURE);
  queue = [...queue.filter((each) => !sample.includes(each)), ...sample];
  describe(name, () => {
    for (const each of CLIENTS) {
      if (lacks.includes(each) || untested.includes(each)) {
        table.note(name, each, lacks.includes(each) ? 'lacks' : 'untested');
        continue;
      }
      test(each, { ...nightlyUnless(isWhole || sample.includes(each)), timeout: timeoutMs }, async (context) => {
        const missing = whyMissing(each, installed);
        if (missing !== undefined) context.skip(`${each} could not be installed: ${missing}`);
        table.note(name, each, 'failed');
        await run(clientOf(each), each);
        table.note(name, each, 'passed');
      });
    }
  });
}

/** Does the work for all installed clients at the same time. */
export async function forEachClient(work: (name: ClientName) => Promise<void>): Promise<void> {
  await Promise.all(present.map(work));
}

export function clientOf(name: ClientName): InteropClient {
  const client = clients.get(name);
  if (client === undefined) throw new Error(`${name} was not opened`);
  return client;
}

export function topicOf(prefix: string, name: ClientName): string {
  return `${prefix}-${name.replace(/[@/]/g, '')}`;
}

export function text(values: readonly ReadRecord[]): string[] {
  return values.map(({ value }) => String(value));
}
