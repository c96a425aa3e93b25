import type { UnaryMethod } from '@moldau/base';
import {
  describeCluster,
  describeShareGroupOffsets,
  type RequestInput,
  type ResponseOf,
  shareGroupHeartbeat,
} from '@moldau/kafka-protocol';
import { json } from '../../records/codec.ts';
import { unlessMissing } from '../connection/missing-requests.ts';
import { type KafkaCall, kafkaCall, throwRejectionOf } from './kafka-call.ts';

export type ShareHeartbeatResponse = ResponseOf<typeof shareGroupHeartbeat>;

/** The heartbeat of a share group. Only the Kafka protocol has it: members of the gRPC API need no coordinator. */
export const SHARE_HEARTBEAT: UnaryMethod<RequestInput<typeof shareGroupHeartbeat>, ShareHeartbeatResponse> = {
  kind: 'unary',
  path: shareGroupHeartbeat.name,
  request: json(),
  response: json(),
};

/** The stored start offsets of a share group, from its coordinator. */
export const SHARE_OFFSETS: UnaryMethod<
  RequestInput<typeof describeShareGroupOffsets>,
  ResponseOf<typeof describeShareGroupOffsets>
> = {
  kind: 'unary',
  path: describeShareGroupOffsets.name,
  request: json(),
  response: json(),
};

/** Whether the cluster delays jobs. Only Moldau answers the question, which is a tagged field of DescribeCluster. */
export const HAS_DELAYS: UnaryMethod<undefined, boolean> = {
  kind: 'unary',
  path: describeCluster.name,
  request: json(),
  response: json(),
};

export const SHARE_CALLS: readonly KafkaCall[] = [
  kafkaCall(SHARE_HEARTBEAT, (request, context) => context.ask(shareGroupHeartbeat, () => request)),
  kafkaCall(SHARE_OFFSETS, (request, context) => context.ask(describeShareGroupOffsets, () => request)),
  kafkaCall(HAS_DELAYS, async (_, context) => {
    const request = { includeClusterAuthorizedOperations: false, asksForDelays: true };
    const response = await unlessMissing(context.ask(describeCluster, () => request));
    if (response !== undefined) throwRejectionOf(describeCluster, response);
    return response?.hasDelays ?? false;
  }),
];
