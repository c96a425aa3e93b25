import { concatBytes, pureChecksum, utf8Decode, utf8Encode } from '@moldau/base';
import { assignBatch, BatchBuilder, encodeMarker } from '@moldau/records';
import { expect, test } from 'vitest';
import { PartitionReader } from '../../../../src/core/consumer/fetch/partition-reader.ts';

let end = 0;

function batch(
  producerId: number,
  options: { value?: string; outcome?: 'abort' | 'commit'; plain?: true },
): Uint8Array {
  const { value = '', outcome, plain } = options;
  const producer = { producerId, producerEpoch: 0, baseSequence: outcome === undefined ? 0 : -1 };
  const builder = new BatchBuilder({ producer, transactional: !plain, control: outcome !== undefined });
  const record = { key: null, value: utf8Encode(value), headers: [] };
  builder.append(outcome === undefined ? record : encodeMarker({ outcome, coordinatorEpoch: 0 }), 1);
  const bytes = builder.finish(pureChecksum);
  assignBatch(bytes, 0, { baseOffset: end++, leaderEpoch: 3 });
  return bytes;
}

/** Returns the values that the reader delivers. */
function read(reader: PartitionReader): readonly string[] {
  const values: string[] = [];
  while (reader.hasWaiting) {
    const record = reader.peek();
    if (record === undefined) continue;
    reader.pass(record);
    values.push(utf8Decode(record.value ?? new Uint8Array(0)));
  }
  return values;
}

test('aborted records: they are skipped, their offsets remain, and later records of the producer are read', () => {
  const bytes = concatBytes([
    batch(1, { value: 'lost' }),
    batch(2, { value: 'kept' }),
    batch(1, { value: 'plain', plain: true }),
    batch(1, { outcome: 'abort' }),
    batch(1, { value: 'next' }),
    batch(2, { outcome: 'commit' }),
    batch(1, { value: 'lost too' }),
  ]);
  const aborted = [
    { producerId: 1, firstOffset: 6 },
    { producerId: 1, firstOffset: 0 },
  ];
  const reader = new PartitionReader('t', 0, { start: 0n });
  reader.startAt(0);
  expect(reader.receive(bytes, pureChecksum, aborted)).toBe('taken');
  expect(read(reader)).toEqual(['kept', 'plain', 'next']);
  expect(reader.position).toBe(7);
});

test('aborted records: without aborted transactions all records are read', () => {
  end = 0;
  const reader = new PartitionReader('t', 0, { start: 0n });
  reader.startAt(0);
  reader.receive(concatBytes([batch(1, { value: 'x' }), batch(1, { value: 'y' })]), pureChecksum);
  expect(read(reader)).toEqual(['x', 'y']);
});
