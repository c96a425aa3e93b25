import type { Offset } from '@moldau/base';
import type { Client, PartitionName } from '@moldau/client';
import { EARLIEST, LATEST, listOffsets, partsOf } from '@moldau/client/parts';
import type { Call } from './call.ts';

export interface Range {
  readonly start: Offset;
  readonly end: Offset;
}

/** Returns the log start offset and the high watermark. @throws MoldauError */
export async function rangeOf(client: Client, { topic, partition }: PartitionName, call: Call): Promise<Range> {
  const queries = [EARLIEST, LATEST].map((timestamp) => ({ topic, partition, timestamp }));
  const [start, end] = await listOffsets(partsOf(client), queries, { ...call, isolation: 'read-uncommitted' });
  return { start: start?.offset ?? 0, end: end?.offset ?? 0 };
}
