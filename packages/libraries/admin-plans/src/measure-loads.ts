/** Measures what each partition stores, receives and sends, and how much space each broker has. */
import { getOrCreate, sleep } from '@moldau/base';
import {
  type Admin,
  type BrokerTraffic,
  type Client,
  type ClusterTraffic,
  MoldauError,
  partitionKey,
  type TopicUsage,
  type TrafficCounts,
} from '@moldau/client';
import { addLoad, type BrokerSpace, type DomainMember, type Load, noLoad, shardsOfUnit } from '@moldau/metadata';
import { type Call, unlessRejected } from './call.ts';
import { sumOf } from './replica-sizes.ts';

/** Copies may take this share of a broker's free space. Producers write meanwhile. */
const FREE_SHARE_MAX = 0.9;

export interface ClusterLoads {
  /** By {@link partitionKey}. A measure that any broker has not told is 0 for all. */
  readonly partitions: ReadonlyMap<string, Load>;
  /** Empty unless all brokers have told it. */
  readonly spaces: ReadonlyMap<number, BrokerSpace>;
  /** The measures that are missing. */
  readonly gaps: readonly { readonly part: 'sizes' | 'traffic' | 'disk space'; readonly message: string }[];
}

interface Sample {
  readonly usage: readonly TopicUsage[];
  readonly traffic: ClusterTraffic | MoldauError;
}

/** Watches the traffic for `durationMs`, unless there has never been any. @throws MoldauError */
export async function measureLoads(
  client: Client,
  brokers: readonly DomainMember[],
  durationMs: number,
  call: Call,
): Promise<ClusterLoads> {
  const admin = client.admin();
  const take = async (): Promise<Sample> => ({
    usage: await admin.describeTopicUsage([], call),
    traffic: await unlessRejected(call, admin.describeTraffic(call)),
  });
  const first = await take();
  const isUsed =
    !(first.traffic instanceof MoldauError) && first.traffic.brokers.some((each) => each.bytesIn + each.bytesOut > 0);
  const last = isUsed ? await sleep(client.ports.timers, durationMs, call.signal).then(take) : first;
  const { partitions, gaps } = loadsBetween(first, last);
  const spaces = (await Promise.all(brokers.map(({ brokerId }) => spaceOf(admin, brokers, brokerId, call)))).filter(
    (each) => each !== undefined,
  );
  if (spaces.length === brokers.length) return { partitions, gaps, spaces: new Map(spaces) };
  return {
    partitions,
    spaces: new Map(),
    gaps: [...gaps, { part: 'disk space', message: 'a broker has not told its free space' }],
  };
}

/** Brokers count traffic by topic. Each partition gets the share that it has of the topic's new records. */
function loadsBetween(first: Sample, last: Sample): Omit<ClusterLoads, 'spaces'> {
  const gaps: ClusterLoads['gaps'][number][] = [];
  const unknown = last.usage.find((topic) => topic.partitions.some(({ sizeBytes }) => sizeBytes === undefined));
  if (unknown !== undefined) gaps.push({ part: 'sizes', message: `no broker has told the size of ${unknown.name}` });
  const rates = topicRates(first.traffic, last.traffic);
  if (typeof rates === 'string') gaps.push({ part: 'traffic', message: rates });
  const earlier = new Map(first.usage.map((topic) => [topic.name, topic.partitions]));
  const loads = new Map<string, Load>();
  for (const { name, partitions } of last.usage) {
    const { bytesIn, bytesOut } = (typeof rates === 'string' ? undefined : rates.get(name)) ?? noLoad();
    const counts = partitions.map(({ endOffset = 0n }, at) =>
      Math.max(Number(endOffset - (earlier.get(name)?.[at]?.endOffset ?? endOffset)), 0),
    );
    const total = counts.reduce((sum, count) => sum + count, 0);
    for (const [at, { partition, sizeBytes = 0 }] of partitions.entries()) {
      const share = total === 0 ? 1 / partitions.length : (counts[at] ?? 0) / total;
      const bytes = unknown === undefined ? sizeBytes : 0;
      loads.set(partitionKey({ topic: name, partition }), {
        bytes,
        bytesIn: bytesIn * share,
        bytesOut: bytesOut * share,
      });
    }
  }
  return { partitions: loads, gaps };
}

/** Returns the traffic of each topic, or why it is unknown. */
function topicRates(first: Sample['traffic'], last: Sample['traffic']): ReadonlyMap<string, Load> | string {
  if (first instanceof MoldauError) return first.message;
  if (last instanceof MoldauError) return last.message;
  const [silent] = [...first.unanswered, ...last.unanswered];
  if (silent !== undefined) return `broker ${silent.nodeId} has not told its traffic: ${silent.reason}`;
  const topics = new Map<string, Load>();
  for (const broker of last.brokers) {
    for (const { topic, bytesIn, bytesOut } of ratesSince(first.brokers, broker))
      addLoad(getOrCreate(topics, topic, noLoad), { bytes: 0, bytesIn, bytesOut });
  }
  return topics;
}

/** Returns a broker's counts per second for each topic. */
export function ratesSince(earlier: readonly BrokerTraffic[], now: BrokerTraffic): BrokerTraffic['topics'] {
  const before = earlier.find(({ brokerId, startedMs }) => brokerId === now.brokerId && startedMs === now.startedMs);
  // A broker that has restarted counts from zero.
  const seconds = Math.max(now.timeMs - (before?.timeMs ?? now.startedMs), 1) / 1000;
  const counts = new Map(before?.topics.map((each) => [each.topic, each]));
  return now.topics.map((each) => {
    const rate = (name: keyof TrafficCounts): number =>
      Math.max(each[name] - (counts.get(each.topic)?.[name] ?? 0), 0) / seconds;
    return {
      topic: each.topic,
      bytesIn: rate('bytesIn'),
      bytesOut: rate('bytesOut'),
      recordsIn: rate('recordsIn'),
      recordsOut: rate('recordsOut'),
    };
  });
}

async function spaceOf(
  admin: Admin,
  brokers: readonly DomainMember[],
  brokerId: number,
  call: Call,
): Promise<[number, BrokerSpace] | undefined> {
  const all = await unlessRejected(call, admin.describeLogDirs(brokerId, { ...call, withSpace: true }));
  const online = all instanceof MoldauError ? [] : all.filter(({ problem }) => problem === '');
  const used = sumOf(online.map(({ sizeBytes }) => sizeBytes ?? null));
  const open = new Map(online.filter((each) => !each.cordoned).map((each) => [each.fileSystem ?? each.path, each]));
  const free = sumOf([...open.values()].map(({ usableBytes }) => usableBytes ?? null));
  if (used === null || free === null || online.length === 0) return undefined;
  // The shards of a unit share its disks, and each of them reports all their free space.
  const share = free / shardsOfUnit(brokers, brokerId).length;
  return [brokerId, { capacityBytes: Math.max(used + share, 1), roomBytes: share * FREE_SHARE_MAX }];
}
