/**
 * Opens the data directory at the given path, checks all its records, and prints what it has found. Then it appends at full
 * speed until it is killed, while retention deletes, and prints the flushed ends after each flush.
 */
import { writeSync } from 'node:fs';
import {
  NodeDisk,
  NodeRandom,
  NodeTimers,
  nativeChecksum,
  nodeCompression,
  pinoLogger,
  systemClock,
} from '@moldau/host';
import { LOG_CONFIG_DEFAULT, LOG_DIRECTORY_CONFIG_DEFAULT, LogDirectory, type PartitionLog } from '@moldau/log';
import { assignBatch, BatchBuilder, recordBatches } from '@moldau/records';

const ID = 'AAAAAAAAAAAAAAAAAAAAAA';
const MIB = 1024 * 1024;
/** Partition 0 is a leader, and the others are followers. The last one goes through the journal. */
const VALUE_BYTES = [60_000, 60_000, 100_000, 3_000];
const LOG = { ...LOG_CONFIG_DEFAULT, segmentBytesMax: 2 * MIB, retentionBytes: 2 * MIB, retentionMs: -1 };
const config = { ...LOG_DIRECTORY_CONFIG_DEFAULT, checkpointMs: 100, directIoBytesMin: 1, journalFileBytesMax: MIB };
const ports = {
  disk: new NodeDisk(),
  checksum: nativeChecksum,
  compression: nodeCompression,
  clock: systemClock,
  timers: new NodeTimers(systemClock),
  random: new NodeRandom(),
  logger: pinoLogger({ level: 'error' }),
};
const logs: PartitionLog[] = [];

function batchAt({ name }: PartitionLog, offset: number): Uint8Array {
  const builder = new BatchBuilder();
  builder.append({ key: null, value: Buffer.alloc(VALUE_BYTES[name.partition] ?? 0, `${offset} `), headers: [] }, 1);
  const bytes = builder.finish(nativeChecksum);
  assignBatch(bytes, 0, { baseOffset: offset, leaderEpoch: 0 });
  return bytes;
}

function goOn(flushed: readonly PartitionLog[]): void {
  writeSync(1, `${JSON.stringify({ verdict: directory.verdict, ends: logs.map(({ flushedEnd }) => flushedEnd) })}\n`);
  for (const log of flushed.filter(({ flushedEnd, endOffset }) => flushedEnd === endOffset)) {
    log.setHighWatermark(log.flushedEnd);
    log.advanceStartOffset(log.retainedFrom(LOG));
    const batches = recordBatches(batchAt(log, log.endOffset));
    if (log === logs[0]) log.appendAsLeader(batches, 0);
    else log.appendAsFollower(batches);
  }
}

const fail = (): never => process.exit(1);
const options = { path: process.argv[2] ?? '', clusterId: ID, nodeId: 1, config };
const directory = await LogDirectory.open(ports, options, { onFlushed: goOn, onOffline: fail, onDamaged: fail });
await directory.reported();
for (const partition of VALUE_BYTES.keys()) {
  const log =
    directory.get(ID, partition) ?? (await directory.create({ topicId: ID, partition, incarnation: 1, config: LOG }));
  log.setConfig(LOG);
  log.beginEpoch(0);
  for (let offset = log.startOffset; offset < log.endOffset; offset++) {
    const { parts } = await log.read(offset, { maxBytes: 1, end: offset + 1, minOneBatch: true });
    if (!Buffer.concat(parts).equals(batchAt(log, offset)))
      throw new Error(`partition ${partition} is wrong at ${offset}`);
  }
  logs.push(log);
}
goOn(logs);
