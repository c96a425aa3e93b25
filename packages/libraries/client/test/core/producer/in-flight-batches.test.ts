import { sequenceAfter } from '@moldau/records';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type AttemptOutcome,
  type InFlightBatch,
  InFlightBatches,
} from '../../../src/core/producer/in-flight-batches.ts';

interface ModelBatch extends InFlightBatch {
  readonly name: number;
  /** Range of names for this batch and its parts: from `name` to less than `name + span`. */
  readonly span: number;
  tooLarge: boolean;
  fate: 'open' | 'delivered' | 'rejected' | 'overtaken' | 'lost' | 'expired' | 'split';
}

function newBatch(name: number, recordCount: number, span = 1): ModelBatch {
  const line = { sequence: -1, maybeAppended: false, inFlight: false, ordinal: -1 };
  return { ...line, name, recordCount, span, tooLarge: false, fate: 'open' };
}

const whole = (batch: ModelBatch): readonly ModelBatch[] => [batch];

/** Model of a partition's log with the rules of KIP-98. It stores only the order of the batches. */
class ModelLog {
  readonly names: number[] = [];
  #epoch = -1;
  #next = 0;
  #window: { readonly sequence: number; readonly name: number }[] = [];

  offer(batch: ModelBatch, epoch: number): 'appended' | 'duplicate' | 'outOfSequence' {
    if (epoch < this.#epoch) return 'outOfSequence';
    if (epoch > this.#epoch) {
      if (batch.sequence !== 0) return 'outOfSequence';
      this.#epoch = epoch;
      this.#window = [];
      this.#next = 0;
    }
    if (this.#window.some((each) => each.sequence === batch.sequence && each.name === batch.name)) return 'duplicate';
    if (batch.sequence !== this.#next) return 'outOfSequence';
    this.names.push(batch.name);
    this.#next = sequenceAfter(batch.sequence, batch.recordCount);
    this.#window = [...this.#window.slice(-4), { sequence: batch.sequence, name: batch.name }];
    return 'appended';
  }
}

type Fault = 'none' | 'reject' | 'retry' | 'lose' | 'tooLarge';

type Step =
  | { readonly kind: 'send'; readonly recordCount: number }
  | { readonly kind: 'arrive'; readonly fault: Fault }
  | { readonly kind: 'answer'; readonly pick: number; readonly lost: boolean }
  | { readonly kind: 'expire'; readonly pick: number };

const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.oneof(
    {
      weight: 4,
      arbitrary: fc.record({ kind: fc.constant('send' as const), recordCount: fc.integer({ min: 1, max: 9 }) }),
    },
    {
      weight: 5,
      arbitrary: fc.record({
        kind: fc.constant('arrive' as const),
        fault: fc.constantFrom<Fault[]>('none', 'none', 'none', 'reject', 'retry', 'lose', 'tooLarge'),
      }),
    },
    { weight: 5, arbitrary: fc.record({ kind: fc.constant('answer' as const), pick: fc.nat(), lost: fc.boolean() }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('expire' as const), pick: fc.nat() }) },
  ),
  { maxLength: 120 },
);

/**
 * Model of a sender that uses the line, and of a network that delivers requests in order and responses in any order.
 */
class Model {
  readonly line = new InFlightBatches<ModelBatch>({ inFlightMax: 5, sequenced: true });
  readonly log = new ModelLog();
  readonly batches: ModelBatch[] = [];
  /** Requests on their way to the broker, in order. Each has the sequence number of its own attempt. */
  readonly wire: { readonly batch: ModelBatch; readonly sequence: number; readonly epoch: number; live: boolean }[] =
    [];
  readonly answers: { readonly batch: ModelBatch; readonly outcome: AttemptOutcome; readonly attempt: object }[] = [];
  #live = new Map<ModelBatch, object>();
  epoch = 0;
  #sent = 0;

  step(step: Step): void {
    switch (step.kind) {
      case 'send': {
        if (!this.line.mayAdmit) break;
        const batch = newBatch(this.#sent++, step.recordCount);
        this.batches.push(batch);
        this.line.admit(batch);
        this.#send(batch);
        break;
      }
      case 'arrive':
        this.#arrive(step.fault);
        break;
      case 'answer': {
        const response = this.answers.splice(step.pick % Math.max(this.answers.length, 1), 1)[0];
        // A response to an attempt that was given up is ignored.
        if (response === undefined || this.#live.get(response.batch) !== response.attempt) break;
        this.#answered(response.batch, step.lost && response.outcome !== 'rejected' ? 'unknown' : response.outcome);
        break;
      }
      case 'expire': {
        const batch = this.line.batches[step.pick % Math.max(this.line.batches.length, 1)];
        if (batch === undefined) break;
        this.#live.delete(batch);
        const sent = batch.inFlight || batch.maybeAppended;
        this.line.forget(batch);
        batch.fate = sent ? 'lost' : 'expired';
        break;
      }
    }
    this.#proceed();
  }

  #proceed(): void {
    if (this.line.mustRenew) {
      for (const batch of this.line.renew((each) => this.#partsOf(each))) batch.fate = 'lost';
      this.epoch++;
    }
    for (const batch of this.line.takeResends()) this.#send(batch);
    expect(this.line.inFlightCount).toBeLessThanOrEqual(5);
  }

  #partsOf(batch: ModelBatch): readonly ModelBatch[] {
    if (!batch.tooLarge) return [batch];
    batch.fate = 'split';
    const half = batch.recordCount >> 1;
    const parts = [
      newBatch(batch.name, half, batch.span / 2),
      newBatch(batch.name + batch.span / 2, batch.recordCount - half, batch.span / 2),
    ];
    this.batches.push(...parts);
    return parts;
  }

  #send(batch: ModelBatch): void {
    const attempt = { batch, sequence: batch.sequence, epoch: this.epoch, live: true };
    this.#live.set(batch, attempt);
    this.wire.push(attempt);
  }

  #arrive(fault: Fault): void {
    const attempt = this.wire.shift();
    if (attempt === undefined) return;
    const { batch } = attempt;
    const respond = (outcome: AttemptOutcome): void => void this.answers.push({ batch, outcome, attempt });
    if (fault === 'lose') respond('unknown');
    else if (fault === 'retry') respond('notAppended');
    else if (fault === 'tooLarge' && batch.recordCount > 1) respond('tooLarge');
    else if (fault === 'reject' && !batch.maybeAppended) respond('rejected');
    else {
      const verdict = this.log.offer({ ...batch, sequence: attempt.sequence }, attempt.epoch);
      respond(verdict === 'outOfSequence' ? 'outOfSequence' : 'delivered');
    }
  }

  #answered(batch: ModelBatch, outcome: AttemptOutcome): void {
    this.#live.delete(batch);
    if (outcome === 'tooLarge') batch.tooLarge = true;
    for (const verdict of this.line.answered(batch, outcome)) {
      if (verdict.kind !== 'retry') verdict.batch.fate = verdict.kind;
    }
  }
}

describe('in-flight batches', () => {
  test('under any faults, batches are written once and in order, and reported outcomes are true', async () => {
    await fc.assert(
      fc.property(steps, (script) => {
        const model = new Model();
        for (const step of script) model.step(step);
        // From here on there are no faults.
        for (let round = 0; round < 400 && model.batches.some(({ fate }) => fate === 'open'); round++) {
          model.step({ kind: 'arrive', fault: 'none' });
          model.step({ kind: 'answer', pick: 0, lost: false });
        }
        while (model.wire.length > 0) model.step({ kind: 'arrive', fault: 'none' });
        const { names } = model.log;
        expect(names).toEqual([...new Set(names)].sort((left, right) => left - right));
        for (const batch of model.batches) {
          if (batch.fate === 'delivered') expect(names).toContain(batch.name);
          // The first part has the same name.
          else if (batch.fate === 'split') continue;
          else if (batch.fate !== 'lost') expect(names).not.toContain(batch.name);
          expect(batch.fate).not.toBe('open');
        }
      }),
      { numRuns: 3000 },
    );
  });

  test('sequence numbers are contiguous, and start again at 0 in the next epoch', () => {
    const line = new InFlightBatches<ModelBatch>({ inFlightMax: 5, sequenced: true });
    const [first, second, third] = [newBatch(0, 2), newBatch(1, 3), newBatch(2, 1)];
    for (const batch of [first, second, third]) line.admit(batch);
    expect([first.sequence, second.sequence, third.sequence]).toEqual([0, 2, 5]);
    line.answered(first, 'rejected');
    expect(line.mayAdmit).toBe(false);
    line.answered(second, 'outOfSequence');
    line.answered(third, 'outOfSequence');
    expect(line.mustRenew).toBe(true);
    expect(line.renew(whole)).toEqual([]);
    expect(line.takeResends().map(({ sequence }) => sequence)).toEqual([0, 3]);
  });

  test('no batch is sent again while another is in flight', () => {
    const line = new InFlightBatches<ModelBatch>({ inFlightMax: 5, sequenced: true });
    const [first, second] = [newBatch(0, 1), newBatch(1, 1)];
    line.admit(first);
    line.admit(second);
    line.answered(first, 'notAppended');
    expect(line.takeResends()).toEqual([]);
    expect(line.mayAdmit).toBe(false);
    line.answered(second, 'outOfSequence');
    expect(line.takeResends()).toEqual([first, second]);
  });

  test.each([true, false])(
    'a batch that is too large is sent in parts, before later batches (with sequence numbers: %s)',
    (sequenced) => {
      const line = new InFlightBatches<ModelBatch>({ inFlightMax: sequenced ? 2 : 1, sequenced });
      const [large, next, last] = [newBatch(0, 6), newBatch(1, 1), newBatch(2, 1)];
      line.admit(large);
      if (sequenced) line.admit(next);
      line.answered(large, 'tooLarge');
      if (sequenced) line.answered(next, 'outOfSequence');
      expect([line.mustRenew, line.mayAdmit]).toEqual([true, false]);
      const parts = [newBatch(0, 3), newBatch(0.5, 3)];
      expect(line.renew((batch) => (batch === large ? parts : [batch]))).toEqual([]);
      const sent: ModelBatch[] = [];
      for (;;) {
        const resent = line.takeResends();
        if (resent.length === 0) break;
        expect(resent.length).toBeLessThanOrEqual(sequenced ? 2 : 1);
        if (sent.length === 0) expect(line.mayAdmit).toBe(false);
        sent.push(...resent);
        for (const batch of resent) line.answered(batch, 'delivered');
      }
      expect(sent).toEqual(sequenced ? [...parts, next] : parts);
      line.admit(last);
      expect(last.sequence).toBe(sequenced ? 7 : 6);
    },
  );

  test('no batch is sent that would push an unanswered one out of the window of the broker', () => {
    const line = new InFlightBatches<ModelBatch>({ inFlightMax: 5, sequenced: true });
    const log = new ModelLog();
    const oldest = newBatch(0, 1);
    line.admit(oldest);
    log.offer(oldest, 0);
    for (let name = 1; name < 10 && line.mayAdmit; name++) {
      const batch = newBatch(name, 1);
      line.admit(batch);
      log.offer(batch, 0);
      line.answered(batch, 'delivered');
    }
    line.answered(oldest, 'unknown');
    expect(line.takeResends()).toEqual([oldest]);
    expect(log.offer(oldest, 0)).toBe('duplicate');
    line.answered(oldest, 'delivered');
    expect([log.names, line.mayAdmit]).toEqual([[0, 1, 2, 3, 4], true]);
  });

  test('the parts of a split batch also keep within the window', () => {
    const line = new InFlightBatches<ModelBatch>({ inFlightMax: 2, sequenced: true });
    const large = newBatch(0, 3);
    const parts = [newBatch(0, 1), newBatch(0.3, 1), newBatch(0.6, 1)] as const;
    line.admit(large);
    line.answered(large, 'tooLarge');
    line.renew(() => parts);
    line.takeResends();
    line.answered(parts[0], 'unknown');
    line.answered(parts[1], 'delivered');
    expect(line.takeResends()).toEqual([parts[0]]);
    line.answered(parts[0], 'delivered');
    expect(line.takeResends()).toEqual([parts[2]]);
  });

  test('a batch that may have been appended is never renumbered', () => {
    const line = new InFlightBatches<ModelBatch>({ inFlightMax: 5, sequenced: true });
    const batch = newBatch(0, 1);
    line.admit(batch);
    line.answered(batch, 'unknown');
    expect(line.takeResends()).toEqual([batch]);
    line.answered(batch, 'outOfSequence');
    expect(line.renew(whole)).toEqual([batch]);
    expect(line.batches).toEqual([]);
  });
});

test('in-flight batches: sequence numbers wrap to 0 after 2^31 - 1, and a retry keeps its number', () => {
  const line = new InFlightBatches<ModelBatch>({ inFlightMax: 5, sequenced: true });
  const batches = [2 ** 31 - 3, 2, 3, 1].map((recordCount, name) => newBatch(name, recordCount));
  for (const batch of batches) line.admit(batch);
  for (const batch of batches) line.answered(batch, 'unknown');
  expect(line.takeResends().map(({ sequence }) => sequence)).toEqual([0, 2 ** 31 - 3, 2 ** 31 - 1, 2]);
});
