import { type NodeId, present } from '@moldau/base';
import { isReassigning, type PartitionState } from '@moldau/metadata';
import { pick } from '../../pick.ts';
import { runErrand } from '../../workloads/backup/errand.ts';
import { expectMoldauError } from '../../workloads/client-machine.ts';
import { brokerAddress, brokerHost } from '../../world/names.ts';
import { partitionsOfTopic } from '../../world/topic-partitions.ts';
import type { World } from '../../world/world.ts';
import { CALL, insistOn } from '../operator-requests.ts';
import type { Stage } from '../stage.ts';
import type { KeyRace } from './key-race.ts';

/** A fault has moved the leader, or has taken the preferred one away. */
const ELECTION_CODES = ['ELECTION_NOT_NEEDED', 'PREFERRED_LEADER_NOT_AVAILABLE'] as const;
const STEP_MS_MAX = 3_000;
/** Time for the writes in flight. */
const QUIET_MS = 30;
/** The time for which two brokers believe that they lead. */
const SPLIT_MS = { min: 200, max: 500 };

/**
 * Deposes the leader of a partition twice. The first gets writes, which it must truncate, and then leads again unless there
 * is a spare broker. The second gets only reads, because an unreplicated write would keep them waiting.
 */
export async function deposeLeaders(stage: Stage, race: KeyRace): Promise<void> {
  const { world, random } = stage;
  const topic = present(pick(random, race.topics), 'a topic');
  const { partition } = present(pick(random, partitionsOfTopic(world, topic)), 'a partition');
  for (const getsWrites of [true, false]) {
    if (await depose(stage, race, { topic, partition, getsWrites })) stage.deposedCount++;
    await world.runFor(random.between(0, SPLIT_MS.min));
  }
}

/**
 * Gives a partition of the race another leader, on a spare broker if there is one. The old leader still reaches the
 * controller, but gets no metadata and reaches no broker. One client stays with it, and all race for that partition's keys.
 *
 * @returns whether the partition had two leaders
 */
async function depose(
  stage: Stage,
  race: KeyRace,
  {
    topic,
    partition,
    getsWrites,
  }: { readonly topic: string; readonly partition: number; readonly getsWrites: boolean },
): Promise<boolean> {
  const { world, random } = stage;
  const state = (): PartitionState => present(partitionsOfTopic(world, topic)[partition], 'a partition').state;
  const isWhole = (): boolean => !isReassigning(state()) && state().isr.length === state().replicas.length;
  if (!(await world.runUntil(isWhole, STEP_MS_MAX))) return false;
  const { leader } = state();
  const before = state().replicas.map(({ brokerId }) => brokerId);
  const others = [...world.brokers.keys()].filter((brokerId) => brokerId !== leader);
  const spares = others.filter((brokerId) => !before.includes(brokerId));
  const replicas = [
    ...[...spares, ...before.toReversed().filter((brokerId) => brokerId !== leader)].slice(0, 2),
    leader,
  ];
  await insistOn(stage, 'mover', (admin) => admin.alterPartitionReassignments([{ topic, partition, replicas }], CALL), {
    codes: ['INVALID_REPLICA_ASSIGNMENT'],
  });
  if (!(await world.runUntil(isWhole, STEP_MS_MAX)) || state().leader !== leader) return false;

  const hosts = race.machines.map(({ host }) => host);
  const loyal = present(pick(random, hosts), 'a client');
  race.focus = race.keysOf(topic, partition);
  race.readers = new Set(getsWrites ? [] : hosts);
  await world.runFor(QUIET_MS);
  const heals = [world.feeds.holdBack(leader), ...others.map((brokerId) => hide(world, brokerId, loyal))];
  for (const brokerId of others) world.network.partition(brokerHost(leader), brokerHost(brokerId));
  // The old leader would hold the answer back until it has the new metadata.
  const elector = getsWrites ? 'first-deposer' : 'second-deposer';
  heals.push(hide(world, leader, elector));
  await runErrand(world, elector, ({ client }) =>
    client
      .admin()
      .electLeaders([{ topic, partition }], CALL)
      .catch((error: unknown) => expectMoldauError(world, error, ELECTION_CODES)),
  );
  const isDeposed = state().leader !== leader;
  heals.push(...hosts.flatMap((host) => (host === loyal ? [] : hide(world, leader, host))));
  race.readers = new Set(getsWrites ? [] : [loyal]);
  // The successor waits a moment for the records of the old leader.
  const serves = (): boolean =>
    world.brokers.get(state().leader)?.node?.replica(state().topicId, partition)?.servesAsLeader() === true;
  await world.runUntil(serves, STEP_MS_MAX);
  // Until then the new leader acknowledges nothing, and no answer of the old one can be stale.
  if (!getsWrites) await world.runUntil(() => !state().isr.includes(leader), STEP_MS_MAX);
  await world.runFor(random.between(SPLIT_MS.min, SPLIT_MS.max));
  for (const brokerId of others) world.network.heal(brokerHost(leader), brokerHost(brokerId));
  for (const heal of heals) heal();
  [race.focus, race.readers] = [undefined, new Set()];
  return isDeposed;
}

/** Makes the calls of a client to a broker fail at once, until the returned function is called. */
function hide({ network }: World, brokerId: NodeId, client: string): () => void {
  network.reset(client, brokerHost(brokerId));
  return network.misresolve(client, { address: brokerAddress(brokerId), leadsTo: undefined });
}
