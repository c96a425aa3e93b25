import type { UnaryMethod } from '@moldau/base';
import {
  describeShareGroupOffsets,
  type RequestInput,
  type ResponseOf,
  shareGroupHeartbeat,
} from '@moldau/kafka-protocol';
import { json } from '../../records/codec.ts';
import { type KafkaCall, kafkaCall } from './kafka-call.ts';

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

export const SHARE_CALLS: readonly KafkaCall[] = [
  kafkaCall(SHARE_HEARTBEAT, (request, context) => context.ask(shareGroupHeartbeat, () => request)),
  kafkaCall(SHARE_OFFSETS, (request, context) => context.ask(describeShareGroupOffsets, () => request)),
];
