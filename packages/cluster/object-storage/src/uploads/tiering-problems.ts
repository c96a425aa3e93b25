import { type Clock, getOrCreate, type NodeId, ObjectStoreError } from '@moldau/base';
import { aboutBroker, isInternalTopic, type ProblemKind, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { MissingSecret } from '../formats/bucket.ts';
import { DamagedRange } from '../reads/remote-log.ts';
import type { Failures } from './failures.ts';
import type { LedManifest } from './led-manifest.ts';

/**
 * How long a change of the storage coordinator, or a recovery from the bucket, may take before it is reported as a
 * problem.
 */
const PATIENCE_MS = 15_000;
/** Uploads are reported as behind when records have waited for this many rounds of uploads. */
const BEHIND_ROUNDS = 10;

interface TieringFacts {
  readonly nodeId: NodeId;
  readonly hasStorage: boolean;
  readonly roundMs: number;
  readonly failures: Failures;
}

type Finding = Pick<ClusterProblem, 'summary' | 'cause' | 'nextStep'> & { readonly kind: ProblemKind };

/**
 * Returns the problems of the tiered partitions that this broker leads: one if the broker cannot use object storage,
 * and one for each topic and kind of trouble.
 */
export function tieringProblems(clock: Clock, leds: readonly LedManifest[], facts: TieringFacts): ClusterProblem[] {
  if (leds.length === 0) return [];
  const outage = outageOf(clock, facts);
  const behindMs = outage === undefined ? Math.max(BEHIND_ROUNDS * facts.roundMs, 2 * PATIENCE_MS) : Infinity;
  const found = new Map<string, { finding: Finding; topic: string; partitions: number[] }>();
  for (const led of leds) {
    const { topic, partition } = led.partition;
    const finding = findingOf(led, { waitedMs: clock.nowMs() - led.waiting.sinceMs, behindMs });
    if (finding === undefined) continue;
    getOrCreate(found, `${finding.kind} ${topic}`, () => ({ finding, topic, partitions: [] })).partitions.push(
      partition,
    );
  }
  const problems = [...found.values()].map(({ finding, topic, partitions }) =>
    problemOf(finding.kind, {
      ...finding,
      subject: { kind: 'topic', name: topic },
      nodeIds: [facts.nodeId],
      topics: [{ topic, partitions }],
    }),
  );
  return outage === undefined ? problems : [outage, ...problems];
}

export function mismatchOf({ manifest, key }: LedManifest): string {
  return `the bucket has partition ${key.partition} up to offset ${manifest.end - 1}, and the leader has lost some of these records`;
}

function outageOf(clock: Clock, { nodeId, hasStorage, failures }: TieringFacts): ClusterProblem | undefined {
  const summary = `broker ${nodeId} cannot use object storage, so its disks fill and readers of old records wait`;
  const problem = (fields: Partial<ClusterProblem>): ClusterProblem =>
    problemOf('storage-unavailable', { ...aboutBroker(nodeId), summary, ...fields });
  if (!hasStorage)
    return problem({
      cause: 'object storage is not configured on this broker',
      nextStep: 'give the broker the same remote.log.storage.* settings as the other brokers, and restart it',
    });
  for (const { error, sinceMs } of failures.current.values()) {
    const lastedMs = clock.nowMs() - sinceMs;
    const fields = { cause: error.message, sinceMs: Math.round(clock.wallMs() - lastedMs) };
    if (error instanceof MissingSecret) return problem({ ...fields, nextStep: 'add the secret to its settings' });
    if (error instanceof ObjectStoreError)
      return problem({ ...fields, nextStep: 'check the bucket, its credentials and the network to it' });
    if (lastedMs >= PATIENCE_MS)
      return problem({
        ...fields,
        nextStep: 'check that __tier_state has a leader, and that all brokers reach one bucket',
      });
  }
  return undefined;
}

function findingOf(
  led: LedManifest,
  { waitedMs, behindMs }: { waitedMs: number; behindMs: number },
): Finding | undefined {
  const { topic, partition, log } = led.partition;
  if (led.isRecoveringFromBucket) {
    if (waitedMs < PATIENCE_MS) return undefined;
    if (led.download !== undefined && led.failure === undefined) {
      return {
        kind: 'storage-adopting',
        summary: `partitions of ${topic} are unavailable until they have downloaded their records from object storage`,
        cause: `partition ${partition} has reached offset ${log.endOffset} of ${led.manifest.end}`,
        nextStep: 'wait',
      };
    }
    return {
      kind: 'storage-adopting',
      summary: `partitions of ${topic} are unavailable until they have compared their logs with object storage`,
      cause: led.failure?.message ?? 'the storage coordinator or the bucket has not answered',
      nextStep: recoveryRemedy(led),
    };
  }
  if (led.isMismatched) {
    return {
      kind: 'storage-mismatch',
      summary: `${topic} differs from its copy in object storage, so uploads, retention and eviction have stopped`,
      cause: mismatchOf(led),
      nextStep: 'run `moldau storage adopt`, which keeps the records in the bucket and discards those on the disks',
    };
  }
  const damage = led.failure instanceof DamagedRange ? led.failure : led.damage;
  if (damage !== undefined && damage.end > led.manifest.start) {
    return {
      kind: 'storage-damaged',
      summary: `records of ${topic} are damaged in object storage`,
      cause: `in partition ${partition}, ${damage.message}`,
      nextStep: damageRemedy(led, damage),
    };
  }
  if (waitedMs < behindMs) return undefined;
  const usual = log.damagedAt === undefined ? 'records arrive faster than they can be uploaded' : 'the log is damaged';
  return {
    kind: 'storage-behind',
    summary: `the uploads of ${topic} are behind, so its records stay on the disks longer`,
    cause: led.failure?.message ?? usual,
    nextStep:
      'wait if tiering was just switched on; otherwise check the log of the broker and its network to the bucket',
  };
}

/** Returns the advice for damaged records. It never advises deleting records that a disk still has. */
function damageRemedy(
  { manifest, partition: { log, config, leader } }: LedManifest,
  { base, end }: DamagedRange,
): string {
  const lostEnd = Math.min(end, log.startOffset);
  const isEvicted = Math.max(base, manifest.start) < lostEnd;
  // Look for a follower that still has the damaged records. Followers delete no local records while their leader lacks
  // older ones.
  const longer = [...(leader?.reportedStarts() ?? [])].find(({ startOffset }) => startOffset < lostEnd);
  if (isEvicted && longer !== undefined)
    return `broker ${longer.brokerId} has records that the leader lacks, and uploads them again if it leads: make it the first replica with \`moldau reassign\`, and run \`moldau leader elect\``;
  if (isEvicted)
    return `put back an earlier version of the object, or give up all records below offset ${lostEnd} with \`moldau topic delete-records\``;
  if (config.isCopyDisabled)
    return 'the disks have these records; set remote.log.copy.disable=false to upload them again';
  return 'wait: the disks have these records, and keep them until the broker has uploaded them again';
}

function recoveryRemedy({ failure, manifest, partition: { topic } }: LedManifest): string {
  if (failure instanceof DamagedRange && isInternalTopic(topic))
    return `put the object back; or, once the topic's other partitions are available, set remote.log.delete.on.disable=true and switch remote.storage.enable of ${topic} off and on, with --force if that is refused. Only the groups of the damaged partitions lose offsets`;
  if (failure instanceof DamagedRange && manifest.truncation !== undefined)
    return 'put the object back into the bucket; otherwise the partition becomes available after a minute, without the damaged records';
  return 'fix object storage; or switch tiering off, which gives up the records in the bucket and may need --force';
}
