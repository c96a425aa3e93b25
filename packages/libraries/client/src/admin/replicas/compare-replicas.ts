import { ReplicaApiService, type ReplicaSummary, SummarizeReplicaRequest } from '@moldau/proto';
import { MoldauError } from '../../core/base/errors.ts';
import type { PartitionName } from '../../core/base/partition-name.ts';
import { throwIfAborted } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { AdminOptions } from '../calls/admin-options.ts';
import type { TopicDescription } from '../calls/admin-types.ts';
import { type ComparedReplica, compareBucket } from './compare-bucket.ts';
import type { ReplicaComparison } from './comparison-types.ts';
import { type LocatedPartition, locatePartition } from './replica-calls.ts';
import { OVERTAKEN, type Scanned, scanCopies } from './scan-copies.ts';

/** Comparisons of one partition whose leader keeps changing. */
const ATTEMPTS_MAX = 3;
const COPYING = 'the replica is being copied anew';
const KEY_SECRET_BYTES = 16;

type Findings = Omit<ReplicaComparison, 'topic' | 'partition' | 'result' | 'unknown'>;

const NO_FINDINGS: Findings = findingsOf({
  groups: [],
  startOffset: 0n,
  endOffset: 0n,
  differenceCount: 0,
  examples: [],
});

/** Options of `Admin.compareReplicas`. */
export interface CompareOptions extends AdminOptions {
  /** A recent description of the topic, so that it is not fetched again for each of many partitions. */
  readonly description?: TopicDescription | undefined;
}

/** Implements `Admin.compareReplicas`. */
export async function compareReplicas(
  source: ClientParts,
  name: PartitionName,
  options: CompareOptions,
): Promise<ReplicaComparison> {
  let located = await locatePartition(source, name, options, options.description);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const { replicas, isr, leaderEpoch } = located;
    const unknown = new Map<number, string>();
    for (const id of replicas) if (!isr.includes(id)) unknown.set(id, await whyOutOfSync(located, id));
    const findings = await compareReachable(source, located, unknown);
    throwIfAborted(options.signal);
    // An unclean election or a failback replaces records, so pages from before and after it do not match.
    // After any election, another broker reads the bucket.
    if (findings.differenceCount > 0 || findings.bucketUnknown !== null)
      located = await locatePartition(source, name, options);
    if (located.leaderEpoch === leaderEpoch) return comparisonOf(name, findings, unknown);
  }
  return comparisonOf(name, NO_FINDINGS, new Map(located.replicas.map((id) => [id, 'the leader keeps changing'])));
}

async function whyOutOfSync({ topicId, partition, running, ask }: LocatedPartition, brokerId: number): Promise<string> {
  if (!running.includes(brokerId)) return 'the broker is not running';
  try {
    const { isCopying } = await ask(brokerId, ReplicaApiService.describeReplicaCopy, { topicId, partition });
    return isCopying ? COPYING : 'the replica is not in sync';
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    return `the replica is not in sync; ${error.message}`;
  }
}

function comparisonOf(
  { topic, partition }: PartitionName,
  findings: Findings,
  reasons: ReadonlyMap<number, string>,
): ReplicaComparison {
  const unknown = [...reasons]
    .map(([brokerId, reason]) => ({ brokerId, reason, isCopying: reason === COPYING }))
    .sort((left, right) => left.brokerId - right.brokerId);
  const result = resultOf(findings, unknown.length);
  return { topic, partition, result, ...findings, ...(result === 'evicted' && { groups: [] }), unknown };
}

function resultOf(findings: Findings, unknownCount: number): ReplicaComparison['result'] {
  const { differenceCount, groups, bucket, bucketUnknown, startOffset, endOffset } = findings;
  if (differenceCount > 0) return 'different';
  if (unknownCount > 0 || groups.length === 0 || bucketUnknown !== null) return 'unknown';
  const hasEvicted = bucket !== null && bucket.startOffset < bucket.onlyEndOffset;
  return hasEvicted && startOffset >= endOffset ? 'evicted' : 'same';
}

/** Compares the replicas that are not in `unknown`. One that fails is added to it, and the others are compared again. */
async function compareReachable(
  source: ClientParts,
  { topicId, partition, replicas, leaderId, ask }: LocatedPartition,
  unknown: Map<number, string>,
): Promise<Findings> {
  const keySecret = source.ports.random.bytes(KEY_SECRET_BYTES);
  const summarizeOn = (brokerId: number, request: Partial<SummarizeReplicaRequest>): Promise<ReplicaSummary> =>
    ask(
      brokerId,
      ReplicaApiService.summarizeReplica,
      SummarizeReplicaRequest.create({ topicId, partition, keySecret, ...request }),
    );
  const latest = new Map<number, Pick<ReplicaSummary, 'logStart' | 'isTiered'>>();
  const replicaOn = (brokerId: number): Omit<ComparedReplica, 'logStart'> => ({
    brokerId,
    summarize: async (request) => {
      try {
        const summary = await summarizeOn(brokerId, request);
        latest.set(brokerId, summary);
        return summary;
      } catch (error) {
        if (error instanceof MoldauError)
          unknown.set(
            brokerId,
            error.code === 'UNSUPPORTED_VERSION'
              ? 'a comparison needs the gRPC address of a Moldau cluster'
              : error.message,
          );
        throw error;
      }
    },
  });
  const withBucket = async (found: Scanned, brokerIds: readonly number[]): Promise<Findings> => {
    if (!brokerIds.some((id) => latest.get(id)?.isTiered)) return findingsOf(found);
    const leader = brokerIds.find((id) => id === leaderId);
    if (leader === undefined) return findingsOf(found, 'the leader, which reads the bucket, was not reached');
    const compared = brokerIds.map((id) => ({ ...replicaOn(id), logStart: latest.get(id)?.logStart ?? 0 }));
    try {
      const all = await compareBucket(found, compared, {
        brokerId: null,
        summarize: (request) => summarizeOn(leader, { ...request, fromBucket: true }),
      });
      return all === undefined ? findingsOf(found, OVERTAKEN) : { ...findingsOf(all), bucket: all.bucket };
    } catch (error) {
      if (!(error instanceof MoldauError) || brokerIds.some((id) => unknown.has(id))) throw error;
      return findingsOf(found, error.message);
    }
  };
  for (;;) {
    const brokerIds = replicas.filter((id) => !unknown.has(id)).sort((left, right) => left - right);
    if (brokerIds.length === 0) return NO_FINDINGS;
    try {
      const found = await scanCopies(brokerIds.map(replicaOn));
      if (found !== undefined) return await withBucket(found, brokerIds);
      for (const id of brokerIds) unknown.set(id, OVERTAKEN);
    } catch (error) {
      if (!(error instanceof MoldauError) || !brokerIds.some((id) => unknown.has(id))) throw error;
    }
  }
}

function findingsOf(scanned: Scanned, bucketUnknown: string | null = null): Findings {
  const groups = scanned.groups.map((group) => group.filter((id) => id !== null));
  return { ...scanned, groups, bucket: null, bucketUnknown };
}
