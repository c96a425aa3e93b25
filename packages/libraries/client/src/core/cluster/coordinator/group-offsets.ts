import { errorCodeFromNumber, errorNumber, NO_ERROR, stringifiable } from '@moldau/base';
import { ApiService, type CommittedOffset as CommittedOnWire } from '@moldau/proto';
import { byTopic, type PartitionName, partitionKey } from '../../base/partition-name.ts';
import type { OwnCommits } from '../own-commits.ts';
import type { CommittedOffset } from './committed-offset.ts';
import type { Coordinator, CoordinatorOptions } from './coordinator.ts';
import { groupError } from './group-errors.ts';

/** Maximum number of offsets that a coordinator accepts in one request. */
export const OFFSETS_PER_REQUEST = 10_000;

/** Returns committed offsets of the group, of all partitions if `wanted` is undefined. @throws MoldauError */
export async function fetchCommitted(
  coordinator: Coordinator,
  wanted: readonly PartitionName[] | undefined,
  options: CoordinatorOptions,
): Promise<readonly CommittedOffset[]> {
  if (wanted === undefined) return await fetchOnce(coordinator, undefined, options);
  const found: CommittedOffset[] = [];
  for (let at = 0; at < wanted.length; at += OFFSETS_PER_REQUEST) {
    found.push(...(await fetchOnce(coordinator, wanted.slice(at, at + OFFSETS_PER_REQUEST), options)));
  }
  return found;
}

/** Returns all offsets of the group, with those that this client has committed in transactions. @throws MoldauError */
export async function fetchAfterOwnCommits(
  ownCommits: OwnCommits,
  coordinator: Coordinator,
  options: CoordinatorOptions,
): Promise<readonly CommittedOffset[]> {
  const { groupId } = coordinator;
  const own = ownCommits.offsetsOf(groupId);
  if (own === undefined) return await fetchOnce(coordinator, undefined, options);
  const found = await ownCommits.readUntilVisible(async (timeoutMs) => {
    const limits = { ...options, timeoutMs };
    const isStable = await hasStableOffsets(coordinator, own.slice(0, 1), limits);
    const result = await fetchOnce(coordinator, undefined, limits);
    // The offsets of a busy loop are hardly ever stable. But they are those of this commit, or have grown by later ones.
    const hasGoneOn = ownCommits.offsetsOf(groupId) !== own;
    const offsets = new Map(result.map((each) => [partitionKey(each), Number(each.offset ?? -1)]));
    const isShown = own.every((each) => {
      const offset = offsets.get(partitionKey(each)) ?? -1;
      return hasGoneOn ? offset >= each.offset : offset === each.offset;
    });
    return { result, hidden: isStable || isShown ? undefined : { group: groupId } };
  }, options);
  ownCommits.forgetOffsets(groupId, own);
  return found;
}

/** Whether no transaction can still change these offsets. @throws MoldauError */
async function hasStableOffsets(
  coordinator: Coordinator,
  partitions: readonly PartitionName[],
  options: CoordinatorOptions,
): Promise<boolean> {
  const unstable = errorNumber('UNSTABLE_OFFSET_COMMIT');
  const request = { groupId: coordinator.groupId, all: false, topics: byTopic(partitions) };
  const codeOf = ({ errorCode }: { readonly errorCode: number }): number =>
    errorCode === unstable ? NO_ERROR : errorCode;
  return (await coordinator.askUntil(ApiService.fetchOffsets, request, codeOf, options)).errorCode !== unstable;
}

async function fetchOnce(
  coordinator: Coordinator,
  wanted: readonly PartitionName[] | undefined,
  options: CoordinatorOptions,
): Promise<readonly CommittedOffset[]> {
  const { groupId } = coordinator;
  const request = { groupId, all: wanted === undefined, topics: byTopic(wanted ?? []) };
  const response = await coordinator.askUntil(ApiService.fetchOffsets, request, ({ errorCode }) => errorCode, options);
  if (response.errorCode !== NO_ERROR) throw groupError(errorCodeFromNumber(response.errorCode), groupId);
  return response.offsets.map(committedOf);
}

/** Converts an offset of a response. */
export function committedOf({ topic, partition, offset, leaderEpoch, metadata }: CommittedOnWire): CommittedOffset {
  return stringifiable({ topic, partition, offset: offset < 0 ? undefined : BigInt(offset), leaderEpoch, metadata });
}
