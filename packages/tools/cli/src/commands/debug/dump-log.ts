import { readdir, stat } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { MalformedBytesError, type Ports } from '@moldau/base';
import { NodeDisk, NodeTimers, nativeChecksum, nodeCompression, systemClock } from '@moldau/host';
import { type DumpedBatch, dumpSegment, isSharedFileName, type SegmentFault, shortSegments } from '@moldau/log';
import { type BatchHeader, decompressedRecords, isControl, isTransactional, readRecords } from '@moldau/records';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context, OpenListing } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import type { ListingSpec } from '../../output/listing.ts';
import { type JsonBytes, type JsonHeader, jsonBytes, jsonHeaders } from '../../output/record-json.ts';
import { timeText } from '../../output/time-text.ts';

interface BatchRow {
  readonly position: number;
  readonly sizeBytes: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly records: number;
  readonly maxTimestamp: number;
  readonly leaderEpoch: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly kind: string;
}

interface RecordRow {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: JsonBytes;
  readonly value: JsonBytes;
  readonly headers: readonly JsonHeader[];
}

/** Bounds the list of records that cannot be shown. */
const ERRORS_MAX = 100;

const SEGMENT_HINT =
  'a segment is log/<topic id>-<partition>-<incarnation>/<offset>.log in the data directory of a broker; small partitions are in log/shared-<number>';
const FAULT_HINTS: Readonly<Record<SegmentFault['kind'], string>> = {
  damage: 'a broker that reads this reports the replica as damaged and fetches it again from the leader',
  zeros:
    'these zeros are lost records, or the unused end of a segment in use; to tell which, dump the segment within its data directory, whose checkpoint and journal must be intact',
  end: 'the last bytes of a segment in use may be incomplete; a broker truncates or refetches them when it starts',
};

/** Reads a segment file or a replica's folder without a server: the batches or their records, and the damaged places. */
export async function dumpLog(
  context: Context,
  path: string,
  options: { readonly records?: boolean },
): Promise<number> {
  context.io.endWithReader?.();
  const files = await filesAt(path);
  const dump = options.records === true ? recordDump(context) : batchDump(context);
  const advance = context.progress('batch', { isDrawn: context.io.stdout.isTTY !== true });
  const ports = { disk: new NodeDisk(), checksum: nativeChecksum };
  let batches = 0;
  const errors = await shortFileErrors(ports, files);
  for (const [index, file] of files.entries()) {
    try {
      const sizeBytes = (await stat(file)).size;
      const visit = async ({ header, positionBytes, bytes }: DumpedBatch): Promise<void> => {
        await dump.add(header, positionBytes, bytes);
        advance({ count: ++batches, share: (index + positionBytes / sizeBytes) / files.length });
      };
      const { faults } = await dumpSegment(ports, resolve(file), visit, { isMixed: isSharedFileName(basename(file)) });
      // A broker may recycle a deleted segment that is open here. Its faults then are no damage.
      await stat(file);
      errors.push(...faults.map((fault) => faultError(file, fault, sizeBytes)));
    } catch (error) {
      if (missingPath(error) !== resolve(file)) throw error;
      context.warn(
        `${file} was deleted during the dump, as by retention or compaction, so its records may be missing. Dump its folder again for those that remain`,
      );
    }
  }
  return await dump.end([...dump.errors(), ...errors]);
}

/** Returns the file, or the segments of a folder in the order of their offsets. @throws CliError */
async function filesAt(file: string): Promise<string[]> {
  const rejected = (message: string): CliError =>
    new CliError('FAILED', message, { exitCode: EXIT.someFailed, hint: SEGMENT_HINT });
  try {
    const found = await stat(file);
    if (found.isFile()) return [file];
    const names = (found.isDirectory() ? await readdir(file) : []).filter((name) => /^\d{20}(\.\d+)?\.log$/.test(name));
    if (names.length === 0) throw rejected(`${file} is not a file, and holds no segments`);
    return names.sort().map((name) => join(file, name));
  } catch (error) {
    if (missingPath(error) !== undefined) throw rejected(`there is no file ${file}`);
    throw error;
  }
}

/** Returns the absolute path that an error of Node or a DiskError reports as missing. */
function missingPath(error: unknown): string | undefined {
  const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT' && 'path' in error;
  return isMissing ? resolve(String(error.path)) : undefined;
}

async function shortFileErrors(
  ports: Pick<Ports, 'disk' | 'checksum'>,
  files: readonly string[],
): Promise<JsonError[]> {
  const paths = files.map((file) => resolve(file));
  const short = await shortSegments(ports, paths);
  return files.flatMap((file) => {
    const found = short.get(resolve(file));
    if (found === undefined) return [];
    const message = `the file has ${found.sizeBytes} bytes, but its data directory records ${found.durableBytes} as durable`;
    return { name: file, code: 'CORRUPT_MESSAGE', message, hint: FAULT_HINTS.damage };
  });
}

function faultError(file: string, { startBytes, endBytes, reason, kind }: SegmentFault, sizeBytes: number): JsonError {
  const isAll = startBytes === 0 && endBytes === sizeBytes;
  const hint = isAll && kind !== 'damage' ? SEGMENT_HINT : FAULT_HINTS[kind];
  const message = `bytes ${startBytes} to ${endBytes} of ${sizeBytes} are not a valid batch: ${reason}`;
  return { name: file, code: 'CORRUPT_MESSAGE', message, hint };
}

interface Dump {
  add(header: BatchHeader, position: number, bytes: Uint8Array): Promise<void>;
  /** Batches whose records could not be shown. */
  errors(): readonly JsonError[];
  readonly end: OpenListing<never>['end'];
}

function batchDump(context: Context): Dump {
  const listing = context.listing(BATCHES);
  return {
    add: (header, position) => listing.add([batchRow(header, position)]),
    errors: () => [],
    end: (errors) => listing.end(errors),
  };
}

function recordDump(context: Context): Dump {
  const listing = context.listing(RECORDS);
  const errors: JsonError[] = [];
  const ports = { compression: nodeCompression, timers: new NodeTimers(systemClock) };
  return {
    add: async (header, position, bytes) => {
      try {
        await listing.add(recordRows(await decompressedRecords(ports, bytes, header), header));
      } catch (error) {
        // The checksum is right, so a client with a bug sent the batch like this.
        if (!(error instanceof MalformedBytesError)) throw error;
        const message = `the records of the batch at byte ${position} cannot be shown: ${error.message}`;
        if (errors.length < ERRORS_MAX) errors.push({ code: 'CORRUPT_MESSAGE', message });
      }
    },
    errors: () => errors,
    end: (errors) => listing.end(errors),
  };
}

function batchRow(header: BatchHeader, position: number): BatchRow {
  const { sizeBytes, baseOffset, lastOffsetDelta, recordCount, maxTimestamp } = header;
  const { leaderEpoch, producerId, producerEpoch, baseSequence } = header;
  return {
    position,
    sizeBytes,
    baseOffset,
    lastOffset: baseOffset + lastOffsetDelta,
    records: recordCount,
    maxTimestamp,
    leaderEpoch,
    producerId,
    producerEpoch,
    baseSequence,
    kind: isControl(header) ? 'control' : isTransactional(header) ? 'transactional' : 'plain',
  };
}

function recordRows(bytes: Uint8Array, header: BatchHeader): readonly RecordRow[] {
  return readRecords(bytes, header).map(({ offset, timestampMs, key, value, headers }) => ({
    offset,
    timestamp: timestampMs,
    key: jsonBytes(key),
    value: jsonBytes(value),
    headers: jsonHeaders(headers),
  }));
}

const BATCHES: ListingSpec<BatchRow> = {
  kind: 'BatchList',
  columns: [
    { header: 'POSITION', value: (row) => row.position, right: true },
    { header: 'BYTES', value: (row) => row.sizeBytes, right: true },
    { header: 'FIRST', value: (row) => row.baseOffset, right: true },
    { header: 'LAST', value: (row) => row.lastOffset, right: true },
    { header: 'RECORDS', value: (row) => row.records, right: true },
    { header: 'TIME', value: (row) => timeText(row.maxTimestamp) },
    { header: 'EPOCH', value: (row) => row.leaderEpoch, right: true },
    { header: 'PRODUCER', value: (row) => `${row.producerId}:${row.producerEpoch}:${row.baseSequence}` },
    { header: 'KIND', value: (row) => row.kind },
  ],
};

const RECORDS: ListingSpec<RecordRow> = {
  kind: 'DumpedRecordList',
  columns: [
    { header: 'OFFSET', value: (row) => row.offset, right: true },
    { header: 'TIME', value: (row) => timeText(row.timestamp) },
    { header: 'KEY', value: (row) => textOf(row.key) },
    { header: 'HEADERS', value: (row) => row.headers.map(({ name, value }) => `${name}=${textOf(value)}`).join(',') },
    { header: 'VALUE', value: (row) => textOf(row.value) },
  ],
};

function textOf(bytes: JsonBytes): string {
  return typeof bytes === 'string' ? bytes : (bytes?.base64 ?? 'null');
}
