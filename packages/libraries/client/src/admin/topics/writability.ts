/** Finds the partitions that cannot take records now, and says why. Their producers are waiting and retrying. */
import { getOrCreate, present } from '@moldau/base';
import { MoldauError, unlessWithheld } from '../../core/base/errors.ts';
import type { PartitionName } from '../../core/base/partition-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { endsWithObstacles, LATEST, listOffsets } from '../../core/cluster/list-offsets.ts';
import type { AdminOptions } from '../calls/admin-options.ts';
import type {
  ClusterDescription,
  ConfigDescription,
  ConfigTarget,
  PartitionDescription,
  TopicDescription,
} from '../calls/admin-types.ts';
import { describeTopics } from './topic-admin.ts';

/** Whether the records of producers get through to the consumers of a partition. */
export interface Writability extends PartitionName {
  /** The high watermark; -1 if the leader has not answered. */
  readonly end: number;
  /** A clause that says why they do not; empty if they do. Records that are just being replicated are a reason too. */
  readonly obstacle: string;
  /** The epoch of the leader that has answered. */
  readonly leaderEpoch?: number | undefined;
}

type Call = AdminOptions & { readonly timeoutMs: number };

/** The methods of `Admin` that tell how many replicas a partition has and needs. */
interface Describer {
  describeTopics(names: readonly string[], call: Call): Promise<readonly TopicDescription[]>;
  describeConfigs(targets: readonly ConfigTarget[], call: Call): Promise<readonly ConfigDescription[]>;
  describeCluster(call: Call): Promise<ClusterDescription>;
}

/** Asks each leader on its own, so that a lost one does not hide the others. A failure is an obstacle. */
export async function describeWritability(
  source: ClientParts,
  admin: Describer,
  partitions: readonly PartitionName[],
  call: Call,
): Promise<Writability[]> {
  const { metadata } = source;
  const byLeader = new Map<string | undefined, PartitionName[]>();
  for (const each of partitions)
    getOrCreate(byLeader, metadata.leader(each.topic, each.partition)?.address, () => []).push(each);
  const ask = async (led: readonly PartitionName[]): Promise<Writability[]> => {
    try {
      return await askLeader(source, admin, led, call);
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      return led.map((each) => ({ ...each, end: -1, obstacle: `its leader does not answer (${error.message})` }));
    }
  };
  return (await Promise.all([...byLeader.values()].map(ask))).flat();
}

async function askLeader(
  source: ClientParts,
  admin: Describer,
  led: readonly PartitionName[],
  call: Call,
): Promise<Writability[]> {
  const queries = led.map((each) => ({ ...each, timestamp: LATEST }));
  const options = { ...call, isolation: 'read-uncommitted', method: endsWithObstacles } as const;
  const found = await listOffsets(source, queries, options);
  const unjudged = new Set(led.flatMap(({ topic }, index) => (found[index]?.obstacle === undefined ? topic : [])));
  const shortages = await shortagesOf(source, admin, [...unjudged], call);
  return led.map((each, index) => {
    const { offset: end, obstacle } = present(found[index], 'the end of a partition');
    const leaderEpoch = source.metadata.leader(each.topic, each.partition)?.leaderEpoch;
    return { ...each, end, leaderEpoch, obstacle: obstacle ?? shortages.get(each.topic)?.get(each.partition) ?? '' };
  });
}

/** Judges by the metadata, for leaders that name no obstacles: those of the Kafka protocol. */
async function shortagesOf(
  source: ClientParts,
  admin: Describer,
  names: readonly string[],
  call: Call,
): Promise<ReadonlyMap<string, ReadonlyMap<number, string>>> {
  const shortages = new Map<string, Map<number, string>>();
  // Reassignments cost a request to the controller, and matter only while a replica is out of sync.
  const doubtful = (names.length === 0 ? [] : await describeTopics(source, names, call)).flatMap(
    ({ name, partitions }) => (partitions.some(({ isr, replicas }) => isr.length < replicas.length) ? name : []),
  );
  for (const { name, partitions } of doubtful.length === 0 ? [] : await admin.describeTopics(doubtful, call)) {
    const short = partitions.filter((each) => each.isr.length < replicaCountOf(each));
    if (short.length === 0) continue;
    const minimum = await minimumOf(admin, name, call);
    shortages.set(name, new Map(short.map((each) => [each.partition, shortageOf(each, minimum)])));
  }
  return shortages;
}

interface Minimum {
  readonly replicas: number;
  readonly zones: number;
  readonly zoneOf: ReadonlyMap<number, string>;
}

/** Returns undefined if the cluster does not show the configs. */
async function minimumOf(admin: Describer, name: string, call: Call): Promise<Minimum | undefined> {
  const [configs] = (await unlessWithheld(admin.describeConfigs([{ type: 'topic', name }], call))) ?? [];
  if (configs === undefined) return undefined;
  const numberOf = (config: string): number => Number(configs.entries.find((each) => each.name === config)?.value ?? 1);
  const zones = numberOf('min.insync.zones');
  const brokers = zones > 1 ? (await admin.describeCluster(call)).brokers : [];
  const zoneOf = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  return { replicas: numberOf('min.insync.replicas'), zones, zoneOf };
}

function shortageOf(partition: PartitionDescription, minimum: Minimum | undefined): string {
  const { isr } = partition;
  if (minimum === undefined)
    return 'a replica is out of sync, and min.insync.replicas is unknown without the right DescribeConfigs on the topic';
  if (isr.length < Math.min(minimum.replicas, replicaCountOf(partition)))
    return `only ${isr.length} replicas are in sync, fewer than min.insync.replicas`;
  const zones = new Set(isr.flatMap((id) => minimum.zoneOf.get(id) || []));
  return minimum.zones > 1 && zones.size < minimum.zones
    ? 'the in-sync replicas are in fewer zones than min.insync.zones'
    : '';
}

function replicaCountOf({ replicas, addingReplicas }: PartitionDescription): number {
  return replicas.length - addingReplicas.length;
}
