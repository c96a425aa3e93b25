/** Plans the deletion of topics: what goes, and what an undelete can bring back. */

import { bytesText, conflictText, counted, durationText, listValue } from '@moldau/base';
import { type Admin, type DeletedTopic, MoldauError, type TopicDescription, type TopicStorage } from '@moldau/client';
import { topicDeletionProblem } from '@moldau/metadata';
import { TIERING, UNDELETE_CONFIG } from '@moldau/settings';
import { type Call, unlessRejected } from './call.ts';
import { queuesText } from './record-deletion.ts';
import { type ConfigsByName, toldConfigs } from './told-configs.ts';

const COPY_DISABLE = 'remote.log.copy.disable';
const COPIES = 'Copies in restore points and forks stay until those are deleted';

/** Which records an undelete can bring back. `unknown`: the caller may not see that, or the cluster does not tell. */
export type Keeping = 'all' | 'part' | 'none' | 'unknown';

/** What the deletion of one topic leaves. */
export interface TopicFate {
  readonly name: string;
  readonly topicId: string;
  readonly keeps: Keeping;
  /** Continues a sentence that begins with "deleting NAME". */
  readonly text: string;
}

export interface TopicDeletionPlan {
  readonly topics: readonly TopicFate[];
  /** A sentence on what is deleted. */
  readonly loss: string;
  /** Sentences on what can come back. Topics with the same fate share one. */
  readonly undoing: readonly string[];
}

/** Promises less where the caller may not see the configs or the storage. @throws MoldauError as the controller would */
export async function planTopicDeletion(
  admin: Admin,
  described: readonly TopicDescription[],
  call: Call,
): Promise<TopicDeletionPlan> {
  const [problem] = described.flatMap(({ name }) => topicDeletionProblem(name) ?? []);
  if (problem !== undefined) throw new MoldauError(problem.code, problem.message);
  const [configs, amount] = await Promise.all([configsOf(admin, described, call), amountIn(admin, described, call)]);
  const topics = await fatesOf(admin, described, configs, call);
  const queues = [...configs.values()].flatMap((each) => listValue(each.get('queue.groups') ?? ''));
  const jobs = queues.length === 0 ? '' : `, and with them all unfinished jobs of ${queuesText(queues)}`;
  const namesOf = (some: readonly TopicFate[]): string => some.map(({ name }) => name).join(', ');
  return {
    topics,
    loss: `this deletes ${namesOf(topics)} and all ${topics.length > 1 ? 'their' : 'its'} records (${amount})${jobs}`,
    undoing: [...Map.groupBy(topics, ({ text }) => text)].map(([text, some]) => `deleting ${namesOf(some)} ${text}`),
  };
}

/**
 * Deletes exactly the planned topics, unless an undelete would now bring back less than the plan has promised.
 *
 * @throws MoldauError CONFLICT, and as `Admin.deleteTopics` does
 */
export async function deletePlannedTopics(
  admin: Admin,
  planned: readonly (Omit<TopicFate, 'text' | 'keeps'> & { readonly keeps?: Keeping | undefined })[],
  call: Call,
): Promise<void> {
  const promised = planned.filter(({ keeps }) => keeps === 'all' || keeps === 'part');
  const fates = await fatesOf(admin, promised, await configsOf(admin, promised, call), call);
  for (const [index, { name, keeps, text }] of fates.entries()) {
    if (keeps === 'none' || (keeps === 'part' && promised[index]?.keeps === 'all'))
      throw new MoldauError('CONFLICT', conflictText(`topic ${name}`, `deleting it now ${text}`));
  }
  const topics = planned.map(({ name, topicId }) => ({ name, expectedTopicId: topicId }));
  await admin.deleteTopics(topics, call);
}

/** Returns the sentences on what the purge of deleted topics loses. */
export function purgeLossText(topics: readonly DeletedTopic[]): string {
  const names = [...new Set(topics.map(({ name }) => name))].join(', ');
  const bytes = bytesText(topics.reduce((sum, topic) => sum + topic.bytes, 0));
  return `this gives up ${counted(topics.length, 'deleted topic')} (${names}; ${bytes}). It cannot be undone. The bucket frees the records within two days, unless restore points or forks have them`;
}

function configsOf(admin: Admin, topics: readonly { readonly name: string }[], call: Call): Promise<ConfigsByName> {
  const names = topics.map(({ name }) => name);
  return toldConfigs(admin, 'topic', names, call);
}

async function fatesOf(
  admin: Admin,
  topics: readonly Pick<TopicFate, 'name' | 'topicId'>[],
  configs: ConfigsByName,
  call: Call,
): Promise<TopicFate[]> {
  const names = topics.map(({ name }) => name);
  const inForce = (topic: string, config: string) => configs.get(topic)?.get(config);
  const tiered = names.filter((name) => inForce(name, TIERING) === 'true');
  // The configs list the time only if it is set. The storage always has it, but needs a right on the cluster and gRPC.
  const storage = tiered.length === 0 ? undefined : await unlessRejected(call, admin.describeStorage(tiered, call));
  return topics.map(({ name, topicId }) => {
    const stored = storage instanceof MoldauError ? undefined : storage?.topics.find((each) => each.name === name);
    return { name, topicId, ...(configs.has(name) ? fateOf((config) => inForce(name, config), stored) : UNKNOWN) };
  });
}

type Fate = Pick<TopicFate, 'keeps' | 'text'>;

const UNKNOWN: Fate = {
  keeps: 'unknown',
  text: 'may be final: only the uploaded records of a tiered topic are kept, for its undelete.retention.ms',
};

function fateOf(inForce: (config: string) => string | undefined, stored: TopicStorage | undefined): Fate {
  if (inForce(TIERING) !== 'true') return { keeps: 'none', text: 'cannot be undone: only tiered topics are kept' };
  const keptMs = stored?.undeleteMs ?? inForce(UNDELETE_CONFIG.name);
  if (keptMs === undefined) return UNKNOWN;
  if (Number(keptMs) === 0) return { keeps: 'none', text: `cannot be undone: undelete.retention.ms is 0. ${COPIES}` };
  const time = durationText(Number(keptMs));
  if (inForce(COPY_DISABLE) === 'true') return withoutUploads(stored, time);
  const damaged = stored?.partitions.reduce((sum, { damagedOffsets }) => sum + damagedOffsets, 0) ?? 0;
  const undone = `can be undone with moldau topic undelete: the records are kept for ${time}`;
  if (damaged === 0) return { keeps: 'all', text: `${undone}. ${COPIES}` };
  return { keeps: 'part', text: `${undone}, except for up to ${damaged} that are damaged in the bucket. ${COPIES}` };
}

/** A deletion does not overrule the config, which may be there to keep the records out of the bucket. */
function withoutUploads(stored: TopicStorage | undefined, time: string): Fate {
  const why = `because ${COPY_DISABLE}=true keeps them out of the bucket`;
  const remedy = `To keep all records, first set ${COPY_DISABLE}=false`;
  if (stored === undefined || stored.unknownPartitions.length > 0) {
    const text = `loses the newer records for good, ${why}. For ${time}, an undelete brings back only those from before it was set. ${remedy}`;
    return { keeps: 'part', text };
  }
  let [kept, lost] = [0, 0];
  for (const { startOffset, uploadedEndOffset, endOffset } of stored.partitions) {
    const border = Math.max(Number(uploadedEndOffset), Number(startOffset));
    kept += border - Number(startOffset);
    lost += Math.max(Number(endOffset) - border, 0);
  }
  const back = kept === 0 ? 'an empty topic' : `only the oldest ${counted(kept, 'record')} at most`;
  const gone = lost === 0 ? 'all further records' : `up to ${counted(lost, 'record')} and all further ones`;
  return {
    keeps: 'part',
    text: `loses ${gone} for good, ${why}. For ${time}, an undelete brings back ${back}. ${remedy}`,
  };
}

async function amountIn(admin: Admin, topics: readonly TopicDescription[], call: Call): Promise<string> {
  const partitions = topics.reduce((sum, topic) => sum + topic.partitions.length, 0);
  const names = topics.map(({ name }) => name);
  // A broker that is down must not keep a topic from being deleted.
  const told = await unlessRejected(call, admin.describeTopicUsage(names, { ...call, withRecords: true }));
  const usages = told instanceof MoldauError ? [] : told;
  const counts = usages.flatMap((usage) => usage.partitions.flatMap(({ records }) => records ?? []));
  if (counts.length < partitions) return `${counted(partitions, 'partition')}; the number of records is unknown`;
  const records = counts.reduce((sum, { count }) => sum + count, 0n);
  return `${counted(partitions, 'partition')}, ${counts.every(({ isExact }) => isExact) ? '' : 'up to '}${counted(records, 'record')}`;
}
