import { isGroupsTopic, type TopicConfig, topicConfig } from '@moldau/metadata';
import { newestImage, partitionsOf } from '../checkers/partition-state.ts';
import { hasExpiredBelow } from '../checkers/tier/disks-keep-their-copies.ts';
import type { BucketGhost, Eviction } from '../ghost/bucket-ghost.ts';
import type { PartitionGhost } from '../ghost/partition-ghost.ts';
import type { Observation } from '../observation.ts';
import type { World } from './world.ts';

/** Time for rounds, saves and several garbage collections, after the longest back-off. */
const TIERING_MS_MAX = 40_000;
/** Members of groups may commit without a pause. Their commits of this last part of the time need not be saved. */
const GROUPS_LAG_MS_MAX = 5_000;
/** Time of one step of a compaction in the bucket, which reads half of `roundBytes`. */
const COMPACTION_STEP_MS = 250;
const LOOK_MS = 100;

/** Runs until everything is saved, and evicted where the disks are to keep nothing. @throws InvariantViolation */
export function awaitUploads(world: World): Promise<void> {
  const dueEndOf = dueEnds(world.nowMs + TIERING_MS_MAX);
  return awaitNone(world, 'uploads', () => [...lateUploads(world, dueEndOf)]);
}

type DueEnd = (partition: { topic: string; key: string; committedEnd: number; nowMs: number }) => number;

/** Returns the function that says, look after look, up to where a partition must be saved by the deadline. */
export function dueEnds(deadlineMs: number): DueEnd {
  const earlierEnds = new Map<string, number>();
  return ({ topic, key, committedEnd, nowMs }) => {
    if (!isGroupsTopic(topic) || nowMs <= deadlineMs - GROUPS_LAG_MS_MAX) earlierEnds.set(key, committedEnd);
    return earlierEnds.get(key) ?? committedEnd;
  };
}

/** Runs until the disks have all records of the topics without a local retention. @throws InvariantViolation */
export function awaitCopies(world: World): Promise<void> {
  const complain = (): string[] => [...shortReplicas(world.watch.observation, world.wallMs)];
  const backlogMs = firstCompactionsMs(world.watch.observation, world.options.tiering?.roundBytes);
  return awaitNone(world, 'copies', complain, TIERING_MS_MAX + backlogMs);
}

/** A replica downloads nothing before the first compaction in the bucket. A leader does one at a time, and reads each copy twice. */
export function firstCompactionsMs(observation: Observation, roundBytes: number | undefined): number {
  const image = newestImage(observation);
  if (image === undefined || roundBytes === undefined) return 0;
  let bytes = 0;
  for (const { key, topicId } of partitionsOf(image)) {
    const manifest = observation.ghost.promised(key)?.uploaded?.manifest;
    if (manifest === undefined || !topicConfig(image, image.topics.get(topicId)?.name ?? '').isCompacted) continue;
    if (Math.max(manifest.start, manifest.compactedEnd) < manifest.firstCopyEnd) bytes += manifest.bytes;
  }
  return ((2 * bytes) / (roundBytes / 2)) * COMPACTION_STEP_MS;
}

/** Runs until these objects are deleted or in use. @throws InvariantViolation */
export function awaitGarbageCollection(world: World, garbage: readonly string[]): Promise<void> {
  return awaitNone(world, 'garbage', () => unusedObjects(world).filter((key) => garbage.includes(key)));
}

/** Returns the objects and cluster manifests to which nothing refers. */
export function unusedObjects({ ghost, watch }: World): string[] {
  // If the request to delete a topic has failed, the topic has manifests but no ghost.
  if ([...ghost.condemned].some((name) => newestImage(watch.observation)?.topicIds.has(name))) return [];
  const all = [...ghost.partitions.values(), ...ghost.unsettled.values()];
  const holders = [...all.flatMap(({ uploaded }) => uploaded ?? []), ...ghost.bucket.kept, ...ghost.backup.saved];
  const used = new Set([ghost.bucket.clusterManifest, ...holders.flatMap(({ objects }) => [...objects])]);
  const isSpare = (key: string): boolean =>
    key.includes('/spares/') && ghost.backup.saved.some(({ id }) => key.endsWith(id));
  return [...ghost.bucket.keys].filter((key) => !used.has(key) && !isSpare(key) && !key.startsWith('probes/'));
}

function* lateUploads({ ghost, watch, nowMs }: World, dueEndOf: DueEnd): Iterable<string> {
  const image = newestImage(watch.observation);
  if (image === undefined) return;
  for (const { key, topicId, state } of partitionsOf(image)) {
    const known = ghost.promised(key);
    if (known === undefined || known.tierId === '') continue;
    const { committedEnd, saved, safeEnd } = known;
    const topic = image.topics.get(topicId)?.name ?? '';
    const name = `${topic}/${state.partition}`;
    const dueEnd = dueEndOf({ topic, key, committedEnd, nowMs });
    if ((saved?.manifest.end ?? 0) < dueEnd) yield `${name} is saved up to ${saved?.manifest.end} of ${dueEnd}`;
    if (topicConfig(image, topic).localRetentionBytes !== 0 || safeEnd < committedEnd) continue;
    for (const brokerId of state.isr) {
      const { startOffset } = ghost.log(brokerId, key);
      if (startOffset < safeEnd) yield `broker ${brokerId} has evicted ${name} up to ${startOffset} of ${safeEnd}`;
    }
  }
}

/** Describes the members of the ISR that lack records, in topics without a local retention. */
export function* shortReplicas(observation: Observation, wallMs: number): Iterable<string> {
  const { ghost } = observation;
  const image = newestImage(observation);
  if (image === undefined) return;
  for (const { key, topicId, state } of partitionsOf(image)) {
    const known = ghost.promised(key);
    const topic = image.topics.get(topicId)?.name ?? '';
    const config = topicConfig(image, topic);
    const { retentionMs, retentionBytes, localRetentionMs, localRetentionBytes } = config;
    if (!known?.tierId || localRetentionMs !== retentionMs || localRetentionBytes !== retentionBytes) continue;
    const start = Math.max(known.legalStart, known.firstOffset);
    for (const brokerId of state.isr) {
      const { startOffset } = ghost.log(brokerId, key);
      if (startOffset > start && !lacksOnlyExpiredJobs(known, config, { startOffset, wallMs }))
        yield `broker ${brokerId} lacks ${topic}/${state.partition} from ${start} to ${startOffset}`;
    }
  }
}

/** Only the bucket keeps the expired jobs of a tiered queue. No disk downloads an extent whose first record has expired. */
function lacksOnlyExpiredJobs(
  known: PartitionGhost,
  { queueGroups, retentionMs, retentionBytes }: TopicConfig,
  { startOffset, wallMs }: Pick<Eviction, 'startOffset' | 'wallMs'>,
): boolean {
  if (queueGroups.length === 0) return false;
  const limits = {
    ms: retentionMs < 0 ? Infinity : retentionMs,
    bytes: retentionBytes < 0 ? Infinity : retentionBytes,
  };
  const cut = known.uploaded?.extents.find(({ base, end }) => base < startOffset && startOffset < end);
  const expiredEnd = cut === undefined ? startOffset : cut.base + 1;
  return hasExpiredBelow({ startOffset: expiredEnd, endOffset: known.committedEnd, wallMs }, known, limits);
}

async function awaitNone(
  world: World,
  kind: keyof BucketGhost['overdue'],
  complain: () => string[],
  timeoutMs = TIERING_MS_MAX,
): Promise<void> {
  if (world.bucket === undefined) return;
  const untilMs = world.nowMs + timeoutMs;
  while (complain().length > 0 && world.nowMs < untilMs) await world.runFor(LOOK_MS);
  world.ghost.bucket.overdue[kind] = complain();
  world.ghost.isAlarmed = true;
  world.check();
}
