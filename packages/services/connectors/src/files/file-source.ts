import type { Stats } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { ENCODINGS, type Encoding } from '@moldau/base';
import {
  allowedPath,
  type ConfigOf,
  type ConnectRecord,
  DataError,
  defineSource,
  field,
  parseExactJson,
  type Schema,
  type SourceBatch,
  type SourceConnector,
  type SourceContext,
} from '@moldau/connect';
import { ACCEPTED_GAPS, gapAt, stopAtGaps } from '../services/gap.ts';
import { type FileOffset, findContinuation, HASHED_BYTES, hashBefore, openAt, readFrom } from './file-offset.ts';
import { inodeOf } from './inode.ts';
import { decodeLine, linesOf } from './lines.ts';
import { beginsAs, successorOf } from './open-file.ts';
import { rotatedAfter } from './rotated-files.ts';

/** About what a topic accepts by default. */
const LINE_BYTES_MAX = 1024 * 1024;
/** A line of the greatest length, its CRLF in UTF-16, and the bytes of the hash. */
const READ_BYTES = HASHED_BYTES + LINE_BYTES_MAX + 4;
/** Bytes that are reported from the start of a line that is too long. */
const REJECTED_BYTES_MAX = 1024;
/** Time after which a last line without an end is worth a warning. */
const PARTIAL_WARNING_MS = 10_000;
/** Time after which the status mentions it. A writer may be in the middle of the line. */
const PARTIAL_NOTE_MS = 1_000;
const STRING: Schema = { type: 'string' };
const START: FileOffset = { position: 0 };

const CONFIG = {
  file: field.string({ doc: 'The file, in a directory that the worker allows. The task waits until it exists.' }),
  topic: field.string({ doc: 'The topic of the records.' }),
  format: field.choice(['lines', 'json'], {
    doc: 'Each line is a string, or a JSON value without a schema. `json` skips blank lines.',
    default: 'lines',
  }),
  encoding: field.choice(ENCODINGS, {
    doc: 'Encoding of the file. `latin1` is read as `windows-1252`.',
    default: 'utf-8',
  }),
  'partial.line.ms': field.int({
    doc: 'A last line without a line end is read when the file has not grown for this time. With -1 it waits for its end, or for a rotation.',
    default: -1,
    min: -1,
  }),
  'accepted.gaps': ACCEPTED_GAPS,
  'batch.size': field.int({ doc: 'Most records in a batch.', default: 2000, min: 1, importance: 'low' }),
  'poll.interval.ms': field.int({
    doc: 'Wait at the end of the file.',
    default: 200,
    min: 1,
    max: 60_000,
    importance: 'low',
  }),
};

type Context = SourceContext<ConfigOf<typeof CONFIG>>;

/** Reads the lines of a file into a topic. */
export const fileSource: SourceConnector = defineSource({
  name: 'FileSource',
  aliases: ['org.apache.kafka.connect.file.FileStreamSourceConnector', 'FileStreamSourceConnector', 'FileStreamSource'],
  version: '1',
  description:
    'Reads each line of a file exactly once, while the file grows, is truncated or is rotated. A line may have 1 MiB. ' +
    'After a rotation it reads the old file to its end, if that is still in the folder and not compressed. Then it reads the newer rotated files, if their names append a number or a date, such as `app.log.1`.',
  config: CONFIG,
  isExactlyOnce: () => true,
  topics: ({ topic }) => ({ topic: [topic] }),
  files: ({ file }) => ({ file }),
  checkOffset({ partition, offset }) {
    if (typeof partition['filename'] !== 'string')
      return 'The partition needs "filename", with the value of the setting `file`.';
    const position = offset === null ? 0 : offset['position'];
    return Number.isSafeInteger(position) && Number(position) >= 0
      ? undefined
      : 'The offset needs "position", a number of bytes.';
  },
  async *poll(context) {
    const { config } = context;
    let offset: FileOffset = { ...START, ...context.offset({ filename: config.file }) };
    while (!context.signal.aborted) {
      const path = allowedPath(context.directories, config.file);
      const continued = await findContinuation(path, offset);
      const handle = continued ?? (await openAt(path, START));
      context.setNote(undefined);
      context.setObstacle(
        handle === undefined ? `waiting for the file ${JSON.stringify(config.file)}, which does not exist` : undefined,
      );
      if (handle === undefined) await pause(context);
      else if (continued === undefined && offset.position > 0) {
        await handle.close();
        const lost = `Lines that it had after byte ${offset.position} were not read.`;
        const gap = gapAt(
          [config.file, offset.position, offset.hash, offset.modified],
          `The file ${JSON.stringify(config.file)} was truncated or replaced. ${lost}`,
        );
        if (offset.ended !== true) stopAtGaps(context, [gap]);
        const { modified = Number.POSITIVE_INFINITY, created = modified } = offset;
        offset = await startAfter(context, path, { mtimeMs: modified, birthtimeMs: created });
      } else {
        try {
          offset = yield* follow(context, handle, continued === undefined ? START : offset);
        } finally {
          await handle.close();
        }
      }
    }
  },
});

/** Reads one file until it is truncated or another one has its name. Returns the offset to look for next. */
async function* follow(
  context: Context,
  handle: FileHandle,
  first: FileOffset,
): AsyncGenerator<SourceBatch, FileOffset> {
  const { file, encoding, 'partial.line.ms': partialMs } = context.config;
  const buffer = Buffer.allocUnsafeSlow(READ_BYTES);
  const inode = inodeOf(await handle.stat({ bigint: true }));
  let offset = first;
  let still = { size: -1, sinceMs: 0, isWarned: false };
  while (!context.signal.aborted) {
    const path = allowedPath(context.directories, file);
    // A writer keeps to the old file until it has written to the new one. So this must be known before the last read.
    const successor = await successorOf(handle, path);
    const isFinal = typeof successor === 'object' && successor.size > 0;
    const { mtimeMs: modified, birthtimeMs: created, nlink, size } = await handle.stat();
    // An editor saves a longer text as a new file, and deletes the old one.
    if (isFinal && nlink === 0 && (await continuesAtOffset(path, offset))) return offset;
    if (size !== still.size) still = { size, sinceMs: performance.now(), isWarned: false };
    const stillMs = performance.now() - still.sinceMs;
    const read = await readFrom(handle, offset, buffer);
    if (read === undefined) return offset;
    // Skipping every line of such a file as a bad one could leave the offset within a character.
    if (!(await beginsAs(encoding, handle)))
      throw new Error(
        `The file ${JSON.stringify(file)} is not ${encoding}. Set \`encoding\`, such as utf-16le or latin1.`,
      );
    const before = offset;
    const isAtEnd = read.bytes.length < READ_BYTES;
    const takesPartial =
      isAtEnd &&
      (isFinal || (partialMs >= 0 && stillMs >= partialMs && before.position - read.from + read.bytes.length === size));
    for (const { records, end, skipping } of batchesOf(context, { ...read, offset, encoding, takesPartial })) {
      offset = {
        position: before.position + end - read.from,
        hash: hashBefore(read.bytes, end),
        inode,
        modified,
        ...(skipping && { skipping }),
      };
      yield { records, offsets: [{ partition: { filename: file }, offset }] };
    }
    // The next file may have no line for days, and until then the offset stays in this one.
    const ended = (isFinal || nlink === 0) && size > 0 && offset.position >= size;
    if (ended !== (offset.ended === true)) {
      offset = { ...offset, modified, created, ended };
      yield { records: [], offsets: [{ partition: { filename: file }, offset }] };
    }
    if (isFinal && isAtEnd) return await startAfter(context, path, await handle.stat());
    // What is left may be only the LF of a CRLF whose line was read, in UTF-16 with a zero byte.
    const isPartial = offset === before && read.bytes.subarray(read.from).some((byte) => byte !== 0x0a && byte !== 0);
    const isWaiting = isPartial && stillMs > PARTIAL_NOTE_MS;
    context.setNote(isWaiting ? 'waiting for the end of the last line; see partial.line.ms' : undefined);
    if (offset !== before) continue;
    if (isPartial && stillMs > PARTIAL_WARNING_MS && !still.isWarned) {
      context.logger.warn('the last line of the file has no line end, and is not read; see partial.line.ms', { file });
      still.isWarned = true;
    }
    await pause(context);
  }
  return offset;
}

/** Returns the start of the file that follows one that was read: a rotated one, or the one at the path. */
async function startAfter(
  context: Context,
  path: string,
  read: Pick<Stats, 'mtimeMs' | 'birthtimeMs'>,
): Promise<FileOffset> {
  const rotated = await rotatedAfter(path, read);
  const next = rotated.find(({ isCompressed }) => !isCompressed);
  const gaps = rotated
    .slice(0, next && rotated.indexOf(next))
    .map(({ name, mtimeMs }) =>
      gapAt([path, mtimeMs], `The rotated file ${JSON.stringify(name)} is compressed, and was not read.`),
    );
  stopAtGaps(context, gaps);
  return next === undefined ? START : { ...START, inode: next.inode };
}

/** Bytes of the file. `offset` is at `from` in them. */
interface Piece {
  readonly bytes: Buffer;
  readonly from: number;
  readonly offset: FileOffset;
  readonly encoding: Encoding;
  readonly takesPartial: boolean;
}

/** Records, and where they end in the bytes of their piece. */
interface Batch {
  readonly records: ConnectRecord[];
  end: number;
  skipping: boolean;
}

function* batchesOf(context: Context, { bytes, from, offset, encoding, takesPartial }: Piece): Iterable<Batch> {
  const { config } = context;
  let batch: Batch = { records: [], end: from, skipping: offset.skipping === true };
  let yieldedEnd = from;
  function* flush(): Iterable<Batch> {
    if (batch.end > yieldedEnd) yield batch;
    yieldedEnd = batch.end;
    batch = { ...batch, records: [] };
  }
  for (const { start, end, next } of linesOf(bytes, from, encoding)) {
    const line = bytes.subarray(start, end);
    const isSkipped = batch.skipping && start === from;
    if (end === next && !takesPartial && line.length <= LINE_BYTES_MAX) break;
    const outcome = isSkipped ? undefined : recordOf(config, line, encoding);
    if (outcome instanceof DataError) {
      // The lines before it are delivered even if this ends the task.
      yield* flush();
      const where = `The line at byte ${offset.position + start - from} of ${JSON.stringify(config.file)} cannot be read.`;
      context.reject(
        Buffer.from(line.length > LINE_BYTES_MAX ? line.subarray(0, REJECTED_BYTES_MAX) : line),
        new DataError(`${where} ${outcome.message}`),
      );
    } else if (outcome !== undefined) batch.records.push(outcome);
    batch.skipping = end === next && !takesPartial;
    // A writer may stop between the two bytes of a character in UTF-16.
    batch.end = batch.skipping ? next - (line.length % 2) : next;
    if (batch.records.length >= config['batch.size']) yield* flush();
  }
  yield* flush();
}

function recordOf(
  { topic, format }: Context['config'],
  line: Buffer,
  encoding: Encoding,
): ConnectRecord | DataError | undefined {
  if (line.length > LINE_BYTES_MAX) return new DataError(`It has more than ${LINE_BYTES_MAX} bytes.`);
  try {
    const text = decodeLine(line, encoding);
    if (format === 'lines') return { topic, value: text, valueSchema: STRING };
    return text.trim() === '' ? undefined : { topic, value: parseExactJson(text) };
  } catch (error) {
    if (error instanceof DataError) return error;
    throw error;
  }
}

async function continuesAtOffset(path: string, offset: FileOffset): Promise<boolean> {
  const handle = await openAt(path, offset);
  await handle?.close();
  return handle !== undefined;
}

async function pause({ config, signal }: Context): Promise<void> {
  await sleep(config['poll.interval.ms'], undefined, { signal }).catch((error: unknown) => {
    if (!signal.aborted) throw error;
  });
}
