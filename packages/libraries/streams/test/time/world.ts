/** Real tasks and boards, with logs, transactions and instances that a seed drives in any order. */
import { getOrCreate, present } from '@moldau/base';
import { type Message, partitionOfKey } from '@moldau/client';
import type { Topology } from '../../src/index.ts';
import { decodeMetadata, encodeMetadata } from '../../src/runtime/offset-metadata.ts';
import { MemoryStore } from '../../src/state/memory-store.ts';
import type { Output, Task } from '../../src/task/task.ts';
import { type Sighting, TimeBoard } from '../../src/time/time-board.ts';
import type { Subtopology } from '../../src/topology/topology.ts';
import type { Draw } from './cases.ts';

const QUIET_AFTER_MS = 50;

interface Transaction {
  state: 'open' | 'committed' | 'aborted';
  lateCount: number;
}

interface Slot {
  readonly subtopology: Subtopology;
  readonly partition: number;
  saved: ReadonlyMap<string, MemoryStore>;
  commits: ReadonlyMap<string, { readonly offset: number; readonly metadata: string }>;
  run?: {
    readonly instance: number;
    readonly task: Task;
    readonly stores: ReadonlyMap<string, MemoryStore>;
    readonly positions: Map<string, number>;
    transaction: Transaction;
  };
}

interface Instance {
  readonly board: TimeBoard;
  /** The first half of a look. */
  look?: { readonly nowMs: number; readonly commits: readonly Omit<Sighting, 'end'>[] } | undefined;
}

export class World {
  lateCount = 0;
  readonly #topology: Topology;
  readonly #draw: Draw;
  readonly #partitionCount: number;
  readonly #logs = new Map<string, { readonly message: Message; readonly transaction: Transaction }[]>();
  readonly #slots: Slot[];
  readonly #instances: Instance[];
  #nowMs = 0;

  constructor(topology: Topology, draw: Draw, counts: Record<'partitionCount' | 'instanceCount', number>) {
    this.#topology = topology;
    this.#draw = draw;
    this.#partitionCount = counts.partitionCount;
    this.#instances = Array.from({ length: counts.instanceCount }, () => this.#newInstance());
    this.#slots = topology.subtopologies.flatMap((subtopology) =>
      Array.from({ length: counts.partitionCount }, (_, partition) => {
        return { subtopology, partition, saved: new Map(), commits: new Map() };
      }),
    );
  }

  produce(topic: string, partition: number, record: Output): void {
    this.#append(topic, partition, record, { state: 'committed', lateCount: 0 });
  }

  /** Does one thing. */
  step(): void {
    const slot = present(this.#slots[this.#draw(this.#slots.length)], 'a task');
    const instance = this.#draw(this.#instances.length);
    const choice = this.#draw(100);
    this.#nowMs += this.#draw(3);
    if (slot.run === undefined) this.#start(slot, instance);
    else if (choice < 40) this.#process(slot, this.#draw(30));
    else if (choice < 65) this.#commit(slot);
    else if (choice < 95) this.#look(instance);
    else if (choice < 97) this.#stop(slot);
    else if (choice < 99) {
      this.#commit(slot);
      this.#stop(slot);
    } else {
      for (const each of this.#slots) if (each.run?.instance === instance) this.#stop(each);
      this.#instances[instance] = this.#newInstance();
    }
  }

  /** Runs without failures, for long enough that time passes all steps. */
  settle(): void {
    for (let round = 0; round < 12; round++) {
      for (const slot of this.#slots) {
        if (slot.run === undefined) this.#start(slot, 0);
        this.#process(slot, Number.POSITIVE_INFINITY);
        this.#commit(slot);
      }
      for (const instance of [...this.#instances.keys(), ...this.#instances.keys()]) this.#look(instance);
      this.#nowMs += QUIET_AFTER_MS;
    }
  }

  committedIn(topic: string): Message[] {
    return Array.from({ length: this.#partitionCount }, (_, partition) => this.#logOf(topic, partition))
      .flat()
      .flatMap(({ message, transaction }) => (transaction.state === 'committed' ? message : []));
  }

  #start(slot: Slot, instance: number): void {
    const { subtopology, partition, commits } = slot;
    const stores = new Map(subtopology.stores.map(({ name }) => [name, copyOf(slot.saved.get(name))]));
    const names = subtopology.sources.map(({ name }) => name);
    const transaction = (): Transaction => present(slot.run, 'a running task').transaction;
    const task = subtopology.createTask({
      partition,
      partitionCountOf: () => this.#partitionCount,
      time: {
        reports: new Map(names.map((name) => [name, decodeMetadata(commits.get(name)?.metadata ?? '')])),
        quietAfterMs: QUIET_AFTER_MS,
        nowMs: () => this.#nowMs,
        horizonMs: () => Number.POSITIVE_INFINITY,
      },
      wallClockMs: () => this.#nowMs,
      store: (name) => present(stores.get(name), name),
      send: ({ name }, output) => {
        const key = output.partitionKey ?? present(output.key ?? undefined, 'a key');
        this.#append(name, partitionOfKey(key, this.#partitionCount), output, transaction());
      },
      onBadRecord: ({ error }) => {
        throw error;
      },
      onDropped: () => void transaction().lateCount++,
    });
    const positions = new Map(names.map((name) => [name, commits.get(name)?.offset ?? 0]));
    slot.run = { instance, task, stores, positions, transaction: { state: 'open', lateCount: 0 } };
  }

  /** Its sources take turns in any way, which is worse than the runtime does. */
  #process({ subtopology, partition, run }: Slot, countMax: number): void {
    const { task, positions, instance } = present(run, 'a running task');
    for (const source of subtopology.sources) {
      let position = positions.get(source.name) ?? 0;
      const end = position + (Number.isFinite(countMax) ? this.#draw(countMax + 1) : countMax);
      for (const { message, transaction } of this.#logOf(source.name, partition).slice(position, end)) {
        if (transaction.state === 'open') break;
        if (transaction.state === 'committed') task.process(source, message);
        position++;
      }
      positions.set(source.name, position);
      if (position === this.#logOf(source.name, partition).length) task.noteEnd(source);
      const mark = this.#instances[instance]?.board.markAt(source.name, partition, BigInt(position));
      task.raiseTime(source, mark?.timeMs ?? -1);
      while (task.advance());
    }
  }

  #commit(slot: Slot): void {
    const run = present(slot.run, 'a running task');
    run.task.flush();
    slot.saved = new Map([...run.stores].map(([name, store]) => [name, copyOf(store)]));
    slot.commits = new Map(
      slot.subtopology.sources.map((source) => {
        const metadata = encodeMetadata({ ...run.task.report(source), positions: new Map(), dropped: new Map() });
        return [source.name, { offset: run.positions.get(source.name) ?? 0, metadata }];
      }),
    );
    this.lateCount += run.transaction.lateCount;
    run.transaction.state = 'committed';
    run.transaction = { state: 'open', lateCount: 0 };
  }

  #stop(slot: Slot): void {
    present(slot.run, 'a running task').transaction.state = 'aborted';
    delete slot.run;
  }

  #look(index: number): void {
    const instance = present(this.#instances[index], 'an instance');
    const { look, board } = instance;
    if (look === undefined) {
      const commits = this.#slots.flatMap(({ subtopology, partition, commits: all }) =>
        subtopology.sources.map(({ name: source }) => {
          const found = all.get(source);
          const committed = found && BigInt(found.offset);
          return { source, partition, committed, report: decodeMetadata(found?.metadata ?? '') };
        }),
      );
      instance.look = { nowMs: this.#nowMs, commits };
      return;
    }
    instance.look = undefined;
    board.observe(
      look.commits.map((each) => ({ ...each, end: BigInt(this.#logOf(each.source, each.partition).length) })),
      { nowMs: look.nowMs, wallMs: look.nowMs, horizonMs: Number.POSITIVE_INFINITY },
    );
  }

  #newInstance(): Instance {
    return { board: new TimeBoard(this.#topology.time, { quietAfterMs: QUIET_AFTER_MS, backlogAfterMs: 10 }) };
  }

  #append(topic: string, partition: number, record: Output, transaction: Transaction): void {
    const log = this.#logOf(topic, partition);
    log.push({ message: { ...record, topic, partition, offset: BigInt(log.length) }, transaction });
  }

  #logOf(topic: string, partition: number) {
    return getOrCreate(this.#logs, `${topic}/${partition}`, () => []);
  }
}

function copyOf(store: MemoryStore | undefined): MemoryStore {
  const copy = new MemoryStore();
  for (const [key, value] of store?.range({}, Number.POSITIVE_INFINITY) ?? []) copy.put(key, value);
  return copy;
}
