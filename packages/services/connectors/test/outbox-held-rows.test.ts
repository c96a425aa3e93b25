// Refusals in any order, which real brokers do not give on demand. The tests with them are in test-e2e/connectors.
import { hash } from 'node:crypto';
import { MoldauError } from '@moldau/client';
import { outboxTable } from '@moldau/client/parts';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { Checkpoint } from '../src/outbox/checkpoint.ts';
import { HeldRows } from '../src/outbox/held-rows.ts';
import type { OutboxEvent } from '../src/outbox/outbox-event.ts';
import { Publisher } from '../src/outbox/publisher.ts';

function eventOf(id: number, { topic = 't', key = id, hasJobId = false, queue = '' } = {}): OutboxEvent {
  const facts = { id: `${id}`, position: `${id}`, topic, lane: `${topic} ${key}`, sizeBytes: 1 };
  return { ...facts, hasJobId, queue, defect: undefined, value: null };
}

/** A table, and a cluster that refuses what `refuses` says. */
class World {
  readonly table = new Map<string, OutboxEvent>();
  readonly log: OutboxEvent[] = [];
  readonly held: HeldRows;
  refuses: (event: OutboxEvent) => boolean = () => true;
  sentCount = 0;
  #nowMs = 0;
  readonly #publisher = new Publisher(
    { offset: () => undefined, signal: new AbortController().signal },
    {
      delete: (ids) => {
        for (const id of ids.slice(1, -1).split(',')) this.table.delete(id);
        return Promise.resolve();
      },
    },
    outboxTable(),
  );

  constructor(rowsMax = Infinity) {
    this.held = new HeldRows({ batchRowsMax: 4, batchBytesMax: 100, rowsMax });
  }

  insert(events: readonly OutboxEvent[]): Promise<void> {
    for (const event of events) this.table.set(event.id, event);
    const admitted = this.held.admit(events);
    return this.#send(admitted, this.held.sendable(admitted));
  }

  async pass(durationMs: number): Promise<void> {
    const endMs = this.#nowMs + durationMs;
    while (this.held.dueMs <= endMs) {
      this.#nowMs = Math.max(this.#nowMs, this.held.dueMs);
      await this.#send(this.held.takeDue(this.#nowMs).flatMap(({ id }) => this.table.get(id) ?? []));
    }
    this.#nowMs = endMs;
  }

  async #send(events: readonly OutboxEvent[], sendable = events): Promise<void> {
    const batches = this.#publisher.publish(sendable);
    for (let next = await batches.next(); ; next = await batches.next()) {
      if (next.done) return this.held.settle(events, next.value, this.#nowMs);
      const batch = next.value;
      const sent = batch.records.flatMap((record) => events.filter((event) => event === record));
      this.sentCount += sent.length;
      // A producer moves on to another partition with records that have no key.
      const full = new MoldauError('QUEUE_FULL', 'queue is full', {
        partition: hash('sha256', `${this.sentCount}`, 'buffer').readUInt8() % 12,
      });
      const errors = new Map(sent.filter(this.refuses).map((event) => [event, full]));
      const areOthersStored = batch.hasJobIds === true;
      if (errors.size === 0 || areOthersStored) this.log.push(...sent.filter((event) => !errors.has(event)));
      if (errors.size === 0) await batch.onCommitted?.();
      else batch.onRefused?.({ errors, areOthersStored });
    }
  }
}

test('outbox: whatever is refused, each key gets its rows once and in order, up to the first bad one', async () => {
  const row = fc.record({
    topic: fc.constantFrom('t', 'u'),
    key: fc.nat(3),
    hasJobId: fc.boolean(),
    queue: fc.constantFrom('', 'p', 'q'),
  });
  const steps = fc.array(fc.record({ rows: fc.array(row, { maxLength: 6 }), pauseMs: fc.nat(600) }));
  const reaches = (name: string, { queue }: OutboxEvent) => queue === '' || queue === name;
  const meet = (a: OutboxEvent, b: OutboxEvent) => a.lane === b.lane && (a.queue === '' || reaches(a.queue, b));
  const endless = fc.iterator(fc.boolean(), { minLength: Infinity });
  const byLane = (events: OutboxEvent[]) =>
    ['p', 'q'].map((name) => events.filter((it) => reaches(name, it)).sort((a, b) => a.lane.localeCompare(b.lane)));
  await fc.assert(
    fc.property(steps, fc.array(fc.nat(30)), endless, async (all, bad, moods) => {
      const world = new World();
      const inserted: OutboxEvent[] = [];
      const isBad = ({ id }: OutboxEvent) => bad.includes(Number(id));
      world.refuses = (event) => isBad(event) || moods.next().value === true;
      for (const { rows, pauseMs } of all) {
        const events = rows.map((each, at) => eventOf(inserted.length + at, each));
        inserted.push(...events);
        await world.insert(events);
        await world.pass(pauseMs);
      }
      world.refuses = isBad;
      await world.pass(120_000);
      const stopped: OutboxEvent[] = [];
      for (const event of inserted) if (isBad(event) || stopped.some((it) => meet(it, event))) stopped.push(event);
      const free = inserted.filter((event) => !stopped.includes(event));
      expect(byLane(world.log)).toEqual(byLane(free));
      world.refuses = () => false;
      await world.pass(5000);
      expect(byLane(world.log)).toEqual(byLane(inserted));
      expect([world.table.size, world.held.isEmpty]).toEqual([0, true]);
    }),
  );
});

test('outbox: a full queue gets few attempts, and then its jobs in their order', async () => {
  const world = new World();
  const events = Array.from({ length: 100 }, (_, id) => eventOf(id));
  await world.insert(events);
  await world.pass(60_000);
  expect(world.sentCount - events.length).toBeLessThan(40);
  world.refuses = () => false;
  await world.pass(5000);
  expect(world.log).toEqual(events);
});

test('outbox: a topic with too many held rows is passed over until it has room, and others go on', async () => {
  const world = new World(10);
  world.refuses = ({ topic }) => topic === 't';
  for (let id = 0; id < 20; id++) await world.insert([eventOf(id)]);
  await world.insert([eventOf(20, { topic: 'u' })]);
  expect(world.log).toMatchObject([{ topic: 'u' }]);
  expect(world.held).toMatchObject({ count: 10, overflowedTopics: ['t'], needsReplay: false });
  world.refuses = () => false;
  await world.pass(5000);
  expect(world.held).toMatchObject({ count: 0, isEmpty: false, needsReplay: true });
});

test('outbox: the offset stays before held rows, and is deleted when the slot must pass them', async () => {
  const [checkpoint, onCommitted] = [new Checkpoint(), vi.fn<() => void>()];
  const at = (lsn: string) => ({ partition: { server: 's' }, offset: { lsn } });
  const page = { partition: { server: 's', page: 1 }, offset: { text: 'a' } };
  checkpoint.add({ records: [], offsets: [at('0/1'), page] });
  expect(checkpoint.take({ isHeld: true })).toBeUndefined();
  checkpoint.add({ records: [], offsets: [at('1/0')], onCommitted });
  const passing = checkpoint.take({ isHeld: true });
  expect(passing?.offsets).toEqual([{ ...at(''), offset: null }]);
  await passing?.onCommitted?.();
  expect(onCommitted).toHaveBeenCalledOnce();
  expect(checkpoint.take({ isHeld: false })?.offsets).toEqual([at('1/0'), page]);
  expect(checkpoint.isOverdue).toBe(false);
});
