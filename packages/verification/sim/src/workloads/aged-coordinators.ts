/**
 * Gives groups and transactional ids a past in which their counters were almost used up. No request can set a counter, so
 * the records are appended to the coordinators' topics before the load, and the coordinators then load them.
 */
import { type PartitionId, present, pureChecksum, RequestError } from '@moldau/base';
import type { Broker } from '@moldau/broker';
import { encodeGroupRecord, encodeTransactionRecord, type GroupRecord, partitionForKey } from '@moldau/coordinators';
import { skippedRecordsValue, topicByName } from '@moldau/metadata';
import { BatchBuilder, recordBatches } from '@moldau/records';
import { SKIPPED_RECORDS } from '@moldau/settings';
import { isBeforeEnd } from '../checkers/groups/generation-order.ts';
import { livenessProblems } from '../world/liveness.ts';
import { OFFSETS_TOPIC } from '../world/observe/topic-ghosts.ts';
import { TRANSACTIONS_TOPIC } from '../world/observe/transaction-ghosts.ts';
import { SHARE_GROUP } from '../world/topics.ts';
import type { World } from '../world/world.ts';
import { clientMachine } from './client-machine.ts';
import { ASSIGNED_GROUP, classicGroup } from './kafka/group-workload.ts';
import { PIPELINE_ID, transactionalIdOf } from './kafka/transaction-workload.ts';

/** One generation is left. The second member of a group, or its first rebalance, needs the next. */
const GENERATION = 2 ** 31 - 2;
/** InitProducerId raises it once, which leaves two transactions. */
const PRODUCER_EPOCH = 32_764;
/** The controller grants no id that is this high within a run. */
const PRODUCER_ID_MIN = 2 ** 40;
const STEP_MS_MAX = 20_000;
const PAUSE_MS = 500;

interface Past {
  readonly topic: string;
  /** The group id or the transactional id. */
  readonly id: string;
  readonly record: ReturnType<typeof encodeGroupRecord>;
}

/** Stores the past that the ends of the seed need. The cluster must be whole. */
export async function ageCoordinators(world: World): Promise<void> {
  const pasts = [...groupPasts(world), ...transactionPasts(world)];
  if (pasts.length === 0) return;
  const broker = present([...world.brokers.values()][0]?.node, 'a running broker');
  for (const topic of new Set(pasts.map((past) => past.topic))) await createTopic(world, broker, topic);
  await whole(world);
  const places = pasts.map((past) => store(world, broker, past));
  await whole(world);
  // A change of this config makes the coordinators load their partitions again. No record has this offset.
  const value = places.map((place) => skippedRecordsValue(place, [Number.MAX_SAFE_INTEGER])).join();
  let isSet = false;
  const machine = clientMachine(world, 'past', (client) => {
    const change = { type: 'cluster', name: '', setting: SKIPPED_RECORDS, value } as const;
    client
      .admin()
      .alterConfigs([change])
      .then(
        () => {
          isSet = true;
        },
        (error: unknown) => world.fail(error),
      );
  });
  machine.start();
  if (!(await world.runUntil(() => isSet, STEP_MS_MAX))) throw new Error(`${SKIPPED_RECORDS} cannot be set`);
  machine.kill();
  await whole(world);
}

/** Notes the ends that clients have crossed: they worked both before and after them. */
export function noteCrossedEnds({ ghost, met }: World): void {
  const before = new Set<string>();
  for (const event of ghost.groups.events) {
    if (event.kind !== 'assigned' && event.kind !== 'owns') continue;
    const [end, generation] =
      event.kind === 'owns'
        ? (['end of member epochs', event.epoch] as const)
        : (['end of generations', event.generation] as const);
    if (isBeforeEnd(generation)) before.add(event.group);
    else if (generation > 0 && before.has(event.group)) met.add(end);
  }
  const aged = new Set<string>();
  for (const event of ghost.transactions.events) {
    if (event.kind !== 'step' || event.state !== 'Ongoing') continue;
    if (event.producerId >= PRODUCER_ID_MIN) aged.add(event.transactionalId);
    else if (aged.has(event.transactionalId)) met.add('end of producer epochs');
  }
}

function groupPasts({ options }: World): Past[] {
  const records: GroupRecord[] = [];
  for (let number = 0; options.ends.includes('end of generations') && number < options.groups; number++) {
    const value = { protocolType: 'consumer', protocol: null, leader: null, members: [] };
    // The group would be deleted an hour after this time.
    const stateSinceMs = Number.MAX_SAFE_INTEGER;
    records.push({
      kind: 'group',
      group: classicGroup(number),
      value: { ...value, generation: GENERATION, stateSinceMs },
    });
  }
  if (options.ends.includes('end of member epochs')) {
    for (const part of ['epoch', 'assignment-epoch'] as const) {
      const of = { kind: 'modern', part, value: GENERATION } as const;
      if (options.assignedMembers > 0) records.push({ ...of, type: 'consumer', group: ASSIGNED_GROUP });
      if (options.shareMembers > 0) records.push({ ...of, type: 'share', group: SHARE_GROUP });
    }
  }
  return records.map((record) => ({ topic: OFFSETS_TOPIC, id: record.group, record: encodeGroupRecord(record) }));
}

function transactionPasts({ options }: World): Past[] {
  if (!options.ends.includes('end of producer epochs') || options.transactionalProducers === 0) return [];
  const ids = [
    PIPELINE_ID,
    ...Array.from({ length: options.transactionalIds }, (_, number) => transactionalIdOf(number)),
  ];
  return ids.map((id, index) => {
    const value = {
      state: 'Empty',
      producerId: PRODUCER_ID_MIN + index,
      producerEpoch: PRODUCER_EPOCH,
      previous: undefined,
      nextProducerId: undefined,
      isEpochRaised: false,
      timeoutMs: 1,
      partitions: new Map(),
      startedMs: -1,
      // The id would expire a week after this time.
      updatedMs: Number.MAX_SAFE_INTEGER,
    } as const;
    return { topic: TRANSACTIONS_TOPIC, id, record: encodeTransactionRecord({ transactionalId: id, value }) };
  });
}

/** The first lookup of a coordinator creates its topic. */
async function createTopic(world: World, broker: Broker, topic: string): Promise<void> {
  (topic === OFFSETS_TOPIC ? broker.groups : broker.transactions).find('any').catch((error: unknown) => {
    // The new topic may have no leader yet.
    if (!(error instanceof RequestError)) world.fail(error);
  });
  const exists = (): boolean => topicByName(broker.inspect().image, topic) !== undefined;
  if (!(await world.runUntil(exists, STEP_MS_MAX))) throw new Error(`${topic} is not created`);
}

function store(world: World, broker: Broker, { topic, id, record }: Past): { topic: string; partition: PartitionId } {
  const { topicId, partitions } = present(topicByName(broker.inspect().image, topic), topic);
  const { partition, leader } = present(partitions[partitionForKey(id, partitions.length)], 'the partition');
  const { node, process } = present(world.brokers.get(leader), 'the machine of the leader');
  const replica = present(node?.replica(topicId, partition), 'the replica of the leader');
  const builder = new BatchBuilder();
  // Without a time, the record does not set the clock of the coordinator.
  builder.append({ ...record, headers: [] }, -1);
  process.enter(() => {
    const outcome = replica.append(recordBatches(builder.finish(pureChecksum)), present(replica.leader, 'the leader'));
    if (outcome.kind === 'rejected') throw new Error(`the past of ${id} is rejected: ${outcome.message}`);
  });
  return { topic, partition };
}

async function whole(world: World): Promise<void> {
  await world.runFor(PAUSE_MS);
  if (!(await world.runUntil(() => livenessProblems(world).length === 0, STEP_MS_MAX)))
    throw new Error(`the cluster is not whole: ${livenessProblems(world).join('; ')}`);
}
