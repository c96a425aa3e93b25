/** Partitions, their replicas and their reassignments, as Confluent's API shows them. */

import { z } from '@hono/zod-openapi';
import { offsetRanges } from '@moldau/admin-plans';
import { present } from '@moldau/base';
import type { OngoingReassignment, PartitionDescription } from '@moldau/client';
import type { Route } from '../../app/route.ts';
import { type AdminScope, adminRoute, requireFound } from '../admin-route.ts';
import type { Links } from '../links.ts';
import { findBroker, findTopic, partitionIn } from '../lookups.ts';
import { partitionRef } from '../outcomes.ts';
import { listOf } from '../shapes/resource.ts';
import { PartitionData, PartitionOffsets, ReassignmentData, ReplicaData } from '../shapes/topic.ts';

const PARTITIONS = '/topics/{topic_name}/partitions';
const PARTITION = `${PARTITIONS}/{partition_id}` as const;

type Partition = PartitionDescription & { readonly topic: string };
type PartitionRequest = AdminScope & { readonly path: { readonly topic_name: string; readonly partition_id: number } };

export function partitionRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'get',
        path: '/topics/-/partitions/-/reassignment',
        id: 'listAllReassignments',
        summary: 'List all reassignments in progress',
        response: listOf(ReassignmentData),
      },
      async (request) => request.links.list('Reassignment', await reassignments(request, [])),
    ),
    adminRoute(
      {
        method: 'get',
        path: `${PARTITIONS}/-/reassignment`,
        id: 'listTopicReassignments',
        summary: 'List the reassignments of a topic',
        response: listOf(ReassignmentData),
      },
      async (request) => request.links.list('Reassignment', await reassignments(request, [request.path.topic_name])),
    ),
    adminRoute(
      {
        method: 'get',
        path: `${PARTITION}/reassignment`,
        id: 'getReassignment',
        summary: 'Describe the reassignment of a partition',
        response: ReassignmentData,
      },
      async (request) => {
        const { topic_name, partition_id } = request.path;
        const ongoing = (await reassignments(request, [topic_name])).find((each) => each.partition_id === partition_id);
        return requireFound(ongoing, `partition ${partition_id} of ${topic_name} is not being reassigned`);
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: PARTITIONS,
        id: 'listPartitions',
        summary: 'List the partitions of a topic',
        response: listOf(PartitionData),
      },
      async (request) => {
        const { name: topic, partitions } = await findTopic(request, request.path.topic_name);
        return request.links.list(
          'Partition',
          partitions.map((each) => partitionData(request.links, { topic, ...each })),
        );
      },
    ),
    adminRoute(
      { method: 'get', path: PARTITION, id: 'getPartition', summary: 'Describe a partition', response: PartitionData },
      async (request) => partitionData(request.links, await findPartition(request)),
    ),
    adminRoute(
      {
        method: 'get',
        path: `${PARTITION}/offset`,
        id: 'getPartitionOffsets',
        summary: 'Show the start and the end of a partition',
        query: z.object({ offset_type: z.literal('earliest_and_latest').optional() }),
        response: PartitionOffsets,
      },
      async (request) => {
        const partition = await findPartition(request);
        const { earliest, latest } = present(
          (await offsetRanges(request.admin, [partition], request.call))[0],
          'the range',
        );
        return {
          ...request.links.resource('PartitionWithOffsets', ...pathOf(partition), 'offset'),
          ...partitionRef(partition),
          earliest_offset: Number(earliest),
          latest_offset: Number(latest),
        };
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: `${PARTITION}/replicas`,
        id: 'listReplicas',
        summary: 'List the replicas of a partition',
        response: listOf(ReplicaData),
      },
      async (request) => {
        const partition = await findPartition(request);
        return request.links.list(
          'Replica',
          partition.replicas.map((id) => replicaData(request.links, partition, id)),
        );
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: `${PARTITION}/replicas/{broker_id}`,
        id: 'getReplica',
        summary: 'Describe a replica',
        response: ReplicaData,
      },
      async (request) => {
        const partition = await findPartition(request);
        const { broker_id } = request.path;
        const message = `the partition has replicas on ${partition.replicas.join(', ')}, not on broker ${broker_id}`;
        return replicaData(
          request.links,
          partition,
          requireFound(
            partition.replicas.find((id) => id === broker_id),
            message,
          ),
        );
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: '/brokers/{broker_id}/partition-replicas',
        id: 'listBrokerReplicas',
        summary: 'List the replicas of a broker',
        response: listOf(ReplicaData),
      },
      async (request) => {
        const { admin, call, links, path } = request;
        const { brokerId } = await findBroker(request, path.broker_id);
        const held = (await admin.describeTopics([], call)).flatMap(({ name: topic, partitions }) =>
          partitions.filter(({ replicas }) => replicas.includes(brokerId)).map((each) => ({ topic, ...each })),
        );
        return links.list(
          'Replica',
          held.map((each) => replicaData(links, each, brokerId)),
        );
      },
    ),
  ];
}

async function findPartition(request: PartitionRequest): Promise<Partition> {
  const topic = await findTopic(request, request.path.topic_name);
  return { topic: topic.name, ...partitionIn(topic, request.path.partition_id) };
}

function pathOf({ topic, partition }: Partition | OngoingReassignment) {
  return ['topics', topic, 'partitions', partition];
}

function partitionData(links: Links, partition: Partition) {
  const path = pathOf(partition);
  return {
    ...links.resource('Partition', ...path),
    ...partitionRef(partition),
    ...(partition.leaderId >= 0 && { leader: links.to(...path, 'replicas', partition.leaderId) }),
    replicas: links.to(...path, 'replicas'),
    reassignment: links.to(...path, 'reassignment'),
  };
}

function replicaData(links: Links, partition: Partition, brokerId: number) {
  return {
    ...links.resource('Replica', ...pathOf(partition), 'replicas', brokerId),
    ...partitionRef(partition),
    broker_id: brokerId,
    is_leader: partition.leaderId === brokerId,
    is_in_sync: partition.isr.includes(brokerId),
    broker: links.to('brokers', brokerId),
  };
}

async function reassignments({ admin, call, links }: AdminScope, topics: readonly string[]) {
  return (await admin.listPartitionReassignments(topics, call)).map((each) => ({
    ...links.resource('Reassignment', ...pathOf(each), 'reassignment'),
    ...partitionRef(each),
    adding_replicas: [...each.addingReplicas],
    removing_replicas: [...each.removingReplicas],
    replicas: links.to(...pathOf(each), 'replicas'),
  }));
}
