/** Reads the offsets of groups, and commits them in the target. All calls throw MoldauError. */
import { errorCodeFromNumber, isRetriable, NO_ERROR, splitBySize } from '@moldau/base';
import type { Client, CommittedOffset, PartitionName } from '@moldau/client';
import { Coordinator, fetchCommitted, partsOf, throwGroupError } from '@moldau/client/parts';
import { offsetRecordBytes } from '@moldau/metadata';
import { type CommitOffsetsResponse, MirrorGroupsApiService, type MirrorOffsetsRequest } from '@moldau/proto';
import { type Call, hasCode } from '../../cluster/call.ts';
import type { CopyPartition } from '../../cluster/mirror-calls.ts';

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
  /** The source has no offset any more. */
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

/** Whether the login may not describe the group or queue, which need not exist. */
export function isHiddenGroup(client: Client, groupId: string, call: Call): Promise<boolean> {
  return offsetsOf(client, groupId, call).then(
    () => false,
    (error: unknown) => hasCode(error, 'GROUP_AUTHORIZATION_FAILED') || Promise.reject(error),
  );
}

/** Returns no change if the target has this offset with its metadata. */
export function changeTo(
  wanted: Omit<OffsetChange, 'before' | 'isDeleted'>,
  before: StoredOffset | undefined,
): OffsetChange[] {
  const isSet = before?.offset === wanted.offset && before.metadata === wanted.metadata;
  return isSet ? [] : [{ ...wanted, before, isDeleted: false }];
}

/** Commits with the mirror's mark, where the coordinator allows it. Returns the outcomes in the order of the changes. */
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

/** Whether the coordinator would refuse one of these changes, because the group is used in the target. Nothing is stored. */
export async function wouldRefuse(
  target: Client,
  groupId: string,
  changes: readonly OffsetChange[],
  call: Call,
): Promise<boolean> {
  // The coordinator compares the expected offset last, and no group has this one.
  const futile = changes.map((change) => ({ ...change, before: { ...change, offset: -2n } }));
  return (await commitMarked(target, { groupId, guard: undefined }, futile, call)).some((it) => it !== 'changed');
}
