/** The records of a partition as server-sent events. */
import { LogTruncatedError, MoldauError } from '@moldau/client';
import { partsOf, unlessError } from '@moldau/client/parts';
import { eventStream, type ServerEvent } from '@moldau/http';
import type { Scope } from '../app/route.ts';
import { formOf, type SharedEvents } from '../app/shared-events.ts';
import type { Slots } from '../app/slots.ts';
import type { FormatQuery } from '../decode/shapes.ts';
import { eventId } from './event-id.ts';
import { epochBefore, epochEnds, narrowed, type Position, truncationIn } from './position.ts';
import { isPosition, type Reading, rangeOf, type Start } from './read-partition.ts';
import type { Following, SharedConsumers } from './shared-consumers.ts';

/** A stream waits so long for each answer about epochs. */
const EPOCH_MS_MAX = 5_000;

/** What the streams of a server have in common. */
export interface PartitionStreams {
  readonly consumers: Slots;
  readonly streams: Slots;
  readonly reads: SharedConsumers;
  readonly events: SharedEvents;
}

type StreamRequest = Scope & { readonly query: FormatQuery };

/** Answers with an event for each record, without end. @throws HttpError, MoldauError */
export async function streamPartition(
  request: StreamRequest,
  shared: PartitionStreams,
  { wanted, from }: { readonly wanted: Omit<Reading, 'client'>; readonly from: Start },
): Promise<Response> {
  const { c, caller, client, signal } = request;
  const { topic } = wanted;
  shared.consumers.checkRoom();
  shared.streams.take(signal);
  const { start } = await rangeOf({ ...wanted, client, signal }, from);
  const following = {
    ...wanted,
    caller,
    topicId: partsOf(client).metadata.topic(topic)?.topicId ?? '',
    onCloseFailure: (err: unknown): void => c.env.logger.error('gateway.read_close_failed', { topic, err }),
  };
  return eventStream(c, () => events(request, shared, { following, from, start }));
}

async function* events(
  { decoder, query }: StreamRequest,
  shared: PartitionStreams,
  { following, from, start }: { readonly following: Following; readonly from: Start; readonly start: number },
): AsyncGenerator<ServerEvent | Uint8Array> {
  const { topic, partition, signal } = following;
  const call = { signal, timeoutMs: EPOCH_MS_MAX };
  let position: Position = { offset: start, leaderEpoch: isPosition(from) ? from.leaderEpoch : -1 };
  let earlier = (isPosition(from) && from.earlier) || [];
  const idOf = (at: Position): string => eventId({ ...at, earlier });
  // A stream from `latest` that breaks before its first record must not continue at a later end.
  yield { id: idOf(position) };
  if (position.leaderEpoch < 0 && start > 0 && from !== 'earliest') {
    const asked = probing(following, (client) => epochBefore(client, { topic, partition, offset: start }, call));
    position = { offset: start, leaderEpoch: (await unlessError('TIMED_OUT', asked)) ?? -1 };
    if (position.leaderEpoch >= 0) yield { id: idOf(position) };
  }
  let form: string | undefined;
  try {
    for await (const page of shared.reads.follow(following, position)) {
      const { leaderEpoch } = page.end;
      if (leaderEpoch > Math.max(position.leaderEpoch, 0)) {
        earlier = epochEnds([position, ...earlier]);
        form = undefined;
      }
      position = page.end;
      form ??= formOf(query) + earlier.map(eventId).join();
      yield await shared.events.of(page, form, async () =>
        // Applications read the id of a record as its offset. An id alone reaches no listener, but a browser sends it back.
        (await decoder.decode(page.messages, query)).flatMap((data) => [
          { id: String(data.offset), data },
          { id: idOf({ offset: data.offset + 1, leaderEpoch }) },
        ]),
      );
    }
  } catch (cause) {
    if (!(cause instanceof LogTruncatedError)) throw cause;
    const { offset, isUpperBound } = await probing(following, (client) =>
      narrowed(client, truncationIn(cause), { topic, partition, earlier }, call),
    );
    earlier = earlier.filter((end) => end.offset < offset);
    // A browser connects again by itself, and then gets the records that have replaced the lost ones.
    yield { id: idOf({ offset, leaderEpoch: -1 }) };
    const message = `partition ${partition} of topic ${topic} lost its records from offset ${offset} on, by an unclean election or a restore: connect again with Last-Event-ID ${offset - 1} to get those that it has now`;
    const doubt = '. It may have other records before that offset too: read from an earlier one to miss none';
    throw new MoldauError('LOG_TRUNCATED', isUpperBound ? message + doubt : message, { cause });
  }
}

/** Runs a question that needs a consumer for a moment. */
async function probing<T>({ caller }: Following, ask: (client: Reading['client']) => Promise<T>): Promise<T> {
  const done = new AbortController();
  try {
    return await ask(caller.clientWithRoom(done.signal));
  } finally {
    done.abort();
  }
}
