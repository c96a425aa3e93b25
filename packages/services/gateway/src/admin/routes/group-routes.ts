import { z } from '@hono/zod-openapi';
import { deleteGroup, offsetsVersionOf } from '@moldau/admin-plans';
import type { GroupDescription, GroupMemberDescription, PartitionName } from '@moldau/client';
import { flag } from '../../app/parameters.ts';
import type { Route } from '../../app/route.ts';
import { type AdminScope, adminRoute, requireFound } from '../admin-route.ts';
import { toConstant } from '../constant-case.ts';
import type { Links } from '../links.ts';
import { allGroups } from '../lookups.ts';
import { partitionRef } from '../outcomes.ts';
import { checkNotOwned, InternalQuery } from '../owned-state.ts';
import {
  AssignmentData,
  ConsumerData,
  GroupData,
  GroupDetail,
  GroupState,
  GroupSummary,
  LagData,
  LagSummaryData,
} from '../shapes/group.ts';
import { gaps as gapsField, listOf } from '../shapes/resource.ts';
import { Gaps } from '../views/gaps.ts';
import {
  groupPartitions,
  groupSummary,
  lagSeconds,
  noteUnknownLag,
  unknownLag,
  waitingRecords,
} from '../views/group-summaries.ts';

export const GROUP = '/consumer-groups/{consumer_group_id}';
const CONSUMER = `${GROUP}/consumers/{consumer_id}` as const;
/** Further groups that could not be described are counted. */
const GROUP_GAPS_MAX = 20;

const SummaryQuery = z.strictObject({
  topic_name: z.string().optional().openapi({ description: 'Only the groups that read it, with their lag in it.' }),
  lag_seconds: flag().optional().openapi({ description: 'false saves the reading of records.' }),
});

type GroupRequest = AdminScope & { readonly path: { readonly consumer_group_id: string } };

export function groupRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'get',
        path: '/consumer-groups',
        id: 'listConsumerGroups',
        summary: 'List the groups',
        response: listOf(GroupData),
      },
      async (request) => {
        const { links } = request;
        // This list has no place to say that it is incomplete.
        const groups = await allGroups(request);
        return links.list(
          'ConsumerGroup',
          groups.map((group) => groupData(links, group)),
        );
      },
    ),
    adminRoute(
      { method: 'get', path: GROUP, id: 'getConsumerGroup', summary: 'Describe a group', response: GroupData },
      async (request) => groupData(request.links, await findGroup(request)),
    ),
    adminRoute(
      {
        method: 'delete',
        path: GROUP,
        id: 'deleteConsumerGroup',
        summary: 'Delete a group without members, with its offsets',
        query: InternalQuery.extend({
          expected_offsets_version: z
            .string()
            .optional()
            .openapi({ description: 'The `offsets_version` of its summary.' }),
        }),
      },
      async (request) => {
        await checkNotOwned(request, { type: 'group', name: request.path.consumer_group_id });
        const { admin, path, query, call } = request;
        await deleteGroup(admin, path.consumer_group_id, query.expected_offsets_version, call);
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: `${GROUP}/consumers`,
        id: 'listConsumers',
        summary: 'List the members of a group',
        response: listOf(ConsumerData),
      },
      async (request) => {
        const { groupId, members } = await findGroup(request);
        return request.links.list(
          'Consumer',
          members.map((member) => consumerData(request.links, groupId, member)),
        );
      },
    ),
    adminRoute(
      { method: 'get', path: CONSUMER, id: 'getConsumer', summary: 'Describe a member', response: ConsumerData },
      async (request) => consumerData(request.links, request.path.consumer_group_id, await findMember(request)),
    ),
    adminRoute(
      {
        method: 'get',
        path: `${CONSUMER}/assignments`,
        id: 'listAssignments',
        summary: 'List the partitions of a member',
        response: listOf(AssignmentData),
      },
      async (request) => request.links.list('ConsumerAssignment', await assignments(request)),
    ),
    adminRoute(
      {
        method: 'get',
        path: `${CONSUMER}/assignments/{topic_name}/partitions/{partition_id}`,
        id: 'getAssignment',
        summary: 'Describe a partition of a member',
        response: AssignmentData,
      },
      async (request) =>
        requireFound(atPath(await assignments(request), request.path), 'the member does not read this partition'),
    ),
    adminRoute(
      {
        method: 'get',
        path: `${GROUP}/lags`,
        id: 'listLags',
        summary: 'List the lags of a group',
        response: listOf(LagData),
      },
      async (request) => request.links.list('ConsumerLag', lagsOf(request.links, await findWithLags(request))),
    ),
    adminRoute(
      {
        method: 'get',
        path: `${GROUP}/lags/{topic_name}/partitions/{partition_id}`,
        id: 'getLag',
        summary: 'Show the lag in a partition',
        response: LagData,
      },
      async (request) => {
        const lags = lagsOf(request.links, await findWithLags(request, request.path));
        return requireFound(atPath(lags, request.path), 'the group has no committed offset in this partition');
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: `${GROUP}/lag-summary`,
        id: 'getLagSummary',
        summary: 'Show the total and the largest lag',
        response: LagSummaryData,
      },
      async (request) => lagSummary(request.links, await findWithLags(request)),
    ),
    adminRoute(
      {
        method: 'get',
        path: '/consumer-group-summaries',
        id: 'listConsumerGroupSummaries',
        summary: 'List the groups with their topics, and their lag in records and seconds',
        query: SummaryQuery,
        response: listOf(GroupSummary).extend(gapsField),
      },
      (request) => groupSummaries(request, request.query),
    ),
    adminRoute(
      {
        method: 'get',
        path: `${GROUP}/summary`,
        id: 'getConsumerGroupSummary',
        summary: 'Show the members and the lags of a group',
        response: GroupDetail,
      },
      async (request) => {
        const { client, admin, call, links, path } = request;
        const gaps = new Gaps(call);
        const group = await admin.describeGroup(path.consumer_group_id, {
          ...call,
          lagSeconds: true,
          lagRecords: true,
        });
        await noteUnknownLag(request, [group], gaps);
        const secondsOf = await lagSeconds(client, [group], gaps);
        return {
          ...links.resource('ConsumerGroupSummary', 'consumer-groups', group.groupId, 'summary'),
          ...groupSummary(group, secondsOf),
          ...waitingRecords(group.partitions),
          partition_assignor: group.protocol,
          generation: group.generation,
          offsets_version: offsetsVersionOf(group),
          members: group.members.map((each) => ({
            ...identityOf(each),
            host: each.host,
            assignments: each.assignment.map(partitionRef),
          })),
          partitions: groupPartitions(group, secondsOf),
          gaps: gaps.all,
        };
      },
    ),
  ];
}

async function groupSummaries(scope: AdminScope, query: z.infer<typeof SummaryQuery>) {
  const { client, admin, call, links } = scope;
  const gaps = new Gaps(call);
  const withSeconds = query.lag_seconds !== false;
  const { groups: all, failures } = await admin.describeGroups('all', {
    ...gaps.partial('some groups', ['data']),
    lagSeconds: withSeconds,
  });
  const missing = failures.filter(({ error }) => error.code !== 'GROUP_ID_NOT_FOUND');
  for (const [index, { groupId, error }] of missing.slice(0, GROUP_GAPS_MAX + 1).entries())
    gaps.add(index < GROUP_GAPS_MAX ? `group ${groupId}` : `${missing.length - index} more groups`, error, ['data']);
  const { topic_name: wanted } = query;
  const groups = all.map((group) => ({
    ...group,
    partitions: group.partitions.filter(({ topic }) => wanted === undefined || topic === wanted),
  }));
  await noteUnknownLag(scope, groups, gaps);
  const secondsOf = withSeconds ? await lagSeconds(client, groups, gaps) : () => null;
  const summaries = groups
    .map((group) => groupSummary(group, secondsOf))
    .filter(({ topics }) => wanted === undefined || topics.includes(wanted));
  return { ...links.list('ConsumerGroupSummary', summaries), gaps: gaps.all };
}

function findGroup({ admin, call, path }: GroupRequest): Promise<GroupDescription> {
  return admin.describeGroup(path.consumer_group_id, call);
}

/** Confluent's responses have no place to say that a lag is missing. @throws MoldauError if a wanted one is */
async function findWithLags(request: GroupRequest, only?: ReturnType<typeof partitionRef>): Promise<GroupDescription> {
  const group = await findGroup(request);
  const reason = await unknownLag(
    request,
    group.partitions.filter((each) => only === undefined || atPath([partitionRef(each)], only)),
  );
  if (reason !== undefined) throw reason;
  return group;
}

async function findMember(request: GroupRequest & { readonly path: { readonly consumer_id: string } }) {
  const { consumer_group_id, consumer_id } = request.path;
  const member = (await findGroup(request)).members.find(({ memberId }) => memberId === consumer_id);
  return requireFound(member, `group ${consumer_group_id} has no member ${consumer_id}: list its consumers`);
}

function atPath<Item extends ReturnType<typeof partitionRef>>(
  items: readonly Item[],
  path: ReturnType<typeof partitionRef>,
) {
  return items.find((each) => each.topic_name === path.topic_name && each.partition_id === path.partition_id);
}

function groupData(links: Links, { groupId, protocolType, protocol, state, coordinatorId }: GroupDescription) {
  return {
    ...links.resource('ConsumerGroup', 'consumer-groups', groupId),
    consumer_group_id: groupId,
    is_simple: protocolType === '',
    partition_assignor: protocol,
    state: toConstant(GroupState, state),
    type: 'UNKNOWN' as const,
    is_mixed_consumer_group: false,
    coordinator: links.to('brokers', coordinatorId),
    consumers: links.to('consumer-groups', groupId, 'consumers'),
    lag_summary: links.to('consumer-groups', groupId, 'lag-summary'),
  };
}

/** Returns the ids of a member. Confluent's API has empty strings where no member reads a partition. */
function identityOf(member: GroupMemberDescription | undefined) {
  return {
    consumer_id: member?.memberId ?? '',
    instance_id: member?.instanceId || null,
    client_id: member?.clientId ?? '',
  };
}

function consumerData(links: Links, groupId: string, member: GroupMemberDescription) {
  const path = ['consumer-groups', groupId, 'consumers', member.memberId];
  return {
    ...links.resource('Consumer', ...path),
    consumer_group_id: groupId,
    ...identityOf(member),
    assignments: links.to(...path, 'assignments'),
  };
}

async function assignments(request: Parameters<typeof findMember>[0]) {
  const { links, path } = request;
  const { consumer_group_id, consumer_id } = path;
  const group = ['consumer-groups', consumer_group_id];
  return (await findMember(request)).assignment.map((each) => ({
    ...links.resource('ConsumerAssignment', ...group, 'consumers', consumer_id, 'assignments', ...placeOf(each)),
    consumer_group_id,
    consumer_id,
    ...partitionRef(each),
    partition: links.to('topics', ...placeOf(each)),
    lag: links.to(...group, 'lags', ...placeOf(each)),
  }));
}

function placeOf({ topic, partition }: PartitionName) {
  return [topic, 'partitions', partition];
}

/** Partitions without a committed offset, and deleted ones, are left out. */
function lagsOf(links: Links, { groupId, members, partitions }: GroupDescription) {
  const byId = new Map(members.map((member) => [member.memberId, member]));
  return partitions
    .filter(({ lag }) => lag !== undefined)
    .map((each) => ({
      ...links.resource('ConsumerLag', 'consumer-groups', groupId, 'lags', ...placeOf(each)),
      consumer_group_id: groupId,
      ...partitionRef(each),
      current_offset: Number(each.committedOffset),
      log_end_offset: Number(each.endOffset),
      lag: Number(each.lag),
      ...identityOf(byId.get(each.memberId)),
    }));
}

function lagSummary(links: Links, group: GroupDescription) {
  const { groupId } = group;
  const lags = lagsOf(links, group).sort((left, right) => right.lag - left.lag);
  const most = requireFound(
    lags[0],
    `group ${groupId} has no lag yet: it has no committed offset in an existing partition`,
  );
  return {
    ...links.resource('ConsumerGroupLagSummary', 'consumer-groups', groupId, 'lag-summary'),
    consumer_group_id: groupId,
    max_lag_consumer_id: most.consumer_id,
    max_lag_instance_id: most.instance_id,
    max_lag_client_id: most.client_id,
    max_lag_topic_name: most.topic_name,
    max_lag_partition_id: most.partition_id,
    max_lag: most.lag,
    total_lag: lags.reduce((sum, { lag }) => sum + lag, 0),
    max_lag_consumer: links.to('consumer-groups', groupId, 'consumers', most.consumer_id),
    max_lag_partition: links.to('topics', most.topic_name, 'partitions', most.partition_id),
  };
}
