/**
 * The topics in which a failback saves tails. Batches keep their partitions and offsets, so the end of a saved partition
 * says how far the saving has come. Such a topic is `mirroring` until its failback ends, and `stopped` from then on.
 * A repair saves records of a copy in the same way. Its topics stay `mirroring`, and have the copy as their source.
 */
import { concatBytes, type ProducerId, present } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { ALL_USERS, parseSavedTopicName, savedTopicName } from '@moldau/metadata';
import type { FailoverPoint } from '@moldau/proto';
import { batchEndOffset, isControl, isTransactional, markerIn } from '@moldau/records';
import { type Call, hasCode, mapConcurrently } from '../cluster/call.ts';
import { type AppendOptions, appendMirrored, type CopyPartition, describeMirrored } from '../cluster/mirror-calls.ts';
import { rangeOf } from '../cluster/offset-range.ts';
import { readRange } from '../cluster/read-range.ts';
import {
  type ConfiguredTopic,
  configOf,
  inSource,
  listTopics,
  partitionsOf,
  type Topic,
  withConfigs,
} from '../cluster/topics.ts';
import { matchBatches } from './agreement.ts';
import { isOfTail, type Original, type Tail } from './tails.ts';

/** The longest name of a topic that leaves room for the prefix of a saved topic. */
const ORIGINAL_LENGTH_MAX = 231;
const CONFIGS = {
  'mirror.state': 'mirroring',
  'cleanup.policy': 'delete',
  'retention.ms': '-1',
  'retention.bytes': '-1',
  durability: 'flushed',
};
/** A tiered original may be larger than the disks. */
const INHERITED_CONFIGS = [
  'min.insync.replicas',
  'min.insync.zones',
  'remote.storage.enable',
  'local.retention.ms',
  'local.retention.bytes',
];

export interface SavedRecords {
  readonly topic: string;
  readonly savedTopic: string;
  /** The number of records that a consumer with `read_committed` gets from `savedTopic`. */
  readonly records: number;
}

/** The saved topics of one original. */
export interface SavedTopics {
  /** Those of a failback that has not ended, oldest first. */
  readonly unfinished: readonly Topic[];
  /** Those of repairs, oldest first. */
  readonly ofRepairs: readonly ConfiguredTopic[];
  readonly nextName: string;
}

/** Returns the name of a saved topic. The numbers begin at 1. */
export function savedName(point: FailoverPoint, number: number): string {
  return savedTopicName({ original: labelOf(point), number });
}

/** Returns the saved topics by the name of their original. @throws MoldauError */
export async function listSavedTopics(
  target: Client,
  points: readonly FailoverPoint[],
  call: Call,
): Promise<Map<string, SavedTopics>> {
  const all = (await listTopics(target, call)).topics.flatMap((topic) => {
    const parts = parseSavedTopicName(topic.name);
    return parts === undefined || parts.number === 0 ? [] : { ...topic, ...parts };
  });
  const byOriginal = Map.groupBy(
    all.sort((left, right) => left.number - right.number),
    ({ original }) => original,
  );
  const entries = await mapConcurrently(points, async (point) => {
    const own = byOriginal.get(labelOf(point)) ?? [];
    const described = await withConfigs(target, own, call);
    const ofRepairs = described.filter((topic) => inSource(topic).topicId !== '');
    const unfinished = described.filter(
      (it) => !ofRepairs.includes(it) && configOf(it, 'mirror.state') === 'mirroring',
    );
    return [point.topic, { unfinished, ofRepairs, nextName: savedName(point, (own.at(-1)?.number ?? 0) + 1) }] as const;
  });
  return new Map(entries);
}

/** Whether the brokers cannot apply the original's ACLs to its saved topic, so that it gets a denial. */
export function needsDenial(point: FailoverPoint): boolean {
  return labelOf(point) !== point.topic;
}

/** Returns the saved topic once it has replicated the tails, if they have records. It continues an earlier attempt. @throws MoldauError */
export async function saveTails(
  target: Client,
  job: {
    readonly original: Original;
    readonly tails: readonly Tail[];
    readonly saved: { readonly unfinished: Topic | undefined; readonly nextName: string };
  },
  call: Call,
): Promise<Topic | undefined> {
  const { original, saved } = job;
  const tails = job.tails.filter(({ startOffset, endOffset }) => startOffset < endOffset);
  if (tails.length === 0) return undefined;
  const into = saved.unfinished ?? (await createSavedTopic(target, original, { name: saved.nextName }, call));
  const { name, topicId, partitionCount } = into;
  if (partitionCount < original.partitionCount)
    await target.admin().createPartitions([{ name, partitions: original.partitionCount }], call);
  const isDenied = needsDenial(original.point);
  if (isDenied) {
    const denial = { principal: ALL_USERS, permission: 'deny', operation: 'read', resourceType: 'topic' } as const;
    await unlessError('SECURITY_DISABLED', target.admin().createAcls([{ ...denial, resourceName: name }], call));
  }
  try {
    await mapConcurrently(tails, (tail) => copyTail(target, tail, { ...tail.at, topic: name, topicId }, call));
    return into;
  } catch (error) {
    if (!(isDenied && hasCode(error, 'TOPIC_AUTHORIZATION_FAILED'))) throw error;
    const message = `topic ${original.name} keeps its records, because only super users may read ${name}, which is to save them: run the command as a super user`;
    throw new MoldauError('TOPIC_AUTHORIZATION_FAILED', message);
  }
}

/** Whether an earlier attempt has begun to save these very tails. It may have found them shorter. @throws MoldauError */
export async function continuesSave(
  client: Client,
  saved: Topic,
  tails: readonly Tail[],
  call: Call,
): Promise<boolean> {
  const begun = tails.filter(({ at }) => at.partition < saved.partitionCount);
  const found = await mapConcurrently(begun, async (tail) => {
    const at = { ...tail.at, topic: saved.name, topicId: saved.topicId };
    const { endOffset } = await describeMirrored(client, at, call);
    const logs = { own: { client, at: tail.at }, other: { client, at }, isCleaned: false };
    const range = { start: tail.startOffset, end: Math.min(endOffset, tail.endOffset) };
    return await matchBatches({ ...logs, selects: (header) => isOfTail(tail, header) }, range, call);
  });
  return found.every(({ isWhole }) => isWhole);
}

/** Counts the committed records of a saved topic. @throws MoldauError */
export async function countSaved(target: Client, topic: Topic, call: Call): Promise<number> {
  let count = 0;
  await mapConcurrently(partitionsOf(topic), async (at) => {
    const range = await rangeOf(target, at, call);
    const undecided = new Map<ProducerId, number>();
    for await (const batches of readRange(target, at, range, call)) {
      for (const { header, bytes } of batches) {
        const records = Math.min(header.recordCount, batchEndOffset(header) - range.start);
        const earlier = undecided.get(header.producerId) ?? 0;
        if (isControl(header)) {
          if (markerIn(bytes, header)?.outcome === 'commit') count += earlier;
          undecided.delete(header.producerId);
        } else if (isTransactional(header)) undecided.set(header.producerId, earlier + records);
        else count += records;
      }
    }
  });
  return count;
}

function labelOf({ topic, sourceTopicId }: FailoverPoint): string {
  return topic.length > ORIGINAL_LENGTH_MAX ? sourceTopicId : topic;
}

/** @throws MoldauError */
export async function createSavedTopic(
  target: Client,
  original: ConfiguredTopic,
  { name, marks }: { readonly name: string; readonly marks?: Readonly<Record<string, string>> },
  call: Call,
): Promise<Topic> {
  const [described] = await target.admin().describeTopics([original.name], call);
  const { replicas, addingReplicas } = present(described?.partitions[0], 'a partition of the topic');
  const inherited = INHERITED_CONFIGS.filter((each) => original.configs.get(each)?.source === 'topic');
  const configs = {
    ...CONFIGS,
    ...marks,
    ...Object.fromEntries(inherited.map((each) => [each, configOf(original, each)])),
  };
  const { partitionCount } = original;
  const wanted = {
    name,
    partitions: partitionCount,
    replicationFactor: replicas.length - addingReplicas.length,
    configs,
  };
  const { topicId } = present((await target.admin().createTopics([wanted], call))[0], 'the created topic');
  return { name, topicId, partitionCount };
}

/** Appends what the other partition lacks of the tail. @throws MoldauError */
export async function copyTail(
  target: Client,
  tail: Tail,
  to: CopyPartition,
  call: Call,
  options: AppendOptions = {},
): Promise<void> {
  let { endOffset } = await describeMirrored(target, to, call);
  const range = { start: Math.max(tail.startOffset, endOffset), end: tail.endOffset };
  for await (const batches of readRange(target, tail.at, range, call)) {
    for (;;) {
      const missing = batches.filter(({ header }) => isOfTail(tail, header) && batchEndOffset(header) > endOffset);
      if (missing.length === 0) break;
      // Only the first append sets the start: retention in the original must not delete what is saved.
      const logStartOffset = endOffset === 0 ? tail.startOffset : 0;
      const append = {
        ...options,
        expectedEnd: endOffset,
        records: concatBytes(missing.map(({ bytes }) => bytes)),
        logStartOffset,
      };
      try {
        ({ endOffset } = await appendMirrored(target, to, append, call));
      } catch (error) {
        // An attempt whose response was lost has appended batches.
        if (!hasCode(error, 'INVALID_RECORD_STATE')) throw error;
        ({ endOffset } = await describeMirrored(target, to, call));
      }
    }
  }
}
