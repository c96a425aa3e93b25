/**
 * Describes many groups in few calls: each broker lists the groups that it coordinates, then describes them together.
 * A group that this misses, because it has moved or its broker is Apache Kafka, is described alone.
 */

import { NO_ERROR } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import { throwIfAborted } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { committedOf } from '../../core/cluster/coordinator/group-offsets.ts';
import type { BrokerDescription } from '../calls/admin-types.ts';
import { LIST_ATTEMPT_TIMEOUT_MS } from '../calls/list-everywhere.ts';
import { findGroup, foundGroupOf, groupsByBroker } from './group-admin.ts';
import { type FoundGroup, type LagOptions, withLags } from './group-lags.ts';
import type { GroupDescriptions, GroupListing } from './group-types.ts';

/** Number of items in one request: the most that a broker accepts. */
const GROUPS_PER_CALL = 500;
/** Groups that are described alone at the same time. */
const SINGLE_CALLS_MAX = 16;

/** @param groupIds undefined for all groups @throws MoldauError when a broker does not list its groups */
export async function describeGroups(
  source: ClientParts,
  groupIds: readonly string[] | undefined,
  options: LagOptions,
): Promise<GroupDescriptions> {
  const { clock } = source.ports;
  const deadlineMs = clock.nowMs() + options.timeoutMs;
  const open = new Set(groupIds);
  const known = new Map<string, GroupListing>();
  // Groups with given names need no whole list: those that it lacks are described alone.
  const listingOptions =
    groupIds === undefined
      ? options
      : {
          ...options,
          timeoutMs: Math.min(options.timeoutMs / 2, LIST_ATTEMPT_TIMEOUT_MS),
          onPartial: () => undefined,
          onUnverified: undefined,
        };
  const listings = (await groupsByBroker(source, listingOptions)).map(({ broker, response: found }) => {
    for (const listing of found) known.set(listing.groupId, listing);
    const listed = found.map(({ groupId }) => groupId);
    return { broker, ids: listed.filter((groupId) => groupIds === undefined || open.has(groupId)) };
  });
  for (const groupId of listings.flatMap(({ ids }) => ids)) open.add(groupId);
  const together = await Promise.all(listings.map(({ broker, ids }) => describeAt(source, broker, ids, options)));
  // A group with a new transaction of this client is described alone, which waits for its offsets.
  const found = together.flat().filter(({ groupId }) => !source.ownCommits.offsetsOf(groupId) && open.delete(groupId));

  const failures: GroupDescriptions['failures'][number][] = [];
  const queue = open.values();
  const describeRest = async (): Promise<void> => {
    for (const groupId of queue) {
      const listing = known.get(groupId);
      if (listing?.protocolType === 'share') {
        const message = `group ${groupId} is a share group: it has no committed offsets; describeQueues counts its jobs`;
        failures.push({ groupId, listing, error: new MoldauError('GROUP_ID_NOT_FOUND', message) });
        continue;
      }
      try {
        found.push(
          await findGroup(source, groupId, { ...options, timeoutMs: Math.max(deadlineMs - clock.nowMs(), 1) }),
        );
      } catch (error) {
        if (!(error instanceof MoldauError) || error.code === 'ABORTED' || error.code === 'CLOSED') throw error;
        failures.push({ groupId, listing, error });
      }
    }
  };
  await Promise.all(Array.from({ length: SINGLE_CALLS_MAX }, describeRest));
  return { groups: await withLags(source, found.sort(byGroupId), options), failures: failures.sort(byGroupId) };
}

/** Returns the groups that the broker has described without an error. */
async function describeAt(
  source: ClientParts,
  { brokerId, grpcAddress: address }: BrokerDescription,
  ids: readonly string[],
  { timeoutMs, signal }: LagOptions,
): Promise<readonly FoundGroup[]> {
  const limits = { timeoutMs: Math.min(timeoutMs, LIST_ATTEMPT_TIMEOUT_MS), ...(signal && { signal }) };
  const found: FoundGroup[] = [];
  try {
    for (let at = 0; at < ids.length; ) {
      const groupIds = ids.slice(at, at + GROUPS_PER_CALL);
      const { groups } = await source.connections
        .channel(address)
        .call(ApiService.describeGroups, { groupIds }, limits);
      if (groups.length === 0) break;
      for (const [index, groupId] of groupIds.entries()) {
        const { group, committed } = groups[index] ?? {};
        if (group?.errorCode !== NO_ERROR || committed?.errorCode !== NO_ERROR) continue;
        found.push(
          foundGroupOf(source, { groupId, coordinatorId: brokerId }, group, committed.offsets.map(committedOf)),
        );
      }
      at += groups.length;
    }
  } catch (error) {
    throwIfAborted(signal);
    const failure = errorFromCall(error);
    if (!(failure instanceof MoldauError)) throw failure;
    source.ports.logger.debug('admin.groups_described_alone', { address, code: failure.code, reason: failure.message });
  }
  return found;
}

function byGroupId(left: { readonly groupId: string }, right: { readonly groupId: string }): number {
  return left.groupId < right.groupId ? -1 : 1;
}
