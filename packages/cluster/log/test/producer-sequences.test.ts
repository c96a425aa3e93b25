import { type BatchHeader, parseBatchHeader, SEQUENCE_MODULUS, sequenceAfter } from '@moldau/records';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ProducerState } from '../src/partition/producer-state.ts';
import { batchOf } from './log-world.ts';

const TEMPLATE = parseBatchHeader(batchOf(['a'], { producerId: 9 }));

/** One producer and the state of its partition. */
class Line {
  state = new ProducerState();
  readonly sent: BatchHeader[] = [];
  #endOffset = 0;

  header(baseSequence: number, count: number): BatchHeader {
    return { ...TEMPLATE, baseOffset: this.#endOffset, baseSequence, lastOffsetDelta: count - 1, recordCount: count };
  }

  /** Returns the verdict, or the error code of a rejection. */
  verdict(header: BatchHeader): string {
    const verdict = this.state.check(header);
    return verdict.kind === 'rejected' ? verdict.code : verdict.kind;
  }

  /** Appends the producer's next batch. */
  append(count: number): void {
    const header = this.header(sequenceAfter(0, this.#endOffset), count);
    expect(this.verdict(header), `sequence ${header.baseSequence} at offset ${header.baseOffset}`).toBe('accepted');
    this.state.apply(header, 0);
    this.sent.push(header);
    this.#endOffset += count;
  }

  /** Replaces the state by its snapshot, as a restart or the reset of a follower does. */
  restore(): void {
    const snapshot = this.state.encode();
    this.state = new ProducerState();
    this.state.replaceWith(snapshot);
  }
}

describe('sequences of a producer', () => {
  test('they wrap to 0 after 2^31 records, again and again', () => {
    const line = new Line();
    for (let batch = 0; batch < 3 * 512 + 10; batch++) line.append(2 ** 22);
  });

  test('the next batch is appended although a remembered one had its sequences a round earlier', () => {
    const line = new Line();
    for (let batch = 0; batch < 6; batch++) line.append(2 ** 30);
  });

  test('around the wrap a retry is a duplicate and a gap is rejected, also after a restore', async () => {
    const step = fc.record({ count: fc.integer({ min: 1, max: 9 }), restores: fc.boolean() });
    const steps = fc.array(step, { minLength: 12, maxLength: 20 });
    const property = fc.property(fc.integer({ min: 1, max: 12 }), steps, (left, drawn) => {
      const line = new Line();
      line.append(SEQUENCE_MODULUS - left);
      for (const { count, restores } of drawn) {
        line.append(count);
        if (restores) line.restore();
        for (const sent of line.sent.slice(1).slice(-5))
          expect(line.state.check(sent)).toMatchObject({ kind: 'duplicate', baseOffset: sent.baseOffset });
        const afterGap = sequenceAfter(line.sent.at(-1)?.baseSequence ?? 0, count + 1);
        expect(line.verdict(line.header(afterGap, 100))).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
      }
    });
    await fc.assert(property, { numRuns: 50 });
  });

  test('a batch is a duplicate only if an appended batch had its first and its last sequence', () => {
    const line = new Line();
    for (let batch = 0; batch < 10; batch++) line.append(3);
    for (let base = 0; base < 30; base++) {
      for (let count = 1; count <= 40; count++) {
        const expected = base % 3 === 0 && count === 3 ? 'duplicate' : 'OUT_OF_ORDER_SEQUENCE_NUMBER';
        expect(line.verdict(line.header(base, count)), `${count} records from ${base}`).toBe(expected);
      }
    }
  });

  test('a retry from before the last 105 batches is rejected', () => {
    const line = new Line();
    for (let batch = 0; batch < 106; batch++) line.append(1);
    expect(line.verdict(line.header(1, 1))).toBe('duplicate');
    expect(line.verdict(line.header(0, 1))).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  });
});
