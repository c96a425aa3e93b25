/**
 * The rates of the last seconds, which a cluster without its first sample tells too. A rate needs two counts, so the
 * gateway keeps the last ones of each login.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { ratesSince } from '@moldau/admin-plans';
import type { BrokerTraffic, Client, ClusterTraffic } from '@moldau/client';
import type { Traffic } from '../shapes/cluster.ts';
import type { Gaps } from './gaps.ts';

/** Counts that are older would average over too long a time. */
const SAMPLE_AGE_MS_MAX = 60_000;
/** The counts that are kept are at least this far apart. */
const SAMPLE_DISTANCE_MS = 2_000;
/** Without earlier counts, the first response waits this long for second ones. */
const FIRST_WINDOW_MS = 200;

interface Sample {
  readonly atMs: number;
  readonly traffic: ClusterTraffic;
}

interface Rates {
  /** Undefined, and no topic has a rate, while a broker is silent that may serve clients. */
  readonly total: Traffic | undefined;
  readonly brokers: ReadonlyMap<number, Traffic>;
  readonly topics: ReadonlyMap<string, Traffic>;
}

const NO_TRAFFIC: Traffic = { bytes_in_per_second: 0, bytes_out_per_second: 0, records_in_per_second: 0 };
/** The older one first. */
const samples = new WeakMap<Client, readonly [Sample, Sample]>();

/** Returns undefined if the cluster does not tell its traffic. */
export function trafficRates(client: Client, gaps: Gaps): Promise<Rates | undefined> {
  return gaps.optional('traffic', measure(client, gaps), ['traffic']);
}

async function measure(client: Client, gaps: Gaps): Promise<Rates> {
  const take = async (): Promise<Sample> => ({
    traffic: await client.admin().describeTraffic(gaps.call),
    atMs: performance.now(),
  });
  let now = await take();
  let [older, newer] = samples.get(client) ?? [];
  if (older === undefined || newer === undefined || now.atMs - newer.atMs > SAMPLE_AGE_MS_MAX) {
    older = now;
    await sleep(FIRST_WINDOW_MS);
    now = await take();
    newer = now;
  } else if (now.atMs - newer.atMs >= SAMPLE_DISTANCE_MS) [older, newer] = [newer, now];
  samples.set(client, [older, newer]);
  const { brokers } =
    now.traffic.unanswered.length === 0 ? { brokers: [] } : await client.admin().describeCluster(gaps.call);
  const silent = now.traffic.unanswered.filter(
    ({ nodeId }) => !brokers.some(({ brokerId, fenced }) => brokerId === nodeId && fenced),
  );
  for (const each of now.traffic.unanswered)
    gaps.add(
      `traffic of broker ${each.nodeId}`,
      { code: 'UNREACHABLE', message: each.reason },
      silent.includes(each) ? ['traffic'] : undefined,
    );
  const rates = ratesBetween(older.traffic.brokers, now.traffic.brokers);
  return silent.length === 0 ? rates : { ...rates, total: undefined, topics: new Map() };
}

function ratesBetween(earlier: readonly BrokerTraffic[], later: readonly BrokerTraffic[]): Rates {
  const brokers = new Map<number, Traffic>();
  const topics = new Map<string, Traffic>();
  for (const now of later) {
    let sum = NO_TRAFFIC;
    for (const each of ratesSince(earlier, now)) {
      const rates = {
        bytes_in_per_second: each.bytesIn,
        bytes_out_per_second: each.bytesOut,
        records_in_per_second: each.recordsIn,
      };
      topics.set(each.topic, add(topics.get(each.topic) ?? NO_TRAFFIC, rates));
      sum = add(sum, rates);
    }
    brokers.set(now.brokerId, sum);
  }
  return { total: [...brokers.values()].reduce(add, NO_TRAFFIC), brokers, topics };
}

function add(left: Traffic, right: Traffic): Traffic {
  return {
    bytes_in_per_second: left.bytes_in_per_second + right.bytes_in_per_second,
    bytes_out_per_second: left.bytes_out_per_second + right.bytes_out_per_second,
    records_in_per_second: left.records_in_per_second + right.records_in_per_second,
  };
}
