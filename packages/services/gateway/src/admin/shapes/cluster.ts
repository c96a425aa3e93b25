import { z } from '@hono/zod-openapi';
import { gaps, Link, Long, resource } from './resource.ts';

/** `GET /v3/clusters` lists it, `GET ~` returns it. In paths, `-` stands for the id of the cluster. */
export const ClusterData = z
  .object({
    ...resource,
    controller: Link.optional(),
    acls: Link,
    brokers: Link,
    broker_configs: Link,
    consumer_groups: Link,
    topics: Link,
    partition_reassignments: Link,
  })
  .openapi('ClusterData');
export type ClusterData = z.infer<typeof ClusterData>;

/** `GET ~/brokers`, `GET ~/brokers/{broker_id}` */
export const BrokerData = z
  .object({
    ...resource,
    broker_id: z.int(),
    host: z.string().nullable(),
    port: z.int().nullable(),
    rack: z.string().nullable(),
    configs: Link,
    partition_replicas: Link,
  })
  .openapi('BrokerData');
export type BrokerData = z.infer<typeof BrokerData>;

export const Traffic = z
  .object({
    bytes_in_per_second: z.number(),
    bytes_out_per_second: z.number(),
    records_in_per_second: z.number(),
  })
  .openapi('Traffic');
export type Traffic = z.infer<typeof Traffic>;

export const BrokerSummary = z
  .object({
    broker_id: z.int(),
    state: z.enum(['ACTIVE', 'CORDONED', 'DEMOTED', 'STOPPING', 'FENCED']),
    grpc_address: z.string().nullable(),
    kafka_address: z.string().nullable(),
    rack: z.string().nullable(),
    unit: z.int().nullable().describe('The unit of which the broker is a shard: the id of its first shard.'),
    leaders_count: z.int(),
    replicas_count: z.int(),
    out_of_sync_replicas_count: z.int(),
    size_bytes: Long.nullable(),
    directories: z
      .array(
        z.object({
          path: z.string(),
          problem: z.string().nullable(),
          total_bytes: Long.nullable(),
          usable_bytes: Long.nullable(),
        }),
      )
      .nullable(),
    traffic: Traffic.nullable(),
  })
  .openapi('BrokerSummary');
export type BrokerSummary = z.infer<typeof BrokerSummary>;

export const Quorum = z
  .object({
    leader_id: z.int().nullable(),
    epoch: z.int(),
    commit_offset: Long,
    members: z.array(
      z.object({
        node_id: z.int(),
        role: z.enum(['LEADER', 'VOTER', 'OBSERVER']),
        state: z
          .enum(['ACTIVE', 'SILENT', 'UNKNOWN'])
          .openapi({ description: 'Whether it answers the active controller.' }),
        address: z.string(),
        log_end_offset: Long.nullable(),
        last_contact_ms: z.number().nullable(),
      }),
    ),
  })
  .openapi('Quorum');
export type Quorum = z.infer<typeof Quorum>;

const subjects = {
  node_ids: z.array(z.int()),
  topics: z
    .array(z.object({ topic_name: z.string(), partition_ids: z.array(z.int()) }))
    .openapi({ description: 'The first 100 partitions.' }),
  partitions_count: z.int(),
};

export const ProblemSubject = z
  .object({
    kind: z.enum(['group', 'queue', 'transaction', 'connector', 'application', 'mirror', 'topic', 'broker']),
    name: z.string(),
  })
  .openapi('ProblemSubject');
export type ProblemSubject = z.infer<typeof ProblemSubject>;

export const Problem = z
  .object({
    kind: z.string().openapi({ example: 'under-replicated' }),
    severity: z.enum(['ERROR', 'WARNING']),
    message: z.string().openapi({ example: 'the replicas on broker 2 are not up to date' }),
    cause: z.string().openapi({ description: 'Empty if it is unknown.' }),
    since_ms: Long.nullable(),
    is_since_exact: z.boolean().openapi({ description: 'False if the problem may have begun earlier.' }),
    next_step: z.string(),
    subject: ProblemSubject.nullable(),
    affected: z.array(ProblemSubject).openapi({ description: 'What suffers from it, such as the group of a sink.' }),
    record: z
      .object({ topic_name: z.string(), partition_id: z.int(), offset: Long })
      .nullable()
      .openapi({ description: 'The record at which the flow stops.' }),
    ...subjects,
  })
  .openapi('Problem');
export type Problem = z.infer<typeof Problem>;

/** `GET ~/problems`. All is well only if `data` and `gaps` are empty. */
export const ProblemList = z
  .object({
    time_ms: Long,
    data: z.array(Problem).openapi({ description: 'The most severe first.' }),
    checked: z.array(z.object({ kind: ProblemSubject.shape.kind, count: z.int() })),
    ...gaps,
  })
  .openapi('ProblemList');
export type ProblemList = z.infer<typeof ProblemList>;

/** `GET ~/overview` */
export const Overview = z
  .object({
    ...resource,
    time_ms: Long,
    controller_id: z.int().nullable(),
    brokers: z.array(BrokerSummary),
    quorum: Quorum.nullable(),
    topics_count: z.int(),
    partitions_count: z.int(),
    offline_partitions_count: z.int(),
    under_replicated_partitions_count: z.int(),
    moving_partitions_count: z.int(),
    unpreferred_leaders_count: z.int(),
    size_bytes: Long.nullable(),
    traffic: Traffic.nullable(),
    problems: z.array(Problem),
    unchecked: gaps.gaps.openapi({ description: 'What may have problems that are not listed.' }),
    ...gaps,
  })
  .openapi('Overview');
export type Overview = z.infer<typeof Overview>;

export const EventData = z
  .object({
    id: z.string(),
    kind: z.string().openapi({ example: 'leader-elected' }),
    time_ms: Long,
    last_time_ms: Long,
    count: z.int().openapi({ description: 'How often it happened between the two times.' }),
    message: z.string().openapi({ example: 'broker 3 became the leader' }),
    cause: z.string().openapi({ description: 'Empty if it is unknown.' }),
    consumer_group_id: z.string().nullable(),
    ...subjects,
  })
  .openapi('EventData');
export type EventData = z.infer<typeof EventData>;

/** `GET ~/events?kind=A,B&topic_name=&partition_id=&consumer_group_id=&node_id=&since_ms=&until_ms=&limit=&after=` */
export const EventList = z
  .object({
    data: z.array(EventData).openapi({ description: 'The newest first.' }),
    next: z.string().nullable().openapi({ description: 'The value of `after` for older events.' }),
    complete_since_ms: Long.openapi({ description: 'Earlier events were dropped or never recorded.' }),
    ...gaps,
  })
  .openapi('EventList');
export type EventList = z.infer<typeof EventList>;
