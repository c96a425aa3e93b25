import { noQueue, offsetRanges, topicsOf, unlessRejected } from '@moldau/admin-plans';
import { present, topicConflict } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { HttpError } from '@moldau/http';
import { cutError, JOB_ID, resentGroupOf } from '@moldau/records';
import { hasRecord, jobIdOfLetter, type Letter, Letters, type Place } from '../../dead-letters/letters.ts';
import { checkMayDiscard, discard, openSender, resend } from '../../dead-letters/resend.ts';
import { readRanges, resentEnd } from '../../dead-letters/resent-ranges.ts';
import { ReusedIds } from '../../dead-letters/reused-ids.ts';
import { clearSettled } from '../../dead-letters/settled-letters.ts';
import type { RecordDecoder } from '../../decode/record-decoder.ts';
import { PREVIEW } from '../../decode/shapes.ts';
import { type AdminScope, requireFound } from '../admin-route.ts';
import { findTopic } from '../lookups.ts';
import type { DeadLetter, DeadLetterList, DiscardRequest, ResendRequest, ResendResult } from '../shapes/queue.ts';
import { Gaps } from './gaps.ts';
import { describeTarget, LetterReaders } from './letter-readers.ts';
import { queueConfigs } from './queue-summaries.ts';

/** A list reads so much from the end of the topic. A page asks for it again and again. */
const LIST_RECORDS_MAX = 5_000;
const LIST_BYTES_MAX = 16 * 1024 * 1024;
const LETTERS_LISTED_MAX = 200;
/** After this time a request reads no more letters to send, so that it answers before a browser gives up. */
const RESEND_MS_MAX = 30_000;
/** Time of one request for the filters of earlier runs. Other users have written them, and they run in the server's thread. */
const FILTERS_MS_MAX = 1_000;

/** Lists the letters of a queue that were not sent back. @throws MoldauError */
export async function listLetters(scope: AdminScope, group: string, decoder: RecordDecoder): Promise<DeadLetterList> {
  const { letterTopic: topic, readsCommitted } = present((await queueConfigs(scope, [group]))[0], 'the configs');
  const head = { topic_name: topic, reads_committed: readsCommitted };
  // The brokers may create the topic only for its first letter.
  const log =
    topic === null ? undefined : await unlessError('UNKNOWN_TOPIC_OR_PARTITION', unsentPlaces(scope, { topic, group }));
  if (topic === null || log === undefined) return { ...head, data: [], count: 0, is_count_exact: true, ranges: [] };
  const share = BigInt(Math.ceil(LIST_RECORDS_MAX / log.places.length));
  // Letters without their records stay listed, also among those that were sent back.
  const places = log.places.map((place) => ({ ...place, start: larger(place.first, place.end - share) }));
  const found: Letter[] = [];
  let bytes = 0;
  await inTime(scope.call.timeoutMs, async (signal) => {
    for await (const batch of new Letters(scope.client, { ...log, places, filter: { group }, signal }).read()) {
      found.push(...batch.letters);
      bytes += batch.bytes;
      if (bytes > LIST_BYTES_MAX) break;
    }
  });
  const newest = found.reverse().sort((left, right) => right.message.timestamp - left.message.timestamp);
  const data: DeadLetter[] = [];
  for (const letter of newest.slice(0, LETTERS_LISTED_MAX)) data.push(await letterData(letter, decoder));
  return {
    ...head,
    topic_id: log.topicId,
    resent_group_id: resentGroupOf(topic),
    data,
    count: found.length,
    is_count_exact: bytes <= LIST_BYTES_MAX && log.places.every(({ start, end }) => end - start <= share),
    ranges: log.places.map(({ partition, start, end }) => ({
      partition_id: partition,
      start_offset: Number(start),
      end_offset: Number(end),
    })),
  };
}

/**
 * Sends letters of a queue back to it alone, and deletes them. None is sent twice.
 *
 * @param busy the dead-letter topics from which this server is sending
 * @throws MoldauError, HttpError if none was sent
 */
export async function resendLetters(
  scope: AdminScope,
  group: string,
  { ranges, validate_only, expected_topic_id }: ResendRequest,
  busy: Set<string>,
): Promise<ResendResult> {
  const { client, admin, call } = scope;
  const [[queue], [configs]] = await Promise.all([admin.describeQueues([group], call), queueConfigs(scope, [group])]);
  if (queue === undefined) throw noQueue(group);
  const topic = requireFound(configs?.letterTopic ?? undefined, `queue ${group} keeps no dead letters`);
  const targets = await admin.describeTopics(topicsOf(queue), call);
  const partitionCounts = new Map(targets.map(({ name, partitions }) => [name, partitions.length]));
  const gaps = new Gaps(call);
  const deliveries = targets.map(({ name }) => ({ topic: name, group, addressee: group }));
  const readers = await LetterReaders.find(admin, deliveries, gaps);
  const { consumerGroups, queues } = readers.others(deliveries);
  const other_readers = { consumer_groups: consumerGroups, queues, gaps: gaps.all };
  const result = { sent_count: 0, is_transactional: false, other_readers };
  if (validate_only) return { ...result, error: null };
  const declaring = new Set<string>();
  for (const delivery of deliveries) {
    const target = await describeTarget(admin, delivery.topic, call);
    if (target.queues.includes(group)) declaring.add(delivery.topic);
    const objection = readers.objection(delivery, target);
    if (objection === undefined) continue;
    const remedy = `Choose where they go with npx moldau dead-letter resend ${topic} --group ${group} --to TOPIC`;
    throw new HttpError(409, 'RESEND_REFUSED', `${objection}. ${remedy}`);
  }
  using _ = occupy(busy, topic);
  const send = async (signal: AbortSignal): Promise<void> => {
    await using sender = await openSender(client, topic, signal);
    result.is_transactional = sender.isTransactional;
    const log = await unsentPlaces(scope, { topic, group }, expected_topic_id);
    const places = within(log.places, ranges);
    const letters = new Letters(client, { ...log, places, filter: { group }, signal });
    const objection = (
      await ReusedIds.find(client, letters, ({ facts }) => declaring.has(facts.topic), call)
    ).objection();
    if (objection !== undefined) {
      const remedy = `Choose with npx moldau dead-letter resend ${topic} --group ${group} --reused-ids discard, or send`;
      throw new HttpError(409, 'RESEND_REFUSED', `${objection}. ${remedy}`);
    }
    const destinationOf = ({ facts }: Letter) => ({ topic: facts.topic, addressee: group });
    for await (const count of resend(letters, sender, { destinationOf, partitionCounts })) result.sent_count += count;
    await clearSettled(client, sender, { topic, places: log.places, budget: log.budget, signal }, call);
  };
  const failure = await unlessRejected(call, inTime(RESEND_MS_MAX, send));
  if (!(failure instanceof MoldauError)) return { ...result, error: null };
  if (result.sent_count === 0) throw failure;
  return { ...result, error: { code: failure.code, message: failure.message } };
}

/** Deletes letters of a queue, also those without their record, and returns how many. @throws MoldauError, HttpError */
export async function discardLetters(
  scope: AdminScope,
  group: string,
  { ranges, expected_topic_id }: DiscardRequest,
  busy: Set<string>,
): Promise<number> {
  const { client, call } = scope;
  const [configs] = await queueConfigs(scope, [group]);
  const topic = requireFound(configs?.letterTopic ?? undefined, `queue ${group} keeps no dead letters`);
  using _ = occupy(busy, topic);
  let count = 0;
  await inTime(RESEND_MS_MAX, async (signal) => {
    await using sender = await openSender(client, topic, signal);
    const log = await unsentPlaces(scope, { topic, group }, expected_topic_id);
    await checkMayDiscard(client, log.places, call);
    const places = within(
      log.places.map((place) => ({ ...place, start: place.first })),
      ranges,
    );
    for await (const step of discard(new Letters(client, { ...log, places, filter: { group }, signal }), sender))
      count += step;
    await clearSettled(client, sender, { topic, places: log.places, budget: log.budget, signal }, call);
  });
  return count;
}

/** A second sender would fence the first. @throws HttpError */
function occupy(busy: Set<string>, topic: string): Disposable {
  const message = `letters of ${topic} are being sent back or discarded: wait until that has ended`;
  if (busy.has(topic)) throw new HttpError(409, 'RESEND_IN_PROGRESS', message);
  busy.add(topic);
  return { [Symbol.dispose]: () => void busy.delete(topic) };
}

/** Returns the parts of the places that the ranges name. @throws MoldauError */
function within(places: readonly Place[], ranges: ResendRequest['ranges']): Place[] {
  return ranges.map(({ partition_id, start_offset, end_offset }) => {
    const place = requireFound(places[partition_id], `topic ${places[0]?.topic} has no partition ${partition_id}`);
    return {
      ...place,
      start: larger(place.start, BigInt(start_offset)),
      end: end_offset < place.end ? BigInt(end_offset) : place.end,
    };
  });
}

/** Returns each partition from the first offset at which a letter of the group may be unsent. @throws MoldauError */
async function unsentPlaces(
  scope: AdminScope,
  { topic, group }: Readonly<Record<'topic' | 'group', string>>,
  expectedId?: string,
) {
  const { admin, call } = scope;
  const { topicId, partitions: described } = await findTopic(scope, topic);
  const conflict = topicConflict(topic, { expected: expectedId, present: topicId });
  if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
  const partitions = described.map(({ partition }) => ({ topic, partition }));
  const [offsets, resent] = await Promise.all([
    offsetRanges(admin, partitions, call),
    readRanges(scope.client, topic, partitions, call),
  ]);
  const places = offsets.map(({ earliest: first, latest: end }, partition): Place => {
    return {
      topic,
      partition,
      first,
      start: BigInt(resentEnd(resent.get(partition) ?? [], group, Number(first))),
      end,
    };
  });
  return { topicId, places, resent, budget: { leftMs: FILTERS_MS_MAX } };
}

async function letterData(letter: Letter, decoder: RecordDecoder): Promise<DeadLetter> {
  const { message, facts } = letter;
  const masks = decoder.masking.of(message.topic, message.headers);
  const { partition_id, offset, timestamp, key, value } = present(
    (await decoder.decode([message], PREVIEW))[0],
    'the record',
  );
  const isIdMasked = [JOB_ID, '__dlq.errors.partition', '__dlq.errors.offset'].some(
    (name) => masks.header(name).length > 0,
  );
  const attempts = Number(facts['delivery.count']);
  return {
    partition_id,
    offset,
    timestamp,
    key,
    value,
    job_id: isIdMasked ? null : jobIdOfLetter(letter, { hidesContent: masks.rules.length > 0 }),
    reason: masks.rules.length > 0 ? null : cutError(facts.message ?? ''),
    attempts:
      Number.isSafeInteger(attempts) && masks.header('__dlq.errors.delivery.count').length === 0 ? attempts : null,
    has_record: hasRecord(letter),
  };
}

/** A consumer waits for a leader without end, and its signal may end it without an error. @throws MoldauError TIMED_OUT */
async function inTime(timeoutMs: number, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const signal = AbortSignal.timeout(timeoutMs);
  await unlessError('ABORTED', work(signal));
  if (signal.aborted) throw new MoldauError('TIMED_OUT', `not all dead letters were read within ${timeoutMs / 1000} s`);
}

function larger(left: bigint, right: bigint): bigint {
  return left > right ? left : right;
}
