import { assert, type Ports } from '@moldau/base';
import type { Input, Output } from '@moldau/raft';
import type { QuorumStorage } from './quorum-storage.ts';

export type StorageOutput = Extract<Output, { kind: 'persist' | 'trimLog' | 'writeSnapshot' | 'installSnapshot' }>;

/**
 * Loads the state of an installed snapshot into the state machine, before Raft is told that the snapshot is installed.
 */
export type OnInstalled = (snapshot: { readonly state: Uint8Array; readonly index: number }) => void;

/**
 * Does Raft's storage work in the given order. Writes that were collected in one turn, or during a sync, share one
 * sync. An I/O error stops the process: the contents of the disk are unknown from then on, and a node that is unsure of
 * its votes must not send messages.
 */
export class StorageQueue {
  readonly #storage: QuorumStorage;
  readonly #ports: Pick<Ports, 'clock' | 'timers' | 'stopProcess'>;
  readonly #answer: (input: Input) => void;
  readonly #onInstalled: OnInstalled;
  #queue: StorageOutput[] = [];
  #running: Promise<void> | undefined;
  /** When the write in progress began. */
  #beganMs = 0;
  #scheduled = false;
  #closed = false;

  constructor(
    storage: QuorumStorage,
    ports: Pick<Ports, 'clock' | 'timers' | 'stopProcess'>,
    events: { readonly answer: (input: Input) => void; readonly onInstalled: OnInstalled },
  ) {
    this.#storage = storage;
    this.#ports = ports;
    this.#answer = events.answer;
    this.#onInstalled = events.onInstalled;
  }

  /** How long the write in progress has taken; 0 if there is none. */
  get waitedMs(): number {
    return this.#running === undefined ? 0 : this.#ports.clock.nowMs() - this.#beganMs;
  }

  add(work: StorageOutput): void {
    this.#queue.push(work);
    this.#schedule();
  }

  /** Resolves when no write is in progress. Waiting work is dropped, as in a crash. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#queue = [];
    await this.#running;
  }

  /** Starts the work once per turn, after everything that the turn added. */
  #schedule(): void {
    if (this.#scheduled || this.#running !== undefined) return;
    this.#scheduled = true;
    this.#ports.timers.endOfTurn(() => {
      this.#scheduled = false;
      if (this.#running !== undefined || this.#closed) return;
      this.#running = this.#work().then(
        () => {
          this.#running = undefined;
          if (this.#queue.length > 0) this.#schedule();
        },
        (error: unknown) => this.#ports.stopProcess(error),
      );
    });
  }

  async #work(): Promise<void> {
    while (this.#queue.length > 0 && !this.#closed) {
      this.#beganMs = this.#ports.clock.nowMs();
      const first = this.#queue[0];
      if (first?.kind === 'persist') await this.#persist();
      else {
        this.#queue.shift();
        if (first !== undefined) await this.#other(first);
      }
    }
  }

  /** Writes all persists up to the next work of another kind under one sync, and answers with the id of the last. */
  async #persist(): Promise<void> {
    const end = this.#queue.findIndex(({ kind }) => kind !== 'persist');
    const work = this.#queue.splice(0, end < 0 ? this.#queue.length : end);
    let persistId = 0;
    for (const each of work) {
      assert(each.kind === 'persist', 'only persists are merged');
      this.#storage.persist(each);
      persistId = each.persistId;
    }
    await this.#storage.flush();
    this.#reply({ kind: 'persisted', persistId });
  }

  async #other(work: Exclude<StorageOutput, { kind: 'persist' }>): Promise<void> {
    switch (work.kind) {
      case 'trimLog':
        await this.#storage.trim(work.startIndex);
        return;
      case 'writeSnapshot': {
        const { snapshot, positionBytes, bytes } = work;
        await this.#storage.snapshots.writeIncoming(snapshot, positionBytes, bytes);
        this.#reply({ kind: 'snapshotWritten', snapshot, endBytes: positionBytes + bytes.length });
        return;
      }
      case 'installSnapshot': {
        const { snapshot } = work;
        const installed = await this.#storage.install(snapshot);
        if (this.#closed) return;
        if (installed !== undefined) this.#onInstalled({ state: installed.state, index: snapshot.index });
        this.#reply({ kind: installed === undefined ? 'snapshotDamaged' : 'snapshotInstalled', snapshot });
        return;
      }
      default:
        work satisfies never;
    }
  }

  #reply(input: Input): void {
    if (!this.#closed) this.#answer(input);
  }
}
