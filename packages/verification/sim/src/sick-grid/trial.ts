/** One cell of the grid: a cluster of production nodes under a steady load, and a fault that stays. */
import { type NodeId, present } from '@moldau/base';
import { string } from '@moldau/client';
import { type ClusterImage, isActive } from '@moldau/metadata';
import { GroupWorld } from '../group-world.ts';
import { clientMachine } from '../workloads/client-machine.ts';
import { livenessProblems } from '../world/liveness.ts';
import type { World } from '../world/world.ts';
import type { GridFault, Victims } from './faults.ts';
import { CLIENT_HOST, Scene } from './scene.ts';

export const FAULT_MS = 30_000;
/** The load and the measure of outages are those of `npm run bench -- faults`. */
const SEND_EVERY_MS = 200;
const RECORD_BYTES = 2_000;
const PROMPT_MS = 500;
const GAP_MS_MAX = 700;
const WARM_UP_MS = 1_000;
const OPTIONS = {
  wrongClockMs: 0,
  reassignEveryMs: 0,
  groups: 1,
  logDirectories: 1,
  slowFollowerMs: 300,
  segmentBytes: 65_535,
  metadataSnapshotEntries: 1_000,
  ends: [],
} as const;

export interface Cell {
  readonly fault: GridFault;
  readonly strength: number;
  readonly victims: Victims;
}

export interface Outcome {
  /** Of the worst partition that has two healthy replicas. 0 if none has, because no demotion could help. */
  readonly outageMs: number;
  readonly wrongCount: number;
  /** When a broker at fault was first demoted or fenced. */
  readonly foundMs: number | undefined;
}

/** @throws InvariantViolation, and the failure of a node or a client */
export async function runTrial({ fault, strength, victims }: Cell, seed: number): Promise<Outcome> {
  const [victimCount, brokerCount] = victims;
  const brokerIds = Array.from({ length: brokerCount }, (_, index) => index + 1);
  const replicas = fault.isMostlyIdle
    ? [brokerIds.slice(0, 2)]
    : brokerIds.map((_, index) => [...brokerIds, ...brokerIds].slice(index, index + 3));
  const world = await openCluster(seed, brokerIds, replicas);
  const promptMs = startLoad(world, replicas.length);
  await world.runFor(WARM_UP_MS + world.random.fork('phase').between(0, WARM_UP_MS));

  const scene = new Scene(world, victimCount);
  const startMs = world.nowMs;
  let [wrongCount, demotedIds]: [number, NodeId[]] = [0, []];
  let foundMs: number | undefined;
  world.watch.imageListeners.push((image: ClusterImage) => {
    const brokers = [...image.brokers.values()];
    const nowIds = brokers.filter(({ demotion }) => demotion !== undefined).map(({ brokerId }) => brokerId);
    wrongCount += nowIds.filter((id) => !demotedIds.includes(id) && !scene.guiltyIds.has(id)).length;
    demotedIds = nowIds;
    if (brokers.some((each) => scene.guiltyIds.has(each.brokerId) && (each.demotion || !isActive(each))))
      foundMs ??= world.nowMs - startMs;
  });
  fault.strike(scene, strength);
  await world.runFor(FAULT_MS + PROMPT_MS);

  const isJudged = (partition: number): boolean =>
    present(replicas[partition], 'a partition').filter((id) => scene.healthyIds.includes(id)).length >= 2;
  const outagesMs = promptMs.map((times, partition) => (isJudged(partition) ? outageMs(times, startMs) : 0));
  return { outageMs: Math.max(...outagesMs), wrongCount, foundMs };
}

/** Adds up the long stretches of the fault without a prompt acknowledgement. */
export function outageMs(promptMs: readonly number[], startMs: number): number {
  const endMs = startMs + FAULT_MS;
  const times = [startMs, ...promptMs.filter((ms) => ms > startMs && ms < endMs)];
  const gapsMs = times.map((ms, index) => (times[index + 1] ?? endMs) - ms);
  return gapsMs.reduce((sum, ms) => sum + (ms > GAP_MS_MAX ? ms : 0), 0);
}

async function openCluster(seed: number, brokerIds: readonly NodeId[], replicas: readonly NodeId[][]): Promise<World> {
  const cluster = new GroupWorld(seed, 'classic', { ...OPTIONS, racks: new Map(brokerIds.map((id) => [id, ''])) });
  const { world } = cluster;
  const whole = (): Promise<void> => cluster.until(() => livenessProblems(world).length === 0, 'a whole cluster');
  for (const machine of world.machines()) machine.start();
  await whole();
  await cluster.asAdmin(async (client) => {
    const admin = client.admin();
    await admin.alterConfigs([{ type: 'cluster', name: '', setting: 'replica.lag.time.max.ms', value: '30000' }]);
    const assignments = replicas.map((ids, partition) => ({ partition, brokerIds: ids }));
    await admin.createTopics([{ name: 't', assignments, configs: { durability: 'flushed' } }]);
  });
  await whole();
  return world;
}

/** Returns for each partition the growing list of the times of its prompt acknowledgements. */
function startLoad(world: World, partitionCount: number): number[][] {
  const promptMs = Array.from({ length: partitionCount }, (): number[] => []);
  clientMachine(world, CLIENT_HOST, (client, ports) => {
    const producer = client.producer({ value: string() });
    const value = 'v'.repeat(RECORD_BYTES);
    const send = (): void => {
      const sentMs = world.nowMs;
      for (const [partition, times] of promptMs.entries())
        producer.send('t', { value, partition }).then(
          () => world.nowMs - sentMs <= PROMPT_MS && times.push(world.nowMs),
          (error: unknown) => world.fail(error),
        );
      ports.timers.after(SEND_EVERY_MS, send);
    };
    send();
  }).start();
  return promptMs;
}
