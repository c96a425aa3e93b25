import { pureChecksum } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { BufferPool } from '../../../src/core/producer/buffer-pool.ts';
import { ProducerBatch } from '../../../src/core/producer/producer-batch.ts';
import { producerLimits } from '../../../src/core/producer/producer-options.ts';
import { MoldauError } from '../../../src/index.ts';

const CLIENT = { protocol: 'grpc', clientId: '' } as const;
const BUFFER_BYTES = 4096;

function poolOfOne(): BufferPool {
  return new BufferPool(producerLimits({ batchBytesMax: BUFFER_BYTES, bufferBytesMax: BUFFER_BYTES }, CLIENT));
}

/** Returns a batch of two records after its first attempt, and the bytes that the transport got. */
function sent(pool: BufferPool, byte: number): { batch: ProducerBatch; bytes: Uint8Array } {
  const batch = new ProducerBatch(0, { createdMs: 0, deadlineMs: 1, isTransactional: false }, pool, () => undefined);
  const data = { key: null, value: new Uint8Array(byte).fill(byte), headers: [] };
  for (const timestamp of [1, 2]) batch.append({ data, timestamp, partition: 0, bytesMax: 300 }, undefined);
  batch.attempts++;
  return { batch, bytes: batch.stamp(undefined, pureChecksum) };
}

describe('buffer pool', () => {
  test('the next batch gets the buffer of an acknowledged one, and none of its bytes', () => {
    const pool = poolOfOne();
    const first = sent(pool, 255);
    first.batch.succeed(0);
    const { bytes } = sent(pool, 7);
    expect(bytes.buffer).toBe(first.bytes.buffer);
    expect(bytes).toEqual(sent(poolOfOne(), 7).bytes);
  });

  test.each<[string, (batch: ProducerBatch) => unknown]>([
    ['has failed', (batch) => batch.fail(new MoldauError('TIMED_OUT', 'late'))],
    ['was split', (batch) => batch.split(100)],
    ['was acknowledged after a retry', (batch) => Object.assign(batch, { attempts: 2 }).succeed(0)],
  ])('the bytes of a batch that %s stay unchanged, and its buffer is replaced', (_, end) => {
    const pool = poolOfOne();
    const { batch, bytes } = sent(pool, 255);
    const before = bytes.slice();
    end(batch);
    expect(sent(pool, 7).bytes.buffer.byteLength).toBe(BUFFER_BYTES);
    expect(bytes).toEqual(before);
  });

  test('it holds no more than the producer may buffer', () => {
    const pool = poolOfOne();
    expect([pool.take()?.length, pool.take()]).toEqual([BUFFER_BYTES, undefined]);
  });

  test('a producer without acknowledgements gets no buffer', () => {
    expect(new BufferPool(producerLimits({ acks: 0 }, CLIENT)).take()).toBeUndefined();
  });
});
