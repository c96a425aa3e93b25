import type { Logger } from '@moldau/base';
import {
  NodeByteStreams,
  NodeRandom,
  NodeTimers,
  nativeChecksum,
  nodeCompression,
  pinoLogger,
  systemClock,
} from '@moldau/host';
import { GrpcRpc } from '@moldau/rpc';
import { Client, type ClientOptions } from './client.ts';

export interface NodeClientOptions extends ClientOptions {
  /** Default: warnings and errors on standard error, as text in a terminal and as JSON lines elsewhere. */
  readonly logger?: Logger;
}

/**
 * Creates a client with Node's clock, network and compression. No other file of this package depends on Node.
 *
 * @throws MoldauError INVALID_ARGUMENT, ABORTED
 */
export function createClient(options: NodeClientOptions): Client {
  const logger = options?.logger ?? pinoLogger({ level: 'warn' });
  const ports = {
    clock: systemClock,
    timers: new NodeTimers(systemClock),
    random: new NodeRandom(),
    rpc: new GrpcRpc(systemClock, logger),
    byteStreams: new NodeByteStreams(),
    checksum: nativeChecksum,
    compression: nodeCompression,
    logger,
  };
  return new Client(ports, options);
}
