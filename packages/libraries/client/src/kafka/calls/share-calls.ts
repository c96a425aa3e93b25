import type { UnaryMethod } from '@moldau/base';
import { type RequestInput, type ResponseOf, shareGroupHeartbeat } from '@moldau/kafka-protocol';
import { json } from '../../codec.ts';
import { type KafkaCall, kafkaCall } from '../kafka-call.ts';

export type ShareHeartbeatResponse = ResponseOf<typeof shareGroupHeartbeat>;

/** The heartbeat of a share group. Only the Kafka protocol has it: members of the gRPC API need no coordinator. */
export const SHARE_HEARTBEAT: UnaryMethod<RequestInput<typeof shareGroupHeartbeat>, ShareHeartbeatResponse> = {
  kind: 'unary',
  path: shareGroupHeartbeat.name,
  request: json(),
  response: json(),
};

export const SHARE_CALLS: readonly KafkaCall[] = [
  kafkaCall(SHARE_HEARTBEAT, (request, context) => context.ask(shareGroupHeartbeat, () => request)),
];
