import { crc32 } from 'node:zlib';
import {
  type ConfigOf,
  type ConnectRecord,
  checkTopic,
  DataError,
  defineSource,
  field,
  type SourceBatch,
  type SourceConnector,
  type SourceContext,
  stringifyJson,
} from '@moldau/connect';
import { ACCEPTED_GAPS, gapAt, stopAtGaps } from '../services/gap.ts';
import { textOf } from '../services/payload.ts';
import { checkRedis, connectRedis, REDIS_FIELDS, type Redis } from './redis-connection.ts';
import { advance, idBefore, isAfter, type Position, positionOf, START, type StreamFacts } from './stream-position.ts';

/** A read ends after this time without entries, so that a silent connection is noticed. */
const BLOCK_MS = 5000;

const CONFIG = {
  'redis.streams': field.list({
    doc: 'The keys of the streams. The tasks divide them.',
    check: (keys) => (keys.length > 0 && new Set(keys).size === keys.length ? undefined : 'Name each stream once.'),
  }),
  topic: field.string({ doc: 'The topic of the records.', check: checkTopic }),
  'key.field': field.string({ default: '', doc: 'The field whose text is the key. Default: the key of the stream.' }),
  'value.field': field.string({
    default: '',
    doc: 'The field whose bytes are the value. Default: an object with all fields as text.',
  }),
  'batch.size': field.int({ default: 500, min: 1, max: 100_000, doc: 'Most entries of one read.' }),
  'accepted.gaps': ACCEPTED_GAPS,
  ...REDIS_FIELDS,
};

type Context = SourceContext<ConfigOf<typeof CONFIG>>;
type Read = Pick<SourceBatch, 'records'> & { readonly position: Position };
type Entry = readonly [id: Buffer, namesAndValues: readonly Buffer[]];
type ReadReply = readonly (readonly [stream: Buffer, entries: readonly Entry[]])[] | null;

/** Reads Redis streams without a consumer group: the id of the last entry is the offset. */
export const redisSource: SourceConnector = defineSource({
  name: 'RedisStreamSource',
  version: '1',
  description: 'Reads the entries of Redis streams, each exactly once.',
  config: CONFIG,
  defaults: (config) => ({
    'key.converter': 'StringConverter',
    ...(config['value.field'] === '' ? {} : { 'value.converter': 'ByteArrayConverter' }),
  }),
  check: (config) => checkRedis(config),
  tasksMax: (config) => config['redis.streams'].length,
  isExactlyOnce: () => true,
  topics: ({ topic }) => ({ topic: [topic] }),
  checkOffset: ({ partition, offset }) =>
    typeof partition['stream'] === 'string' && (offset === null || positionOf(offset) !== undefined)
      ? undefined
      : 'The partition must be like {"stream":"orders"}, and the offset like {"id":"1700000000000-0"}.',
  async *poll(context) {
    const { config, signal, taskId, taskCount } = context;
    const streams = config['redis.streams'].filter((_, index) => index % taskCount === taskId);
    const positions = new Map(streams.map((stream) => [stream, positionOf(context.offset({ stream }) ?? {}) ?? START]));
    const absent = new Set<string>();
    let redis: Redis | undefined;
    try {
      redis = await connectRedis(config, signal);
      let allAtMs = 0;
      for (let news: string[] = []; !signal.aborted; news = await streamsWithNewEntries(redis, positions)) {
        // A stream that was deleted, or replaced by one with lower ids, never has news.
        const due = news.length === 0 || performance.now() >= allAtMs ? streams : news;
        if (due === streams) allAtMs = performance.now() + BLOCK_MS;
        for (const stream of due) {
          const from = positions.get(stream) ?? START;
          const found = await readStream(context, redis, stream, from);
          if (found === 'absent') absent.add(stream);
          else absent.delete(stream);
          const read = found === 'absent' ? afterDeletion(context, stream, from) : found;
          if (read === undefined) continue;
          positions.set(stream, read.position);
          yield { records: read.records, offsets: [{ partition: { stream }, offset: { ...read.position } }] };
        }
        context.setNote(
          absent.size > 0 ? `waiting for streams that do not exist: ${[...absent].join(', ')}` : undefined,
        );
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      redis?.close();
    }
  },
});

async function streamsWithNewEntries(redis: Redis, positions: ReadonlyMap<string, Position>): Promise<string[]> {
  const after = [...positions.keys(), ...Array.from(positions.values(), ({ id }) => id)];
  const [reply] = await redis.send<[ReadReply]>([['XREAD', 'COUNT', '1', 'BLOCK', `${BLOCK_MS}`, 'STREAMS', ...after]]);
  return reply?.map(([stream]) => stream.toString()) ?? [];
}

/** Reports once that a stream is gone. The next one with its key counts its entries from 0. */
function afterDeletion(context: Context, stream: string, from: Position): Read | undefined {
  const { id, count } = from;
  if (id === START.id || count === 0) return undefined;
  stopAt(context, stream, from, `was deleted. Entries that it had after ${id} were not read.`);
  return { records: [], position: { ...from, count: 0 } };
}

/** Returns undefined if nothing has changed. */
async function readStream(
  context: Context,
  redis: Redis,
  stream: string,
  from: Position,
): Promise<Read | 'absent' | undefined> {
  const countMax = context.config['batch.size'];
  const read = ['XREAD', 'COUNT', `${countMax + 1}`, 'STREAMS', stream, idBefore(from.id)];
  const commands = [['MULTI'], read, ['XINFO', 'STREAM', stream], ['EXEC']];
  const [, , , [reply, info]] = await redis.send<[unknown, unknown, unknown, [ReadReply, unknown[]]]>(commands);
  if (info instanceof Error && info.message === 'ERR no such key') return 'absent';
  const failure = redis.failureOf(reply) ?? redis.failureOf(info);
  if (failure !== undefined) throw failure;
  const facts = factsOf(info);
  if (facts.addedCount === undefined)
    context.warn(
      'version',
      'Redis before version 7 does not tell of trimmed entries, so the source cannot notice them.',
    );
  if (isAfter(from.id, facts.lastId)) {
    stopAt(context, stream, from, `ends before the entry ${from.id}: it was replaced, or lost its end.`);
    // What the stream has may have been read before, but skipping it could lose entries.
    return { records: [], position: START };
  }
  const found = reply?.[0]?.[1] ?? [];
  const known = found[0]?.[0].toString() === from.id ? found[0] : undefined;
  if (known !== undefined && from.entry !== undefined && digestOf(known) !== from.entry) {
    stopAt(context, stream, from, `was replaced: its entry ${from.id} is not the one that was read.`);
    return { records: [], position: START };
  }
  const entries = known === undefined ? found.slice(0, countMax) : found.slice(1);
  const ids = entries.map(([id]) => id.toString());
  const { position, missingCount } = advance(from, { ids, isAll: ids.length < countMax }, facts);
  if (missingCount > 0) stopAt(context, stream, from, `has lost ${missingCount} entries that were not read.`);
  if (missingCount < 0)
    stopAt(context, stream, from, `was replaced, or lost its end, after the entry ${from.id} was read.`);
  if (position.id === from.id && position.count === from.count) return undefined;
  const last = entries.at(-1);
  return {
    records: entries.flatMap((entry) => recordsOf(context, stream, entry)),
    position: { ...from, ...position, ...(last && { entry: digestOf(last) }) },
  };
}

function stopAt(context: Context, stream: string, { id, count, entry }: Position, what: string): void {
  stopAtGaps(context, [gapAt([stream, id, count, entry], `The stream ${stream} ${what}`)]);
}

function digestOf([id, flat]: Entry): string {
  return `${id} ${flat.reduce((sum, bytes) => crc32(bytes, sum), 0)}`;
}

function factsOf(info: readonly unknown[]): StreamFacts {
  const facts = new Map(pairsOf(info).map(([name, value]) => [String(name), value]));
  const [first, added] = [facts.get('first-entry'), facts.get('entries-added')];
  return {
    length: Number(facts.get('length')),
    firstId: Array.isArray(first) ? String(first[0]) : undefined,
    lastId: String(facts.get('last-generated-id')),
    addedCount: added === undefined ? undefined : Number(added),
  };
}

function recordsOf(context: Context, stream: string, [id, flat]: Entry): ConnectRecord[] {
  const { topic, 'key.field': keyField, 'value.field': valueField } = context.config;
  const pairs = pairsOf(flat);
  const named = (name: string): Buffer => {
    const bytes = pairs.findLast(([own]) => own.toString() === name)?.[1];
    if (bytes === undefined) throw new DataError(`It has no field ${name}.`);
    return bytes;
  };
  const headers = [
    { name: 'redis.stream', value: stream },
    { name: 'redis.id', value: id.toString() },
  ];
  try {
    const key = keyField === '' ? stream : textOf(named(keyField));
    const value = valueField === '' ? Object.fromEntries(pairs.map((pair) => pair.map(textOf))) : named(valueField);
    return [{ topic, key, value, headers }];
  } catch (error) {
    if (!(error instanceof DataError)) throw error;
    const reason = new DataError(`The entry ${id} of the stream ${stream} cannot be read. ${error.message}`);
    context.reject(stringifyJson({ stream, id: id.toString(), fields: pairs }), reason);
    return [];
  }
}

function pairsOf<T>(flat: readonly T[]): [T, T][] {
  return flat.flatMap((name, index): [T, T][] => {
    const value = flat[index + 1];
    return index % 2 === 0 && value !== undefined ? [[name, value]] : [];
  });
}
