import type { ServerHttp2Session } from 'node:http2';
import type { ChannelOptions } from '@grpc/grpc-js';

/** Header with the client id of the caller. */
export const CLIENT_ID_HEADER = 'moldau-client-id';
/** It is not `x-forwarded-for`, to which a service mesh adds addresses. */
export const FORWARDED_FOR_HEADER = 'moldau-forwarded-for';

/**
 * The largest useful message contains one append of 32 MiB, the limit of a journal frame, 1 MiB of other batches, and
 * the responses of a turn. This is a limit against malicious lengths, not a target: a half-received message may take
 * this much memory.
 */
export const MESSAGE_BYTES_MAX: number = 40 * 1024 * 1024;

/**
 * Maximum unread bytes in transit, per stream and per connection. The default of 64 KiB allows 1.3 MB/s at 50 ms
 * between data centers; 8 MiB allows 160 MB/s.
 */
export const FLOW_CONTROL_WINDOW_BYTES: number = 8 * 1024 * 1024;

/**
 * A node opens one or two streams on a connection, a client one of each kind. Further calls wait. Each stream may hold
 * half a message and unread responses.
 */
const STREAMS_PER_CONNECTION_MAX = 256;

/**
 * A connection to a silent peer is closed after the sum of both. Sessions and leases detect the silence earlier. This
 * only cleans up, so it is long enough for an event loop that stalls.
 */
export const KEEPALIVE_INTERVAL_MS = 10_000;
export const KEEPALIVE_TIMEOUT_MS = 20_000;

/** Limits of the pause between connection attempts. A peer that returns is found within the longest pause. */
const RECONNECT_PAUSE_MS_MIN = 20;
const RECONNECT_PAUSE_MS_MAX = 200;

const COMMON_OPTIONS: ChannelOptions = {
  'grpc.max_receive_message_length': MESSAGE_BYTES_MAX,
  'grpc.max_send_message_length': MESSAGE_BYTES_MAX,
  'grpc.keepalive_time_ms': KEEPALIVE_INTERVAL_MS,
  'grpc.keepalive_timeout_ms': KEEPALIVE_TIMEOUT_MS,
};

/** Channelz stays enabled: without it grpc-js has no list of its sessions, and a forced shutdown closes none. */
export const SERVER_OPTIONS: ChannelOptions = {
  ...COMMON_OPTIONS,
  'grpc.max_concurrent_streams': STREAMS_PER_CONNECTION_MAX,
};

export const CLIENT_OPTIONS: ChannelOptions = {
  ...COMMON_OPTIONS,
  'grpc.enable_channelz': 0,
  // Or an idle connection would outlive its peer's machine, and hold up the first calls after the peer's return.
  'grpc.keepalive_permit_without_calls': 1,
  // Use a separate connection for each channel, even to the same address.
  'grpc.use_local_subchannel_pool': 1,
  'grpc-node.flow_control_window': FLOW_CONTROL_WINDOW_BYTES,
  'grpc.initial_reconnect_backoff_ms': RECONNECT_PAUSE_MS_MIN,
  'grpc.max_reconnect_backoff_ms': RECONNECT_PAUSE_MS_MAX,
  // The caller decides which messages may be sent twice.
  'grpc.enable_retries': 0,
  // A proxy in the environment is for the web, not for the nodes of a cluster.
  'grpc.enable_http_proxy': 0,
};

/** Gives an accepted connection its full windows and number of streams. */
export function widen(session: ServerHttp2Session): void {
  session.settings({ initialWindowSize: FLOW_CONTROL_WINDOW_BYTES, maxConcurrentStreams: STREAMS_PER_CONNECTION_MAX });
  session.setLocalWindowSize(FLOW_CONTROL_WINDOW_BYTES);
}
