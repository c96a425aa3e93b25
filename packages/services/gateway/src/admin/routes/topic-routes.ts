import { z } from '@hono/zod-openapi';
import {
  addPartitions,
  deletePlannedTopics,
  planSeek,
  planTopicDeletion,
  recordLossText,
  type SeekTarget,
  topicsForRecordDeletion,
  type WantedSeek,
} from '@moldau/admin-plans';
import { present } from '@moldau/base';
import { MoldauError, type NewTopicSpec, type TopicDescription } from '@moldau/client';
import { idleTopicConfigs } from '@moldau/settings';
import type { Route } from '../../app/route.ts';
import { type AdminScope, adminRoute } from '../admin-route.ts';
import type { Links } from '../links.ts';
import { checkTopicId, configsOf, findTopic, partitionIn } from '../lookups.ts';
import { checkNotOwned, InternalQuery } from '../owned-state.ts';
import { effects, gaps as gapsField, listOf } from '../shapes/resource.ts';
import {
  CreateTopicRequest,
  DeletedRecords,
  DeleteRecordsRequest,
  DeleteTopicQuery,
  GrowTopicRequest,
  TopicData,
  TopicDeletionData,
  TopicDetail,
  TopicName,
  TopicSummary,
} from '../shapes/topic.ts';
import { Gaps } from '../views/gaps.ts';
import { forgetPolicies, plumbingTopics } from '../views/topic-configs.ts';
import { isInternal, replicationFactorOf, summariseTopics } from '../views/topic-summaries.ts';

const TOPIC = '/topics/{topic_name}';

export function topicRoutes(): Route[] {
  return [
    adminRoute(
      { method: 'get', path: '/topics', id: 'listTopics', summary: 'List the topics', response: listOf(TopicData) },
      async ({ admin, call, links }) => {
        const topics = (await admin.describeTopics([], call)).toSorted((left, right) =>
          left.name < right.name ? -1 : 1,
        );
        return links.list(
          'Topic',
          topics.map((topic) => topicData(links, topic.name, topic.partitions.length, replicationFactorOf(topic))),
        );
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: '/topics',
        id: 'createTopic',
        summary: 'Create a topic',
        body: CreateTopicRequest,
        response: TopicData,
        creates: true,
        subject: ({ body }) => body.topic_name,
      },
      async ({ client, admin, call, links, body }) => {
        const spec = specOf(body);
        const [created] = await admin.createTopics([spec], { ...call, validateOnly: body.validate_only });
        const { name, partitions, replicationFactor } = present(created, 'the created topic');
        forgetPolicies(client);
        const warnings = idleTopicConfigs((config) => spec.configs?.[config]);
        return { ...topicData(links, name, partitions, replicationFactor), ...(warnings.length > 0 && { warnings }) };
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: TOPIC,
        id: 'getTopic',
        summary: 'Describe a topic',
        query: z.object({
          include_authorized_operations: z.literal('false', 'must be false: use GET acls').optional(),
        }),
        response: TopicData,
      },
      async (request) => {
        const topic = await findTopic(request, request.path.topic_name);
        return topicData(request.links, topic.name, topic.partitions.length, replicationFactorOf(topic));
      },
    ),
    adminRoute(
      {
        method: 'patch',
        path: TOPIC,
        id: 'addPartitions',
        summary: 'Add partitions to a topic',
        body: GrowTopicRequest,
        response: TopicData.extend({ effects }),
        subject: ({ body }) => body,
      },
      async (request) => {
        const { admin, call, links, path, body } = request;
        const topic = await findTopic(request, path.topic_name);
        const growth = { name: topic.name, partitions: body.partitions_count, expectedTopicId: body.expected_topic_id };
        const planned = await addPartitions(admin, growth, { ...call, validateOnly: body.validate_only });
        return {
          ...topicData(links, topic.name, growth.partitions, replicationFactorOf(topic)),
          effects: [...planned],
        };
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: `${TOPIC}/deletion`,
        id: 'planTopicDeletion',
        summary: 'Show what the deletion of a topic would lose',
        query: InternalQuery,
        response: TopicDeletionData,
      },
      async (request) => {
        await checkNotOwned(request, { type: 'topic', name: request.path.topic_name });
        const topic = await findTopic(request, request.path.topic_name);
        const { topics, loss, undoing } = await planTopicDeletion(request.admin, [topic], request.call);
        return { topic_id: topic.topicId, keeps: present(topics[0], 'the topic').keeps, loss, undoing: [...undoing] };
      },
    ),
    adminRoute(
      {
        method: 'delete',
        path: TOPIC,
        id: 'deleteTopic',
        summary: 'Delete a topic with its records',
        query: DeleteTopicQuery.extend(InternalQuery.shape),
      },
      async (request) => {
        const { admin, call, path, query } = request;
        await checkNotOwned(request, { type: 'topic', name: path.topic_name });
        const { expected_topic_id: topicId = '', expected_keeps: keeps } = query;
        await deletePlannedTopics(admin, [{ name: path.topic_name, topicId, keeps }], call);
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: '/topic-names',
        id: 'listTopicNames',
        summary: 'List only the names of the topics',
        response: listOf(TopicName).extend(gapsField),
      },
      async ({ client, admin, call, links }) => {
        const gaps = new Gaps(call);
        const names = await admin.listTopics(call);
        const plumbing = await plumbingTopics(client, names, gaps);
        const data = names.map((topic_name) => ({ topic_name, is_plumbing: plumbing.has(topic_name) }));
        return { ...links.list('TopicName', data), gaps: gaps.all };
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: '/topic-summaries',
        id: 'listTopicSummaries',
        summary: 'List the topics with their records, sizes, health and traffic',
        response: listOf(TopicSummary).extend(gapsField),
      },
      async (request) => {
        const gaps = new Gaps(request.call);
        const summaries = (await summariseTopics(request, undefined, gaps)).map(({ summary }) => summary);
        return { ...request.links.list('TopicSummary', summaries), gaps: gaps.all };
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: `${TOPIC}/summary`,
        id: 'getTopicSummary',
        summary: 'Summarise a topic and its partitions',
        response: TopicDetail,
      },
      async (request) => {
        const { topic_name } = request.path;
        const gaps = new Gaps(request.call);
        const { summary, partitions } = present((await summariseTopics(request, topic_name, gaps))[0], 'the summary');
        return {
          ...request.links.resource('TopicSummary', 'topics', topic_name, 'summary'),
          ...summary,
          partitions,
          gaps: gaps.all,
        };
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: `${TOPIC}/records:delete`,
        id: 'deleteRecords',
        summary: 'Delete the oldest records of partitions',
        query: InternalQuery,
        body: DeleteRecordsRequest,
        response: DeletedRecords,
        subject: ({ body: { partitions, before_time_ms } }) =>
          before_time_ms === undefined ? partitions : { before_time_ms },
      },
      async (request) => {
        await checkNotOwned(request, { type: 'topic', name: request.path.topic_name });
        return await deleteRecords(request, request.path.topic_name, request.body);
      },
    ),
  ];
}

function specOf(body: CreateTopicRequest): NewTopicSpec {
  const { topic_name, partitions_count, replication_factor, replicas_assignments = {}, configs = [] } = body;
  const assignments = Object.entries(replicas_assignments).map(([id, brokerIds]) => ({
    partition: Number(id),
    brokerIds,
  }));
  if (assignments.length > 0 && (partitions_count ?? replication_factor) !== undefined) {
    const message = 'replicas_assignments replaces partitions_count and replication_factor: leave these out';
    throw new MoldauError('INVALID_ARGUMENT', message);
  }
  if (replication_factor === 0)
    throw new MoldauError('INVALID_REPLICATION_FACTOR', 'a partition cannot have 0 replicas: give at least 1');
  return {
    name: topic_name,
    partitions: partitions_count,
    replicationFactor: replication_factor,
    assignments: assignments.length > 0 ? assignments : undefined,
    configs: configsOf(configs),
  };
}

function topicData(links: Links, name: string, partitionCount: number, replicationFactor: number): TopicData {
  return {
    ...links.resource('Topic', 'topics', name),
    topic_name: name,
    is_internal: isInternal(name),
    replication_factor: replicationFactor,
    partitions_count: partitionCount,
    partitions: links.to('topics', name, 'partitions'),
    configs: links.to('topics', name, 'configs'),
    partition_reassignments: links.to('topics', name, 'partitions', '-', 'reassignment'),
  };
}

/** Deletes records. All offsets are checked first, so that a wrong one deletes nothing. */
async function deleteRecords(scope: AdminScope, name: string, body: DeleteRecordsRequest): Promise<DeletedRecords> {
  const { client, admin, call } = scope;
  const topic = present((await topicsForRecordDeletion(client, [name], call))[0], 'the described topic');
  checkTopicId(topic, body.expected_topic_id);
  const seeks = await planSeek(admin, undefined, wantedCuts(topic, body), call);
  const deletions = seeks.map(({ partition, earliest, latest, target, to }) => {
    if (body.partitions !== 'all' && target > latest)
      throw new MoldauError(
        'INVALID_ARGUMENT',
        `partition ${partition} ends at offset ${latest}: give at most that, not ${target}`,
      );
    return { topic: name, expectedTopicId: topic.topicId, partition, before: to, records: to - earliest };
  });
  if (body.validate_only !== true) await admin.deleteRecords(deletions, call);
  return {
    topic_id: topic.topicId,
    loss: recordLossText([topic], deletions),
    data: deletions.map(({ partition, before, records }) => ({
      partition_id: partition,
      earliest_offset: Number(before),
      records_count: Number(records),
    })),
  };
}

function wantedCuts(
  topic: TopicDescription,
  { partitions, before_time_ms: timestamp }: DeleteRecordsRequest,
): WantedSeek[] {
  if (partitions === 'all') {
    const to: SeekTarget = timestamp === undefined ? { kind: 'end', minus: 0n } : { kind: 'time', timestamp };
    return topic.partitions.map(({ partition }) => ({ topic: topic.name, partition, to }));
  }
  if (timestamp !== undefined)
    throw new MoldauError('INVALID_ARGUMENT', 'before_time_ms replaces the offsets: give "all" as the partitions');
  if (new Set(partitions.map(({ partition_id }) => partition_id)).size < partitions.length)
    throw new MoldauError('INVALID_ARGUMENT', 'a partition is given twice: give each one once');
  return partitions.map(({ partition_id, before_offset }) => ({
    topic: topic.name,
    partition: partitionIn(topic, partition_id).partition,
    to: { kind: 'offset', offset: BigInt(before_offset) },
  }));
}
