import { NO_ERROR, type NodeId } from '@moldau/base';
import { ControllerService, type HeartbeatRequest, type HeartbeatResponse } from '@moldau/proto';
import type { Ghost } from '../../ghost/ghost.ts';
import type { Tap } from '../tapped-rpc.ts';

interface Beat {
  readonly brokerId: NodeId;
  readonly brokerEpoch: number;
  readonly leftMs: number;
}

interface TapContext {
  readonly ghost: Ghost;
  readonly nowMs: number;
  readonly brokers: ReadonlyMap<NodeId, { readonly process: { readonly clockRate: number } }>;
}

/**
 * Records how long each broker's lease lasts in true time. A lease starts when the broker sends a heartbeat that a
 * controller then answers. The broker measures it with its own clock, which may be slow.
 */
export function leaseTap(world: TapContext): Tap {
  const beats = new WeakMap<object, Map<number, Beat>>();
  return {
    sent(path, message, stream) {
      if (!isHeartbeat(path, message)) return;
      const { brokerId, brokerEpoch, sequence } = message;
      const ofStream = beats.get(stream) ?? new Map<number, Beat>();
      beats.set(stream, ofStream);
      ofStream.set(sequence, { brokerId, brokerEpoch, leftMs: world.nowMs });
    },
    heard(path, message, stream) {
      if (!isEcho(path, message) || message.errorCode !== NO_ERROR) return;
      const beat = beats.get(stream)?.get(message.sequence);
      if (beat === undefined) return;
      const { brokerId, brokerEpoch, leftMs } = beat;
      const clockRate = world.brokers.get(brokerId)?.process.clockRate ?? 1;
      world.ghost.leaseRenewed(brokerId, brokerEpoch, leftMs + message.sessionTimeoutMs / clockRate);
    },
  };
}

/** The path determines the message type. */
function isHeartbeat(path: string, _message: unknown): _message is HeartbeatRequest {
  return path === ControllerService.heartbeat.path;
}

/** The path determines the message type. */
function isEcho(path: string, _message: unknown): _message is HeartbeatResponse {
  return path === ControllerService.heartbeat.path;
}
