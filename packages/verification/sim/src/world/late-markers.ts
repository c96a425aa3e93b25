import { CoordinationService, type WriteTransactionMarkersRequest } from '@moldau/proto';
import type { Tap } from './tapped-rpc.ts';

/**
 * Markers of transactions that arrive a second time, as if the first attempt of the request had been held up on its way.
 * Those of the old protocol do not, because they can end the next transaction, in Kafka too.
 */
export class LateMarkers {
  /** Draws how much later they arrive, in ms; undefined while there are none. */
  delayMs: (() => number) | undefined;
  readonly tap: Tap = {
    repeats: (path, request) => (isMarkers(path, request) && !keepsEpoch(request) ? this.delayMs?.() : undefined),
  };
}

/** The path determines the message type. */
function isMarkers(path: string, _request: unknown): _request is WriteTransactionMarkersRequest {
  return path === CoordinationService.writeTransactionMarkers.path;
}

function keepsEpoch({ markers }: WriteTransactionMarkersRequest): boolean {
  return markers.some((each) => each.keepsEpoch);
}
