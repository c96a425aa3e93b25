import { present } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  addPartitions,
  complete,
  type Decision,
  type DecisionContext,
  end,
  fence,
  initialize,
  type ProducerIdentity,
  producerOf,
  type Transaction,
} from '../src/transactions/transaction.ts';
import { decodeTransactionRecord, encodeTransactionRecord } from '../src/transactions/transaction-records.ts';

const PRODUCERS = 2;

type Request =
  | { readonly kind: 'initialize'; readonly current: ProducerIdentity | undefined }
  | { readonly kind: 'add'; readonly from: ProducerIdentity; readonly transaction: number }
  | {
      readonly kind: 'end';
      readonly from: ProducerIdentity;
      readonly transaction: number;
      readonly committed: boolean;
    };

/** A producer that follows the protocol. It repeats its requests until it gets a response. */
interface Producer {
  identity: ProducerIdentity | undefined;
  /** Number of its current transaction; 0 if none is open. */
  transaction: number;
  /** The request without a response. */
  open: Request | undefined;
}

/** `producer` does its next step; its response may be lost. */
type Step =
  | { readonly kind: 'act'; readonly producer: number; readonly commits: boolean; readonly isLost: boolean }
  | { readonly kind: 'late'; readonly request: number }
  | { readonly kind: 'restart'; readonly producer: number; readonly recovers: boolean }
  | { readonly kind: 'replicate' | 'markers' | 'timeout' }
  /** `kept`: whether the next coordinator has the record that is not replicated yet. */
  | { readonly kind: 'failover'; readonly kept: boolean };

/** Mostly the first one: two that work at the same time only fence each other. */
const producer = fc.nat(29).map((each) => (each === 0 ? 1 : 0));
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({
      kind: fc.constant('act'),
      producer,
      commits: fc.boolean(),
      isLost: fc.integer({ min: 0, max: 3 }).map((each) => each === 0),
    }),
  },
  { weight: 16, arbitrary: fc.constantFrom({ kind: 'replicate' }, { kind: 'markers' }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('late'), request: fc.nat(200) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('restart'), producer, recovers: fc.boolean() }) },
  { weight: 1, arbitrary: fc.constant({ kind: 'timeout' }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('failover'), kept: fc.boolean() }) },
) as fc.Arbitrary<Step>;

type Context = DecisionContext & { readonly partitionsMax: number };

/** One transactional id with its coordinator, its producers and the network between them. */
class Model {
  readonly #producers: Producer[] = Array.from({ length: PRODUCERS }, () => {
    return { identity: undefined, transaction: 0, open: undefined };
  });
  readonly #sent: Request[] = [];
  #replicated: Transaction | undefined;
  /** A record that is not replicated yet, and the callback of its request. */
  #pending: { readonly next: Transaction; readonly done: () => void } | undefined;
  #newProducerId = 100;
  #transactions = 0;
  /** Number of the producer's transaction to which the partitions belong. */
  #inLog = 0;
  /** Outcomes that producers were told, by transaction. */
  readonly acknowledged = new Map<number, boolean>();
  /** Outcomes of the markers, by transaction. */
  readonly marked = new Map<number, boolean>();
  commits = 0;

  take(each: Step): void {
    if (each.kind === 'act') this.#act(present(this.#producers[each.producer], 'a producer'), each);
    else if (each.kind === 'late') this.#repeatLate(each.request);
    else if (each.kind === 'restart')
      this.#restart(present(this.#producers[each.producer], 'a producer'), each.recovers);
    else if (each.kind === 'failover') this.#failover(each.kept);
    else if (each.kind === 'replicate') this.#replicate();
    else if (each.kind === 'timeout' && this.#pending === undefined && this.#replicated !== undefined) {
      const decision = fence(this.#replicated, this.#context());
      if (decision.kind === 'changed') this.#write(decision.next, () => undefined);
    } else if (each.kind === 'markers') this.#markers();
  }

  #context(newProducerId?: number): Context {
    return { ageMs: 1, newProducerId, partitionsMax: 10 };
  }

  #act(from: Producer, { commits, isLost }: Step & { kind: 'act' }): void {
    from.open ??= this.#nextRequest(from, commits);
    const request = from.open;
    this.#sent.push(request);
    this.#serve(request, (error, identity) => {
      if (isLost || from.open !== request || error === 'CONCURRENT_TRANSACTIONS') return;
      from.open = undefined;
      if (error !== undefined) {
        // Fenced. A new run of the application starts without an identity.
        Object.assign(from, { identity: undefined, transaction: 0 });
        return;
      }
      if (request.kind !== 'add') from.identity = identity;
      if (request.kind !== 'end') return;
      this.acknowledged.set(request.transaction, request.committed);
      from.transaction = 0;
    });
  }

  #nextRequest(from: Producer, committed: boolean): Request {
    if (from.identity === undefined) return { kind: 'initialize', current: undefined };
    if (from.transaction > 0) {
      return { kind: 'end', from: from.identity, transaction: from.transaction, committed };
    }
    from.transaction = ++this.#transactions;
    return { kind: 'add', from: from.identity, transaction: from.transaction };
  }

  /** A request arrives again, long after the producer has its response. */
  #repeatLate(index: number): void {
    const request = this.#sent[index % Math.max(1, this.#sent.length)];
    if (request !== undefined) this.#serve(request, () => undefined);
  }

  #restart(from: Producer, recovers: boolean): void {
    from.transaction = 0;
    from.open = { kind: 'initialize', current: recovers ? from.identity : undefined };
  }

  #serve(request: Request, respond: (error: string | undefined, identity?: ProducerIdentity) => void): void {
    if (this.#pending !== undefined) {
      respond('CONCURRENT_TRANSACTIONS');
      return;
    }
    let decision = this.#decide(request, this.#context());
    if (decision.kind === 'needs-producer-id') decision = this.#decide(request, this.#context(++this.#newProducerId));
    if (decision.kind === 'rejected') respond(decision.error);
    else if (decision.kind === 'unchanged') respond(undefined, producerOf(present(this.#replicated, 'a known state')));
    else if (decision.kind === 'changed') {
      const { next, error } = decision;
      this.#write(next, () => {
        if (request.kind === 'add') this.#joined(request.transaction);
        if (request.kind === 'end' && next.partitions.size > 0) {
          expect(request.transaction, 'a request ends only its own transaction').toBe(this.#inLog);
        }
        respond(error, producerOf(next));
      });
    } else throw new Error('one new producer id is enough');
  }

  #decide(request: Request, context: Context): Decision {
    const transaction = this.#replicated;
    if (request.kind === 'initialize')
      return initialize(transaction, { timeoutMs: 1000, current: request.current }, context);
    if (request.kind === 'add')
      return addPartitions(transaction, request.from, new Map([['t', new Set([0])]]), context);
    return end(transaction, { ...request.from, committed: request.committed, canRaiseEpoch: true }, context);
  }

  #joined(transaction: number): void {
    expect(this.marked.has(transaction), 'no transaction is opened after its end').toBe(false);
    this.#inLog = transaction;
  }

  #write(next: Transaction, done: () => void): void {
    this.#pending = { next, done };
  }

  #replicate(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    this.#pending = undefined;
    this.#replicated = pending.next;
    pending.done();
  }

  #markers(): void {
    const transaction = this.#replicated;
    if (this.#pending !== undefined || transaction === undefined || !transaction.state.startsWith('Prepare')) return;
    if (transaction.partitions.size > 0) {
      const committed = transaction.state === 'PrepareCommit';
      expect(this.marked.get(this.#inLog) ?? committed, 'a transaction has one outcome').toBe(committed);
      this.marked.set(this.#inLog, committed);
      if (committed) this.commits++;
    }
    this.#write(complete(transaction, this.#context()), () => undefined);
  }

  /** The next coordinator reads the log. Nobody gets a response to the open request. */
  #failover(kept: boolean): void {
    const pending = this.#pending;
    if (pending !== undefined && kept) this.#replicate();
    this.#pending = undefined;
    if (this.#replicated === undefined) return;
    const { key, value } = encodeTransactionRecord({ transactionalId: 'x', value: this.#replicated });
    const read = decodeTransactionRecord(key, value)?.value;
    expect(read).toEqual(this.#replicated);
    this.#replicated = read ?? undefined;
  }

  judge(): void {
    for (let count = 0; count < 4; count++) {
      this.#replicate();
      this.#markers();
    }
    for (const [transaction, committed] of this.acknowledged) {
      expect(this.marked.get(transaction) ?? false, 'an acknowledged outcome is the outcome').toBe(committed);
    }
  }
}

function run(steps: readonly Step[]): Model {
  const model = new Model();
  for (const each of steps) model.take(each);
  model.judge();
  return model;
}

describe('transactions with lost responses, late requests, restarts and failovers', () => {
  const steps = fc.array(step, { minLength: 100, maxLength: 300 });

  test('each transaction has the outcome that its producer was told', async () => {
    let commits = 0;
    const property = fc.property(steps, (each) => {
      commits += run(each).commits;
    });
    await fc.assert(property, { numRuns: 1000 });
    expect(commits).toBeGreaterThan(1000);
  });
});
