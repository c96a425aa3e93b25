import type { DecodedRecord } from '@moldau/gateway';
import type { RecordPlace } from '../api/search-query.ts';
import { scanEvents } from './scan-events.ts';

interface Wish {
  readonly format: 'auto' | 'base64';
  /** The most characters of the key and the value to load. Default: all. */
  readonly lengthMax?: number;
  readonly signal?: AbortSignal;
}

/**
 * Returns the record at a partition and offset, also one of an open or aborted transaction.
 * @throws Error that says why there is none
 */
export async function loadRecord(topic: string, place: RecordPlace, wish: Wish): Promise<DecodedRecord> {
  const { partition_id: partitions, offset } = place;
  const { format, lengthMax, signal = new AbortController().signal } = wish;
  const formats = { key_format: format, value_format: format, header_format: format, max_length: lengthMax };
  const query = { partitions, offset, order: 'oldest', limit: 1, isolation: 'read-uncommitted', ...formats };
  let reason = 'Compaction has removed it, or the offset is the marker of a transaction.';
  for await (const { event, data } of scanEvents(topic, query, signal)) {
    if (event === 'records' && data.records[0]?.offset === offset) return data.records[0];
    if (event === 'end' && data.reason !== 'done' && data.reason !== 'records') throw new Error(data.message);
    const log = event === 'start' ? data.partitions[0] : undefined;
    if (log && offset < log.start_offset) reason = `It was deleted: the partition now starts at ${log.start_offset}.`;
    if (log && offset >= log.end_offset) reason = `The next record will get the offset ${log.end_offset}.`;
  }
  throw new Error(`Partition ${partitions} has no record at offset ${offset}. ${reason}`);
}

/** Returns the nearest record before or after an offset of a partition. @throws Error if there is none */
export async function recordBeside(
  topic: string,
  place: RecordPlace,
  step: 1 | -1,
  isolation: string,
): Promise<RecordPlace> {
  const query = {
    partitions: place.partition_id,
    offset: Math.max(place.offset + step, 0),
    order: step > 0 ? 'oldest' : 'newest',
    limit: 1,
    max_length: 1,
    isolation,
  };
  for await (const { event, data } of scanEvents(topic, query, new AbortController().signal)) {
    const found = event === 'records' ? data.records[0] : undefined;
    if (found !== undefined && Math.sign(found.offset - place.offset) === step) return found;
    if (event === 'end' && data.reason !== 'done' && data.reason !== 'records') throw new Error(data.message);
  }
  throw new Error(`Partition ${place.partition_id} has no ${step > 0 ? 'later' : 'earlier'} record.`);
}

export function isMasked({ key, value, headers }: DecodedRecord): boolean {
  return [key, value, ...headers.map((header) => header.value)].some((part) => part?.masked);
}
