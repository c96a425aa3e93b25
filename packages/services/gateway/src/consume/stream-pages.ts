/** Turns the batches of a consumer into the pages that streams write. */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { present } from '@moldau/base';
import type { Client, Consumer, Message, MessageBatch } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { Page } from './page.ts';
import type { Position } from './position.ts';

/** Records that are decoded for one write of a stream. A batch may have many more. */
const PAGE = { max_records: 500, max_bytes: 256 * 1024 };
/** The longest time for which a page collects batches that have arrived already. */
const GATHER_MS_MAX = 50;

type Batch = MessageBatch<Uint8Array, Uint8Array>;

/** Records of one leader epoch. There is at least one. */
export interface StreamPage {
  readonly messages: readonly Message[];
  /** The position after them. */
  readonly end: Position;
  /** The ids under which the consumer has read the topic, the latest first. An undelete gives it another. */
  readonly topicIds: readonly string[];
}

/** Yields the records of a consumer of one partition. Waiting batches share a page, so readers catch up with few writes. */
export async function* streamPages(client: Client, consumer: Consumer): AsyncGenerator<StreamPage> {
  const { metadata } = partsOf(client);
  const batches = consumer.batches();
  let pending: Promise<IteratorResult<Batch>> | undefined;
  let topicIds: readonly string[] = [];
  let logEpoch: number | undefined;
  for (let next = await batches.next(); !next.done; next = await (pending ?? batches.next())) {
    const { topic, leaderEpoch = -1 } = next.value;
    // A batch that has waited may be older than the metadata. An undeleted topic goes on with another id and epoch.
    if (leaderEpoch !== logEpoch) {
      topicIds = [...new Set([metadata.topic(topic)?.topicId ?? '', ...topicIds])];
      logEpoch = leaderEpoch;
    }
    const gathered = await gather(next.value, batches);
    pending = gathered.pending;
    for (let at = 0; at < gathered.messages.length; ) {
      const page = new Page(PAGE);
      at += page.add(gathered.messages.slice(at, at + PAGE.max_records));
      const offset = Number(present(page.messages.at(-1), 'the last record').offset) + 1;
      yield { messages: page.messages, end: { offset, leaderEpoch }, topicIds };
    }
  }
}

/** Adds the batches of the same epoch that follow at once. `pending` is the read whose result it has not used. */
async function gather(
  first: Batch,
  batches: AsyncIterator<Batch>,
): Promise<{ readonly messages: readonly Message[]; readonly pending?: Promise<IteratorResult<Batch>> }> {
  const messages = [...first.messages];
  const room = new Page(PAGE);
  const endMs = performance.now() + GATHER_MS_MAX;
  room.add(messages);
  for (let last = first; !room.isFull && hasMore(last) && performance.now() < endMs; ) {
    const pending = batches.next();
    // A consumer lets one turn pass before a batch that it has. The caller gets a failure from `pending`.
    const next = await Promise.race([pending, sleep(1).then(() => nextTurn(undefined))]).catch(() => undefined);
    if (next?.done !== false || next.value.leaderEpoch !== first.leaderEpoch) return { messages, pending };
    last = next.value;
    room.add(last.messages);
    for (const message of last.messages) messages.push(message);
  }
  return { messages };
}

/** The one offset that follows the records of a transaction is its marker. */
function hasMore({ messages, highWatermark }: Batch): boolean {
  return highWatermark - (messages.at(-1)?.offset ?? highWatermark) > 2n;
}
