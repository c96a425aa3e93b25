/** What the HTTP/2 sessions of callers and servers have in common. */
import type { Http2Session, SessionOptions } from 'node:http2';

/**
 * Maximum unread bytes in transit, per stream and per connection. The default of 64 KiB allows 1.3 MB/s at 50 ms
 * between data centers; 8 MiB allows 160 MB/s.
 */
const FLOW_CONTROL_WINDOW_BYTES = 8 * 1024 * 1024;

/**
 * A node opens one or two streams on a connection, a client one of each kind. Further calls wait. Each stream may hold
 * half a message and unread responses.
 */
export const STREAMS_PER_CONNECTION_MAX = 256;

/**
 * A connection to a silent peer is closed after the sum of both. Sessions and leases detect the silence earlier. This
 * only cleans up, so it is long enough for an event loop that stalls.
 */
const KEEPALIVE_INTERVAL_MS = 10_000;
const KEEPALIVE_TIMEOUT_MS = 20_000;

/** Node's limit of 10 MB counts unsent messages, and resets new streams above it. The streams have their own limits. */
export const SESSION_OPTIONS: SessionOptions = { maxSessionMemory: Number.MAX_SAFE_INTEGER };

/** Gives a connection its full windows and number of streams. */
export function widen(session: Http2Session): void {
  session.settings({ initialWindowSize: FLOW_CONTROL_WINDOW_BYTES, maxConcurrentStreams: STREAMS_PER_CONNECTION_MAX });
  session.setLocalWindowSize(FLOW_CONTROL_WINDOW_BYTES);
}

/**
 * Pings the peer, and destroys the session if no response comes.
 *
 * @param isInUse servers of gRPC may close a connection that sends pings without a call
 */
export function keepAlive(session: Http2Session, isInUse: () => boolean): void {
  let timer: NodeJS.Timeout | undefined;
  const after = (delayMs: number, run: () => void): void => {
    clearTimeout(timer);
    if (!session.destroyed) timer = setTimeout(run, delayMs).unref();
  };
  const wait = (): void => after(KEEPALIVE_INTERVAL_MS, ping);
  const ping = (): void => {
    if (session.destroyed || !(session.closed || isInUse())) {
      wait();
      return;
    }
    // Node sends no ping on a session that only finishes its calls, so such a session ends here too.
    after(KEEPALIVE_TIMEOUT_MS, () => session.destroy());
    session.ping((error) => {
      if (error === null) wait();
    });
  };
  session.once('close', () => clearTimeout(timer));
  wait();
}
