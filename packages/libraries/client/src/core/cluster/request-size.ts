/** The size of produce requests. Some brokers close the connection when one is too large, and give no reason. */

import { utf8Encode } from '@moldau/base';
import type { ProduceRequest } from '@moldau/proto';

/** A message of a produce stream. The Kafka protocol divides it into requests of at most this size on the wire. */
export interface BoundedProduceRequest extends ProduceRequest {
  readonly requestBytesMax: number;
}

/** Larger requests gain nothing and delay those behind them. Event Hubs accepts a little less than 1 MiB. */
export const REQUEST_BYTES_DEFAULTS = { grpc: 1_048_576, kafka: 1_000_000 } as const;

/** Most bytes around a batch in any version: its topic with a name of 249 characters, its partition, and lengths. */
export const BATCH_FRAMING_BYTES_MAX = 270;
/** Most bytes of a request's length, header and own fields in any version, without the two ids. */
const REQUEST_FRAMING_BYTES_MAX = 32;

/** Returns the most bytes that a request without batches has. */
export function emptyRequestBytes(ids: { readonly clientId: string; readonly transactionalId: string }): number {
  return REQUEST_FRAMING_BYTES_MAX + utf8Encode(ids.clientId + ids.transactionalId).length;
}
