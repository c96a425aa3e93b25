import type { RecordHeader } from '@moldau/records';
import type { PartitionName } from '../base/partition-name.ts';
import type { Message, RecordMetadata } from '../records/record.ts';

/** The part of Node's `TracingChannel` that the client uses. */
export interface TraceChannel<Context, Result = unknown> {
  /** While it is false, the client creates no context and does not call {@link tracePromise}. */
  readonly hasSubscribers: boolean;
  /** Calls `run` synchronously, and returns its outcome. */
  tracePromise<T extends Result>(run: () => Promise<T>, context: Context): Promise<T>;
}

/** The port to which a client reports its operations. */
export interface Tracing {
  /** A record, from the call until it is acknowledged or has failed. */
  readonly send: TraceChannel<SendContext, RecordMetadata>;
  /** The moment at which a loop gets messages. The wait for them is not included. */
  readonly receive: TraceChannel<ReceiveContext>;
  /** One call of the handler of `run` or of a worker. */
  readonly process: TraceChannel<ProcessContext>;
  /** A commit of offsets with its retries, also an automatic one. */
  readonly commit: TraceChannel<CommitContext>;
}

/** What tracing reports about a record that is sent. */
export interface SendContext {
  readonly topic: string;
  /** The record is sent with these headers. A subscriber may add some at the start. */
  readonly headers: RecordHeader[];
  readonly isTombstone: boolean;
}

/** What tracing reports about records that a consumer has received. */
export interface ReceiveContext {
  /** Undefined for a consumer with fixed partitions. */
  readonly group: string | undefined;
  /** At least one, all of the same partition. */
  readonly messages: readonly Message<unknown, unknown>[];
}

/** What tracing reports about one call of a handler. */
export interface ProcessContext {
  /** Undefined for a consumer with fixed partitions. */
  readonly group: string | undefined;
  readonly message: Message<unknown, unknown>;
}

/** What tracing reports about a commit of offsets. */
export interface CommitContext {
  readonly group: string;
  readonly offsets: readonly (PartitionName & { readonly offset: bigint })[];
}

/** Returns a handler that reports each call. */
export function tracedHandler<M extends Message<unknown, unknown>, More extends readonly unknown[]>(
  tracing: Tracing | undefined,
  group: string | undefined,
  handler: (message: M, ...more: More) => unknown,
): (message: M, ...more: More) => unknown {
  if (tracing === undefined) return handler;
  const { process } = tracing;
  return (message, ...more) =>
    process.hasSubscribers
      ? process.tracePromise(async () => await handler(message, ...more), { group, message })
      : handler(message, ...more);
}
