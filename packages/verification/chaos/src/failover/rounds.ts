import { setTimeout as delay } from 'node:timers/promises';
import { assert } from '@moldau/base';
import type { Client } from '@moldau/client';
import { partitionsOf } from '@moldau/harness';
import { isAlive, type LocalCluster } from '@moldau/local-cluster';
import { inSync, victimsOf } from '../faults/victims.ts';
import { localNodes } from '../nodes/local-nodes.ts';
import type { AckGaps } from '../report/ack-gaps.ts';
import { until } from '../waiting.ts';

export type KillKind = 'follower' | 'leader' | 'controller' | 'all brokers';

/** Effects of one kill. */
export interface KillReport {
  readonly kind: KillKind;
  /** `broker-2 (pid 123)`, separated by commas if there are several. */
  readonly victims: string;
  /** Evidence that the processes are gone. */
  readonly proof: string;
  /** Number of partitions that the victims led. */
  readonly ledCount: number;
  /** Longest time without an acknowledgement on any partition that the victims led; 0 if they led none. */
  readonly ledGapMs: number;
  /** The same for all other partitions. */
  readonly otherGapMs: number;
  /** Time from the restart of the victims until every partition had all its replicas in sync. */
  readonly healedMs: number;
}

export interface RoundsContext {
  readonly cluster: LocalCluster;
  readonly client: Client;
  readonly topic: string;
  readonly gaps: AckGaps;
  /** Whether the cluster restarts killed nodes by itself. */
  readonly supervised: boolean;
}

/** Downtime of a killed controller. Elections take less. */
const CONTROLLER_DOWN_MS = 2_500;
/** Undisturbed time before each kill, so that a gap belongs to its kill. */
const QUIET_MS = 500;

/**
 * Kills the victims, waits until their partitions are acknowledged again, restarts them, and waits until all replicas
 * are in sync.
 */
export async function killOnce(context: RoundsContext, kind: KillKind): Promise<KillReport> {
  const { cluster, client, topic, gaps } = context;
  await delay(QUIET_MS);
  const partitions = await partitionsOf(client, topic);
  const names = await victimsOf(
    { nodes: localNodes(cluster), client },
    kind === 'all brokers' ? 'all-brokers' : kind,
    partitions,
  );
  const led = new Set(
    partitions.filter(({ leader }) => names.includes(`broker-${leader}`)).map(({ partition }) => partition),
  );
  const untilHeard = (sinceMs: number): Promise<void> =>
    until(
      () => gaps.silentSince(sinceMs).length === 0,
      () => `acknowledgements on partitions ${gaps.silentSince(sinceMs)}`,
    );
  gaps.reset();
  const killedAtMs = performance.now();
  const pids = await Promise.all(names.map((name) => cluster.kill(name)));
  const proof = pids.map(proofOfDeath).join(', ');
  if (kind === 'controller') await delay(CONTROLLER_DOWN_MS);
  // Without any broker, no partition is acknowledged before the restart.
  if (kind !== 'all brokers') await untilHeard(killedAtMs + 1);
  const beforeRestart = gaps.longestMs(performance.now());
  const startedAtMs = performance.now();
  if (!context.supervised) for (const name of names) cluster.start(name);
  await cluster.untilReady(names);
  if (kind === 'all brokers') await untilHeard(startedAtMs);
  const gapsMs = kind === 'all brokers' ? gaps.longestMs(performance.now()) : beforeRestart;
  await until(
    async () => (await partitionsOf(client, topic)).every(inSync),
    () => 'all replicas to be in sync',
  );
  return {
    kind,
    victims: names.map((name, index) => `${name} (pid ${pids[index]})`).join(', '),
    proof,
    ledCount: led.size,
    ledGapMs: worst(gapsMs, (partition) => led.has(partition)),
    otherGapMs: worst(gapsMs, (partition) => !led.has(partition)),
    healedMs: performance.now() - startedAtMs,
  };
}

function worst(gapsMs: readonly number[], counts: (partition: number) => boolean): number {
  return Math.max(0, ...gapsMs.filter((_, partition) => counts(partition)));
}

/** Asks the system for the process. ESRCH means that no process has this pid. */
function proofOfDeath(pid: number): string {
  assert(!isAlive(pid), 'a process must be gone after kill -9', { pid });
  return `kill(${pid}, 0) = ESRCH`;
}
