/**
 * Only an unclean election makes an undamaged replica truncate below its high watermark. A crash must follow before the
 * next checkpoint, while the replica holds new records that are not replicated. This fault takes these steps in order.
 */
import type { NodeId } from '@moldau/base';
import { pick } from '../pick.ts';
import { partitionsOfTopic } from '../world/topic-partitions.ts';
import { RISKED_TOPIC } from '../world/topics.ts';
import type { World } from '../world/world.ts';
import type { Fault } from './fault.ts';

/** Longer than the time between two checkpoints, so that one stores a high watermark above the lagging replica's end. */
const LAG_MS = 2_500;
/** Longest wait for the election, and then for the new records. */
const STEP_MS_MAX = 4_000;

export const crashAfterTruncation: Fault = {
  kind: 'crash-after-truncation',
  strike({ world, random }) {
    const risked = pick(random, partitionsOfTopic(world, RISKED_TOPIC));
    const [lagging, ...others] = risked?.state.isr ?? [];
    const isCalm = [...world.brokers.values()].every(({ running, held }) => running && !held);
    if (risked === undefined || lagging === undefined || others.length === 0 || !isCalm) return false;
    const { key, state } = risked;
    const isElected = (): boolean => (world.ghost.partition(key)?.uncleanEpoch ?? 0) > state.leaderEpoch;
    const crashAll = (): void => {
      holdDown(world, state.isr);
      release(world, state.isr);
    };
    const refill = (): void => {
      release(world, others);
      world.atMoment(() => isRefilled(world, key), STEP_MS_MAX, crashAll);
    };
    const elect = (): void => {
      holdDown(world, others);
      release(world, [lagging]);
      world.atMoment(isElected, STEP_MS_MAX, refill);
    };
    holdDown(world, [lagging]);
    // Unlike a timer, this wait ends with the faults.
    world.atMoment(() => false, LAG_MS, elect);
    return true;
  },
};

/** Returns whether a follower has flushed a record that was written since the election and is not replicated yet. */
function isRefilled({ ghost, watch }: World, key: string): boolean {
  const partition = ghost.partition(key);
  if (partition === undefined) return false;
  return watch.observation.brokers.some(({ brokerId, replicas }) => {
    const replica = replicas.find((each) => each.key === key);
    if (replica?.role !== 'follower' || replica.flushedEnd <= partition.committedEnd) return false;
    return ghost.log(brokerId, key).at(replica.flushedEnd - 1)?.epoch === partition.uncleanEpoch;
  });
}

/** Kills these brokers, and keeps them down until {@link release}. */
export function holdDown(world: World, brokerIds: readonly NodeId[]): void {
  for (const [brokerId, machine] of world.brokers) {
    if (!brokerIds.includes(brokerId)) continue;
    machine.held = true;
    if (!machine.running) continue;
    world.crashed(machine.host);
    machine.kill();
  }
}

export function release(world: World, brokerIds: readonly NodeId[]): void {
  for (const [brokerId, machine] of world.brokers) {
    if (!brokerIds.includes(brokerId)) continue;
    machine.held = false;
    world.startLater(machine, 0);
  }
}
