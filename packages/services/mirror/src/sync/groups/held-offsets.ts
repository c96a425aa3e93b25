/** Keeps the copied offsets of groups below the records that the source has lost. */
import { type Offset, present } from '@moldau/base';
import { partitionKey, partsOf } from '@moldau/client/parts';
import { BatchReader } from '../../cluster/batch-reader.ts';
import { type Call, type Clusters, failureOf, SOURCE_MS } from '../../cluster/call.ts';
import { lastEpochOf } from '../../history/history-entries.ts';
import { divergenceAt, type Losses } from '../../history/losses.ts';
import type { SyncRound } from '../state-sync.ts';
import type { OffsetChange } from './group-commits.ts';
import type { GroupProblem, Problem } from './group-problem.ts';
import type { GroupTopic } from './group-topics.ts';
import { heldBack, lossesBelow, UNCONFIRMED } from './lost-positions.ts';

type ChangesByGroup = ReadonlyMap<string, readonly OffsetChange[]>;
type Topics = ReadonlyMap<string, GroupTopic>;
/** Where the source ends the leader epoch of a commit. */
type EpochEnd = Offset | 'unanswered';

/**
 * Lowers or drops the planned changes that would pass a loss.
 *
 * @param of `ends` has the copied ends
 * @throws MoldauError
 */
export async function holdBeforeLosses(
  clusters: Clusters,
  round: SyncRound,
  of: { readonly planned: ChangesByGroup; readonly topics: Topics; readonly ends: ReadonlyMap<string, Offset> },
  call: Call,
): Promise<{ readonly changes: ChangesByGroup; readonly problems: readonly GroupProblem[] }> {
  const changed = [...of.planned.values()].flat().filter(({ isDeleted }) => !isDeleted);
  const losses = await lossesBelow(clusters, round, { ...of, changed }, call);
  const epochs = await epochEnds(clusters, round, { commits: changed, topics: of.topics }, call);
  const problems: GroupProblem[] = [];
  const allowed = (groupId: string, change: OffsetChange): OffsetChange[] => {
    if (change.isDeleted) return [change];
    const epochEnd = epochs.get(change) ?? Infinity;
    const hold = holdOf(change, losses, epochEnd);
    // An offset that moves back skips nothing, but its metadata may describe records that replace lost ones.
    if (hold === undefined) return [isUnconfirmed(change, losses, epochEnd) ? { ...change, metadata: '' } : change];
    problems.push({ ...hold.problem, groupId, at: partitionKey(change) });
    // An offset that is already beyond a loss stays. The metadata of the commit describes records beyond it.
    if (storedOffset(change) >= hold.offset) return [];
    return [{ ...change, offset: BigInt(hold.offset), metadata: change.before?.metadata ?? '' }];
  };
  const changes = new Map([...of.planned].map(([id, planned]) => [id, planned.flatMap((it) => allowed(id, it))]));
  return { changes, problems };
}

function storedOffset({ before }: OffsetChange): Offset {
  return Number(before?.offset ?? -1);
}

function isUnconfirmed(change: OffsetChange, losses: Losses, epochEnd: EpochEnd): boolean {
  return losses.unanswered.has(partitionKey(change)) || epochEnd === 'unanswered';
}

/** Returns the offset that a change must not pass, and why. */
function holdOf(
  change: OffsetChange,
  losses: Losses,
  epochEnd: EpochEnd,
): { readonly offset: Offset; readonly problem: Problem } | undefined {
  const [at, stored] = [partitionKey(change), storedOffset(change)];
  if (isUnconfirmed(change, losses, epochEnd) && change.offset >= stored)
    return { offset: stored, problem: UNCONFIRMED };
  const lostOffset = losses.offsets.get(at) ?? Infinity;
  if (epochEnd !== 'unanswered' && epochEnd < lostOffset && change.offset > epochEnd) {
    const text = `its offset is not copied beyond ${epochEnd}, because the leader epoch of its commit ends there: the source has lost records that it had read. Reset its offset in the source`;
    return { offset: epochEnd, problem: { text, severity: 'harmless' } };
  }
  const isBeyond = change.offset > lostOffset || stored > lostOffset;
  return isBeyond ? { offset: lostOffset, problem: heldBack(lostOffset) } : undefined;
}

/**
 * A commit stays in the source when the records before it are lost, and its consumer finds that out by the leader epoch
 * (KIP-320). A copied offset has no epoch, so the mirror asks in its place. The source's metadata and the store must be newer
 * than the commits.
 */
async function epochEnds(
  { source }: Clusters,
  { link: { name }, store }: SyncRound,
  { commits, topics }: { readonly commits: readonly OffsetChange[]; readonly topics: Topics },
  call: Call,
): Promise<ReadonlyMap<OffsetChange, EpochEnd>> {
  const doubtful = commits.filter((commit) => {
    if (commit.leaderEpoch < 0 || commit.offset === 0n) return false;
    const copiedEpoch = lastEpochOf({ name, store }, commit, Number(commit.offset));
    return copiedEpoch < 0 || commit.leaderEpoch < copiedEpoch;
  });
  const ends = new Map<OffsetChange, EpochEnd>();
  if (doubtful.length === 0) return ends;
  const reader = new BatchReader(partsOf(source));
  const endOf = async (same: readonly OffsetChange[]): Promise<EpochEnd> => {
    const last = same.reduce((left, right) => (right.offset > left.offset ? right : left));
    const { topic, partition, leaderEpoch: lastEpoch } = last;
    if (partsOf(source).metadata.leader(topic, partition) === undefined) return 'unanswered';
    const topicId = present(topics.get(topic), 'the topic of a commit').sourceTopicId;
    const end = { topic, topicId, partition, endOffset: Number(last.offset), lastEpoch };
    try {
      return (await divergenceAt({ source, reader }, end, { ...call, timeoutMs: SOURCE_MS }))?.endOffset ?? Infinity;
    } catch (error) {
      failureOf(error, call.signal);
      return 'unanswered';
    }
  };
  const asks = [...Map.groupBy(doubtful, (it) => `${partitionKey(it)} ${it.leaderEpoch}`).values()].map(
    async (same) => {
      const end = await endOf(same);
      for (const commit of same) ends.set(commit, end);
    },
  );
  await Promise.all(asks).finally(() => reader.close());
  return ends;
}
