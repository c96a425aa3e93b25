import type { Call } from '@moldau/admin-plans';
import type { AbortSignalLike } from '@moldau/base';
import { type Client, MoldauError, type OffsetAndMetadata, type Producer, type ProducerRecord } from '@moldau/client';
import { abortable, groupCommitter, partsOf } from '@moldau/client/parts';
import {
  DELIVER_AFTER,
  DELIVER_AT,
  JOB_ID,
  JOB_RESENT,
  letterTimestamp,
  resentGroupOf,
  withAddress,
  withoutAddress,
} from '@moldau/records';
import { epochEnds, type Position } from '../consume/position.ts';
import { hasRecord, type Letter, type Letters, ownHeaders, type Place } from './letters.ts';
import { withRange, writeRanges } from './resent-ranges.ts';

/** Letters and bytes that are sent before the progress is stored. At most these are doubled after a failure. */
const STEP_LETTERS_MAX = 1_000;
const STEP_BYTES_MAX = 8 * 1024 * 1024;
/** A record may fit its topic only when it is compressed. Every consumer reads gzip. */
const COMPRESSION = 'gzip';
const COMMIT_TIMEOUT_MS = 15_000;
/** A cluster with too few brokers for the topic of transactions never begins one. The wait then ends with ABORTED. */
const BEGIN_MS_MAX = 10_000;
const WITHOUT_TRANSACTIONS = ['TRANSACTIONAL_ID_AUTHORIZATION_FAILED', 'UNSUPPORTED_VERSION', 'ABORTED'];

/** Sends the records of one step, and stores how far the letters are done. */
export interface LetterSender extends AsyncDisposable {
  /** Whether both happen in one transaction. */
  readonly isTransactional: boolean;
  step(
    records: readonly (readonly [topic: string, record: ProducerRecord])[],
    offsets: readonly OffsetAndMetadata[],
  ): Promise<void>;
}

/** Returns a sender without transactions. It has no signal: after Ctrl-C, what was sent must still be stored. */
function plainSender(client: Client, topic: string): LetterSender {
  const producer = client.producer({ compression: COMPRESSION });
  return {
    isTransactional: false,
    async step(records, offsets) {
      await Promise.all(records.map(([to, record]) => producer.send(to, record)));
      await client.admin().alterGroupOffsets(resentGroupOf(topic), offsets);
    },
    [Symbol.asyncDispose]: () => producer.close(),
  };
}

/**
 * Returns a sender with transactions if the caller and the cluster allow them. It has fenced the earlier ones of the topic, so
 * ranges that are read afterwards are final.
 *
 * @param keyedTopics targets with `key.index`. They take no transactions, so their letters are sent beside them.
 * @throws MoldauError
 */
export async function openSender(
  client: Client,
  topic: string,
  signal: AbortSignalLike,
  keyedTopics: readonly string[] = [],
): Promise<LetterSender> {
  const id = resentGroupOf(topic);
  const producer: Producer = client.producer({ transactionalId: id, compression: COMPRESSION });
  try {
    await abortable(
      producer.transaction(() => undefined, { signal: AbortSignal.timeout(BEGIN_MS_MAX) }),
      signal,
    );
  } catch (error) {
    await producer.close({ drain: false });
    if (error instanceof MoldauError && !signal.aborted && WITHOUT_TRANSACTIONS.includes(error.code))
      return plainSender(client, topic);
    throw error;
  }
  const committer = groupCommitter(partsOf(client), id, COMMIT_TIMEOUT_MS);
  const plain = client.producer({ compression: COMPRESSION });
  return {
    isTransactional: keyedTopics.length === 0,
    step: (records, offsets) =>
      producer
        .transaction(async (transaction) => {
          // The offsets go first: workers that read uncommitted records would run the jobs of a step that cannot be stored.
          await transaction.commitOffsets(committer, offsets);
          await Promise.all(
            records.map(([to, record]) => (keyedTopics.includes(to) ? plain : transaction).send(to, record)),
          );
        })
        .catch(adviseOfHiddenIndex),
    async [Symbol.asyncDispose]() {
      await Promise.all([producer.close(), plain.close()]);
    },
  };
}

/** The broker's advice is for programs. @throws the error */
function adviseOfHiddenIndex(error: unknown): never {
  if (
    !(
      error instanceof MoldauError &&
      error.code === 'INVALID_RECORD' &&
      error.message.includes('takes no transactions')
    )
  )
    throw error;
  const { code, topic } = error;
  throw new MoldauError(code, `topic ${topic} has key.index: to send letters there, you need DescribeConfigs on it`, {
    topic,
  });
}

/** Where a letter goes. */
export interface Destination {
  readonly topic: string;
  /** The only group that gets it; null for all. */
  readonly addressee: string | null;
}

interface Targets {
  readonly destinationOf: (letter: Letter) => Destination;
  /** Of the topics that may get letters. */
  readonly partitionCounts: ReadonlyMap<string, number>;
  /** Letters that are settled with the others, but not sent. Default: none. */
  readonly dropped?: { has(letter: Letter): boolean } | undefined;
}

/** Sends letters back in steps, and yields the number of each step when it is stored. @throws MoldauError */
export function resend(
  found: Letters,
  sender: LetterSender,
  { destinationOf, partitionCounts, dropped }: Targets,
): AsyncGenerator<number> {
  const isCounted = (letter: Letter): boolean => hasRecord(letter) && dropped?.has(letter) !== true;
  return settle(found, sender, isCounted, (letter) => {
    const destination = destinationOf(letter);
    const partitionCount = partitionCounts.get(destination.topic);
    if (partitionCount !== undefined)
      return [destination.topic, recordOf(letter, destination, partitionCount)] as const;
    const { partition, offset } = letter.message;
    throw new MoldauError(
      'INVALID_REQUEST',
      `the letter at offset ${offset} of partition ${partition} is for none of the topics ${[...partitionCounts.keys()].join(', ')}: use moldau dead-letter resend`,
    );
  });
}

/**
 * Deletes nothing. It keeps a caller without the right from marking letters, which the next run would delete.
 *
 * @throws MoldauError
 */
export async function checkMayDiscard(client: Client, places: readonly Place[], call: Call): Promise<void> {
  const starts = places.map(({ topic, partition, first }) => ({ topic, partition, before: first }));
  await client.admin().deleteRecords(starts, { ...call, waitForBucket: false });
}

/** Marks letters as discarded in steps, and yields the number of each step when it is stored. @throws MoldauError */
export function discard(found: Letters, sender: LetterSender): AsyncGenerator<number> {
  return settle(found, sender, () => true, undefined);
}

/**
 * @param isCounted whether a letter is among those that are sent or discarded
 * @param addressed returns the record that is sent for a letter; undefined if the letters are discarded
 */
async function* settle(
  found: Letters,
  sender: LetterSender,
  isCounted: (letter: Letter) => boolean,
  addressed: ((letter: Letter) => readonly [topic: string, record: ProducerRecord]) | undefined,
): AsyncGenerator<number> {
  const { resent, filter } = found.selection;
  const finish = async ({ place, end, leaderEpoch, earlier, letters }: Step): Promise<number> => {
    const range = {
      start: Number(place.start),
      end: Number(end),
      epoch: leaderEpoch < 0 ? undefined : leaderEpoch,
      earlier,
      of: filter,
      ...(addressed === undefined && { isDiscarded: true as const }),
    };
    const ranges = withRange(resent.get(place.partition) ?? [], range, Number(place.first));
    await writeRanges((offsets) => sender.step(addressed ? letters.map(addressed) : [], offsets), place, ranges);
    return letters.length;
  };
  let step: Step | undefined;
  for await (const { place, letters, end, leaderEpoch } of found.read()) {
    if (step?.place !== place) {
      if (step !== undefined) yield await finish(step);
      step = { place, end: place.start, leaderEpoch: -1, earlier: [], letters: [], bytes: 0 };
      // A missing right or a filter that is too long shows before a letter is sent.
      if (!sender.isTransactional) await finish(step);
    }
    if (step.leaderEpoch >= 0 && leaderEpoch > step.leaderEpoch)
      step.earlier = epochEnds([{ offset: Number(step.end), leaderEpoch: step.leaderEpoch }, ...step.earlier]);
    step.end = end;
    step.leaderEpoch = leaderEpoch;
    for (const letter of letters.filter(isCounted)) {
      step.letters.push(letter);
      step.bytes += letter.message.value?.length ?? 0;
    }
    if (step.letters.length < STEP_LETTERS_MAX && step.bytes < STEP_BYTES_MAX) continue;
    yield await finish(step);
    step.letters = [];
    step.bytes = 0;
  }
  if (step !== undefined) yield await finish(step);
}

interface Step {
  readonly place: Place;
  letters: Letter[];
  end: bigint;
  leaderEpoch: number;
  earlier: readonly Position[];
  bytes: number;
}

/** Returns the partition to which a letter returns in this topic; undefined if its key decides. */
export function partitionIn(topic: string, { facts }: Letter): number | undefined {
  return topic === facts.topic && /^\d+$/.test(facts.partition ?? '') ? Number(facts.partition) : undefined;
}

/** Returns the record as it was sent, but without its delay, which has passed. */
function recordOf(letter: Letter, { topic, addressee }: Destination, partitionCount: number): ProducerRecord {
  const { key, value } = letter.message;
  const own = withoutAddress(ownHeaders(letter)).filter(({ name }) => name !== DELIVER_AT && name !== DELIVER_AFTER);
  // A declared queue would drop the job as a duplicate of its first run. An address has that header too.
  if (own.some(({ name }) => name === JOB_ID)) own.push({ name: JOB_RESENT, value: new Uint8Array() });
  const partition = partitionIn(topic, letter) ?? partitionCount;
  return {
    key,
    value,
    headers: addressee === null ? own : withAddress(own, { topic, group: addressee }),
    // Windows and joins go by it.
    timestamp: letterTimestamp(Number(letter.facts.timestamp || Number.NaN), Date.now()),
    partition: partition < partitionCount ? partition : undefined,
  };
}
