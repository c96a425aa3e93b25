/** Changes the committed offsets of groups. */

import { commitsOf, planSeek, type SeekTarget, type WantedSeek } from '@moldau/admin-plans';
import { unreachable } from '@moldau/base';
import { type GroupDescription, MoldauError, partitionKey } from '@moldau/client';
import type { Route } from '../../app/route.ts';
import { type AdminScope, adminRoute } from '../admin-route.ts';
import { findPartitions, wantedPartition } from '../lookups.ts';
import { outcomeOf, partitionName, type Rejections, rejectionsOf, throwIfAllRejected } from '../outcomes.ts';
import { checkNotOwned, InternalQuery } from '../owned-state.ts';
import { DeleteOffsetsRequest, type ExpectedOffset, ResetOffsetsRequest, ResetOffsetsResult } from '../shapes/group.ts';
import { PartitionOutcomes } from '../shapes/resource.ts';
import { GROUP } from './group-routes.ts';

export function offsetRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'post',
        path: `${GROUP}/offsets:reset`,
        id: 'resetOffsets',
        summary: 'Move a group without members, or show where it would go',
        query: InternalQuery,
        body: ResetOffsetsRequest,
        response: ResetOffsetsResult,
        subject: ({ body }) => body,
      },
      async (request) => {
        await checkNotOwned(request, { type: 'group', name: request.path.consumer_group_id });
        return await resetOffsets(request, request.path.consumer_group_id, request.body);
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: `${GROUP}/offsets:delete`,
        id: 'deleteOffsets',
        summary: 'Delete committed offsets of topics that no member reads',
        query: InternalQuery,
        body: DeleteOffsetsRequest,
        response: PartitionOutcomes,
        subject: ({ body }) => body,
      },
      async (request) => {
        const { admin, call, path, body } = request;
        await checkNotOwned(request, { type: 'group', name: request.path.consumer_group_id });
        const names = [...new Map(body.partitions.map(expectedOf).map((each) => [partitionKey(each), each])).values()];
        const rejections = await rejectionsOf(admin.deleteGroupOffsets(path.consumer_group_id, names, call));
        throwIfAllRejected(rejections, names.length);
        return { data: names.map((each) => outcomeOf(each, rejections)) };
      },
    ),
  ];
}

async function resetOffsets(
  scope: AdminScope,
  groupId: string,
  body: ResetOffsetsRequest,
): Promise<ResetOffsetsResult> {
  const { admin, call } = scope;
  // The first committed offset creates a group.
  const group = await admin.describeGroup(groupId, call).catch((error: unknown) => {
    if (error instanceof MoldauError && error.code === 'GROUP_ID_NOT_FOUND') return undefined;
    throw error;
  });
  const wanted = await wantedOf(scope, group, body);
  if (wanted.length === 0)
    throw new MoldauError('INVALID_ARGUMENT', 'there is no committed offset to move: name the topics');
  const seeks = await planSeek(admin, group, wanted, call);
  const obstacle =
    group === undefined || group.state === 'Empty'
      ? null
      : `group ${groupId} still has members: stop its consumers first`;
  let rejections: Rejections = new Map();
  if (body.validate_only !== true) {
    if (obstacle !== null) throw new MoldauError('NON_EMPTY_GROUP', obstacle);
    const named = new Map(
      (body.to.type === 'OFFSETS' ? body.to.offsets : []).map(expectedOf).map((each) => [partitionKey(each), each]),
    );
    const changes = commitsOf(seeks).map((commit) => ({ ...commit, ...named.get(partitionKey(commit)) }));
    rejections = await rejectionsOf(admin.alterGroupOffsets(groupId, changes, call));
    throwIfAllRejected(rejections, changes.length);
  }
  return {
    obstacle,
    data: seeks.map((seek) => ({
      ...outcomeOf(seek, rejections),
      topic_id: seek.topicId,
      current_offset: seek.from === null ? null : Number(seek.from),
      new_offset: Number(seek.to),
      earliest_offset: Number(seek.earliest),
      latest_offset: Number(seek.latest),
      is_clamped: seek.to !== seek.target,
    })),
  };
}

function expectedOf({ expected_topic_id: expectedTopicId, expected_offset: offset, ...name }: ExpectedOffset) {
  return {
    ...partitionName(name),
    ...(expectedTopicId !== undefined && { expectedTopicId }),
    ...(offset !== undefined && { expectedOffset: offset === null ? null : BigInt(offset) }),
  };
}

async function wantedOf(
  scope: AdminScope,
  group: GroupDescription | undefined,
  { to, topics }: ResetOffsetsRequest,
): Promise<readonly WantedSeek[]> {
  const named = topics && (await findPartitions(scope, topics)).partitions;
  if (to.type !== 'GROUP' && to.type !== 'OFFSETS') {
    const target = targetOf(to);
    return (named ?? committedOf(group)).map(({ topic, partition }) => ({ topic, partition, to: target }));
  }
  if (to.type === 'OFFSETS') await findPartitions(scope, to.offsets.map(wantedPartition));
  const offsets =
    to.type === 'GROUP'
      ? committedOf(await scope.admin.describeGroup(to.consumer_group_id, scope.call))
      : to.offsets.map((each) => ({ ...partitionName(each), offset: BigInt(each.offset) }));
  if (new Set(offsets.map(partitionKey)).size < offsets.length)
    throw new MoldauError('INVALID_ARGUMENT', 'a partition is given twice: give each one once');
  const keys = named && new Set(named.map(partitionKey));
  return offsets
    .filter((each) => keys?.has(partitionKey(each)) ?? true)
    .map(({ topic, partition, offset }) => ({ topic, partition, to: { kind: 'offset', offset } }));
}

function committedOf(group: GroupDescription | undefined) {
  return (group?.partitions ?? []).flatMap(({ topic, partition, committedOffset: offset }) =>
    offset === undefined ? [] : [{ topic, partition, offset }],
  );
}

function targetOf(to: Exclude<ResetOffsetsRequest['to'], { type: 'GROUP' | 'OFFSETS' }>): SeekTarget {
  switch (to.type) {
    case 'EARLIEST':
      return { kind: 'start', plus: 0n };
    case 'LATEST':
      return { kind: 'end', minus: 0n };
    case 'TIME':
      return { kind: 'time', timestamp: to.time_ms };
    case 'OFFSET':
      return { kind: 'offset', offset: BigInt(to.offset) };
    case 'SHIFT':
      return { kind: 'shift', by: BigInt(to.by) };
    default:
      return unreachable(to);
  }
}
