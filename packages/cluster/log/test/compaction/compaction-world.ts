import { pureChecksum, utf8Encode } from '@moldau/base';
import {
  BatchBuilder,
  type BatchOptions,
  decompressedRecords,
  isControl,
  readRecords,
  splitBatches,
} from '@moldau/records';
import type { CleanerLimits, LogConfig, LogDirectory, PartitionLog } from '../../src/index.ts';
import { appended, type LogWorld, SMALL_LOG, TOPIC } from '../log-world.ts';

export const DAY_MS = 86_400_000;
export const LIMITS: CleanerLimits = { bytesPerSecondMax: 1e9, mapBytesMax: 100_000, backoffMs: 50 };
export const COMPACTED: LogConfig = {
  ...SMALL_LOG,
  compaction: { dirtyRatioMin: 0, lagMsMin: 0, lagMsMax: 1_000 * DAY_MS, tombstoneMs: DAY_MS },
};

/** null deletes the key. */
export type Pair = readonly [key: string, value: string | null];

export function keyedBatch(pairs: readonly Pair[], options: BatchOptions = {}, timestampMs = 1_000): Uint8Array {
  const builder = new BatchBuilder(options);
  for (const [key, value] of pairs)
    builder.append(
      { key: utf8Encode(key), value: value === null ? null : utf8Encode(value), headers: [] },
      timestampMs,
    );
  return builder.finish(pureChecksum);
}

/** Appends one batch as the leader and marks it as replicated. */
export function put(log: PartitionLog, pairs: readonly Pair[], options: BatchOptions = {}, timestampMs?: number): void {
  appended(log, keyedBatch(pairs, options, timestampMs));
  log.setHighWatermark(log.endOffset);
}

export async function createLog(
  world: LogWorld,
  directory: LogDirectory,
  config: LogConfig = COMPACTED,
): Promise<PartitionLog> {
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
  log.beginEpoch(1);
  return log;
}

/** Opens the directory again. The log gets its config back, as from a broker. */
export async function reopen(world: LogWorld, config: LogConfig = COMPACTED): Promise<[LogDirectory, PartitionLog]> {
  const directory = await world.open();
  const log = directory.get(TOPIC, 0);
  if (log === undefined) throw new Error('the log is gone');
  log.setConfig(config);
  return [directory, log];
}

/** Returns the records of the log as `offset key=value`. */
export async function pairsOf(world: LogWorld, log: PartitionLog, maxBytes = 400): Promise<string[]> {
  const ports = world.running;
  if (ports === undefined) throw new Error('no process runs');
  const found: string[] = [];
  for (let from = log.startOffset; from < log.endOffset; ) {
    const limits = { maxBytes, end: log.endOffset, minOneBatch: true };
    const read = await world.settle(Promise.resolve(log.read(from, limits)));
    if (read.nextOffset === from) throw new Error(`nothing is read at ${from}, the log ends at ${log.endOffset}`);
    for (const part of read.parts) {
      for (const { header, position } of splitBatches(part)) {
        if (isControl(header)) continue;
        const batch = part.subarray(position, position + header.sizeBytes);
        const records = readRecords(await world.settle(decompressedRecords(ports, batch, header)), header);
        for (const { offset, key, value } of records) {
          if (offset >= from) found.push(`${offset} ${text(key)}=${text(value)}`);
        }
      }
    }
    from = read.nextOffset;
  }
  return found;
}

function text(bytes: Uint8Array | null): string {
  return bytes === null ? 'null' : new TextDecoder().decode(bytes);
}

export function metric(directory: LogDirectory, name: string): number {
  const sample = [...directory.samples()].find((each) => each.name === name);
  if (sample === undefined) throw new Error(`there is no metric ${name}`);
  return sample.value;
}
