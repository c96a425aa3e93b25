/** Reads the offsets of groups, and commits them in the target. All calls throw MoldauError. */
import { errorCodeFromNumber, isRetriable, NO_ERROR, splitBySize } from '@moldau/base';
import type { Client, CommittedOffset, PartitionName } from '@moldau/client';
import { Coordinator, fetchCommitted, partsOf, throwGroupError } from '@moldau/client/parts';
import { offsetRecordBytes } from '@moldau/metadata';
import {
  type CommitOffsetsResponse,
  type FailoverPoint,
  MirrorGroupsApiService,
  type MirrorOffsetsRequest,
} from '@moldau/proto';
import { type Call, failureOf, hasCode, mapConcurrently } from '../cluster/call.ts';
import type { CopyPartition } from '../cluster/mirror-calls.ts';

/** The offsets of one request become one batch, which must stay well below 1 MiB. */
const REQUEST_BYTES_MAX = 256 * 1024;

export interface StoredOffset extends CommittedOffset {
  readonly offset: bigint;
}

export interface OffsetChange extends CopyPartition {
  readonly offset: bigint;
  readonly metadata: string;
  /** Of the last record that the group has read in the source; -1 if it is unknown. It is not copied. */
  readonly leaderEpoch: number;
  /** From level 18: the source has no offset any more. */
  readonly isDeleted: boolean;
  /** What the target had before the source was read. */
  readonly before: StoredOffset | undefined;
}

type GuardedGroup = Pick<MirrorOffsetsRequest, 'groupId' | 'guard'>;

/** `foreign`: somebody else has committed the offset. `changed`: since it was read, by an open transaction or by a failover. */
export type CommitOutcome = 'stored' | 'foreign' | 'members' | 'changed';

const OUTCOMES: Readonly<Record<string, CommitOutcome>> = {
  POLICY_VIOLATION: 'foreign',
  NON_EMPTY_GROUP: 'members',
  INVALID_RECORD_STATE: 'changed',
};

/** @param stable returns only these partitions, when no open transaction has offsets for them */
export async function offsetsOf(
  client: Client,
  groupId: string,
  call: Call,
  stable?: readonly PartitionName[],
): Promise<StoredOffset[]> {
  try {
    const found = await fetchCommitted(new Coordinator(partsOf(client), groupId), stable, call);
    return found.filter((each): each is StoredOffset => each.offset !== undefined);
  } catch (error) {
    if (hasCode(error, 'GROUP_ID_NOT_FOUND')) return [];
    throw error;
  }
}

/** Commits at level 17, where the coordinator decides. Returns the outcomes in the order of the changes. */
export async function commitMarked(
  target: Client,
  { groupId, guard }: GuardedGroup,
  changes: readonly OffsetChange[],
  call: Call,
): Promise<CommitOutcome[]> {
  const coordinator = new Coordinator(partsOf(target), groupId);
  const bytesOf = ({ metadata }: OffsetChange): number => offsetRecordBytes({ groupId, metadata });
  const retriable = ({ errorCodes }: CommitOffsetsResponse): number | undefined =>
    errorCodes.find((code) => code !== NO_ERROR && isRetriable(errorCodeFromNumber(code)));
  const codes: number[] = [];
  for (const part of splitBySize(changes, REQUEST_BYTES_MAX, bytesOf)) {
    const offsets = part.map((it) => ({
      ...it,
      offset: Number(it.offset),
      expectedOffset: Number(it.before?.offset ?? -1),
    }));
    const { mirrorOffsets } = MirrorGroupsApiService;
    codes.push(...(await coordinator.askUntil(mirrorOffsets, { groupId, offsets, guard }, retriable, call)).errorCodes);
  }
  return codes.map((code) => {
    const outcome = OUTCOMES[errorCodeFromNumber(code)];
    if (outcome === undefined) throwGroupError(code, groupId);
    return outcome ?? 'stored';
  });
}

/** Commits below level 17, where offsets have no mark. Consumers commit a leader epoch, and the mirror does not. */
export async function commitUnmarked(
  target: Client,
  { groupId }: GuardedGroup,
  changes: readonly OffsetChange[],
  call: Call,
): Promise<CommitOutcome[]> {
  const isOwn = ({ before }: OffsetChange): boolean => (before?.leaderEpoch ?? -1) < 0;
  let outcome: CommitOutcome = 'stored';
  try {
    if (changes.some(isOwn)) await target.admin().alterGroupOffsets(groupId, changes.filter(isOwn).map(plain), call);
  } catch (error) {
    if (!hasCode(error, 'NON_EMPTY_GROUP')) throw error;
    outcome = 'members';
  }
  return changes.map((change) => (isOwn(change) ? outcome : 'foreign'));
}

/** In a failback below level 17, commits the offsets of all groups again as the mirror does, and not beyond the points. */
export async function claimUnmarked(target: Client, points: readonly FailoverPoint[], call: Call): Promise<void> {
  const ends = new Map(points.map(({ topic, endOffsets }) => [topic, endOffsets]));
  const endOf = ({ topic, partition }: PartitionName): bigint => BigInt(ends.get(topic)?.[partition] ?? 0);
  await mapConcurrently(await target.admin().listGroups(call), async ({ groupId }) => {
    let offsets: StoredOffset[] = [];
    try {
      offsets = (await offsetsOf(target, groupId, call)).filter(({ topic }) => ends.has(topic));
      const lowered = offsets.map((each) => plain(each.offset > endOf(each) ? { ...each, offset: endOf(each) } : each));
      if (lowered.length > 0) await target.admin().alterGroupOffsets(groupId, lowered, call);
    } catch (error) {
      // The copier reports such a group if it has to leave its offsets alone.
      const mayStay = ['NON_EMPTY_GROUP', 'GROUP_AUTHORIZATION_FAILED'].includes(failureOf(error, call.signal).code);
      if (!mayStay || offsets.some((each) => each.offset > endOf(each))) throw error;
    }
  });
}

function plain({ topic, partition, offset, metadata }: StoredOffset | OffsetChange) {
  return { topic, partition, offset, metadata };
}
