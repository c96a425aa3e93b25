// A read takes what the leader's log has, also above the high watermark. It answers when that is replicated, and when the
// followers have confirmed that this broker still led after the read had arrived (docs/design/keys.md#reads).
import { type Offset, present, RequestError, requiredLevel } from '@moldau/base';
import { allowsKeyIndex, METADATA_VERSION_DEFAULT, topicById } from '@moldau/metadata';
import { KeyReadResult, type KeyRecord } from '@moldau/proto';
import { parseVersion, partitionOfKey } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import type { KeyIndex } from '../indexing/key-index.ts';
import { reachEnd } from '../lookups.ts';
import { type Found, find, type LedRead } from './find.ts';
import { type Room, recordsAt } from './stored-records.ts';

/** Reads in one request. */
export const READS_MAX = 1_000;
/** Records of the histories in one response. */
const PAGE_COUNT_MAX = 10_000;
const RESPONSE_BYTES_MAX = 2 * 1024 * 1024;
/** A client waits three seconds for a response. */
const ANSWER_MS_MAX = 2_000;
/** After this time, a response has the records that are read. */
const READING_MS_MAX = 500;

/** What all reads of a request share. */
interface Request {
  readonly broker: BrokerView;
  readonly indexOf: (partition: Partition) => KeyIndex;
  readonly room: Room;
  readonly pageCount: number;
  readonly startedMs: number;
}

interface Fetched {
  readonly found: readonly Found[];
  readonly records: ReadonlyMap<Offset, KeyRecord | null>;
}

/** Answers the reads of one request, in their order. */
export async function readKeys(
  broker: BrokerView,
  indexOf: Request['indexOf'],
  reads: readonly LedRead[],
): Promise<(KeyReadResult | RequestError)[]> {
  const results = new Map<LedRead, KeyReadResult | RequestError | undefined>();
  for (const read of reads) results.set(read, refusalOf(broker, read));
  const request: Request = {
    broker,
    indexOf,
    room: { bytes: RESPONSE_BYTES_MAX },
    pageCount: Math.ceil(PAGE_COUNT_MAX / Math.max(1, reads.filter(({ isHistory }) => isHistory).length)),
    startedMs: broker.clock.nowMs(),
  };
  const valid = reads.filter((read) => results.get(read) === undefined);
  const answering = [...Map.groupBy(valid, ({ partition }) => partition)].map(async ([partition, own]) => {
    const answers = await answer(request, partition, own).catch((error: unknown) => {
      if (!(error instanceof RequestError)) throw error;
      return own.map(() => error);
    });
    for (const [at, read] of own.entries()) results.set(read, answers[at]);
  });
  await Promise.all(answering);
  return reads.map((read) => present(results.get(read), 'the result of a read'));
}

function refusalOf({ image }: BrokerView, read: LedRead): RequestError | undefined {
  const { key, isHistory, afterVersion } = read;
  const { topic, topicId, partition, config } = read.partition;
  const invalid = (message: string): RequestError => new RequestError('INVALID_REQUEST', message);
  if (!allowsKeyIndex(image().features))
    return new RequestError('UNSUPPORTED_VERSION', `reads by key need ${requiredLevel(METADATA_VERSION_DEFAULT)}`);
  if (key === undefined) return undefined;
  if (config.keyIndex === 'none')
    return invalid(`topic ${topic} has no index of keys: create a topic with key.index=last or key.index=history`);
  if (isHistory && config.keyIndex !== 'history')
    return invalid(`topic ${topic} keeps only the last record of a key: create a topic with key.index=history`);
  if (afterVersion !== '' && (!isHistory || parseVersion(afterVersion) === undefined))
    return invalid('a history begins after the version of one of its records, such as 41@0');
  const own = partitionOfKey(key, topicById(image(), topicId)?.partitions.length ?? 1);
  return own === partition ? undefined : invalid(`the key belongs in partition ${own}, not ${partition}`);
}

/** @throws RequestError */
async function answer(request: Request, partition: Partition, reads: readonly LedRead[]): Promise<KeyReadResult[]> {
  const { leader } = partition;
  const deadlineMs = request.startedMs + ANSWER_MS_MAX;
  const confirming = partition.confirmLeadership(deadlineMs);
  const [{ found, records }] = await Promise.all([fetchRecords(request, partition, reads), confirming]);
  // Below the start of its epoch, a new leader does not know what is acknowledged.
  await partition.replicated(Math.max(leader?.epochStart ?? 0, ...found.map(({ end }) => end)), deadlineMs);
  if (partition.leader !== leader) throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'the leader has changed');
  const { highWatermark, config } = partition;
  return reads.map((_, at) => {
    const { offsets = [], hasMore = false, isUnknownVersion = false } = found[at] ?? {};
    const own = offsets.flatMap((offset) => records.get(offset) ?? []);
    const rest = { isUnknownVersion, highWatermark, keyIndex: config.keyIndex };
    return KeyReadResult.create({ ...rest, records: own, hasMore: hasMore || own.length < offsets.length });
  });
}

/** Finds and reads the records. Those of a history that it lacks are the last ones. @throws RequestError */
async function fetchRecords(request: Request, partition: Partition, reads: readonly LedRead[]): Promise<Fetched> {
  const { broker, room, pageCount, startedMs } = request;
  if (reads.every(({ key }) => key === undefined)) return { found: [], records: new Map() };
  const index = request.indexOf(partition);
  const search = async (): Promise<Found[]> => {
    await reachEnd(broker, partition, index, startedMs + ANSWER_MS_MAX);
    return find(index, reads, pageCount);
  };
  const found = await search();
  const offsets = [...new Set(found.flatMap((each) => each.offsets))].sort((left, right) => left - right);
  const records = await recordsAt(broker, partition, offsets, { room, deadlineMs: startedMs + READING_MS_MAX });
  const isGone = (offset: Offset): boolean => records.get(offset) === null;
  if (!offsets.some(isGone)) return { found, records };
  // Compaction removes a record only after a later one, which the index then has.
  if ((await search()).some((each) => each.offsets.some(isGone))) index.rebuild('the log lacks one of its records');
  throw new RequestError('OFFSET_NOT_AVAILABLE', 'compaction has removed a record during the read');
}
