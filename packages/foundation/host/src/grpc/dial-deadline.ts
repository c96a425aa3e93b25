import type { Timer } from '@moldau/base';

/** A dial may take this many times its limit while TLS is set up. The peer is reachable then, and a new dial only adds to its work. */
const HANDSHAKE_FACTOR = 4;

/** Calls `expire` when a dial has taken too long. @param isInHandshake whether the peer has accepted a connection for TLS */
export function dialDeadline(msMax: number, dial: { isInHandshake(): boolean; expire(): void }): Timer {
  let left = HANDSHAKE_FACTOR;
  const judge = (): void => {
    if (left === 0) return;
    if (--left > 0 && dial.isInHandshake()) timer.refresh();
    else dial.expire();
  };
  // Read everything that arrived during a stall of this process before judging the dial.
  const timer = setTimeout(() => setImmediate(judge), msMax);
  return {
    cancel() {
      left = 0;
      clearTimeout(timer);
    },
  };
}
