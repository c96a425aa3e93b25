import { type ErrorCode, RequestError, randomUuid, sleep, type UnaryMethod } from '@moldau/base';
import type { KeeperChangeResponse, KeeperFence } from '@moldau/proto';
import { METADATA_WAIT_MS } from '../coordinator/coordinator-context.ts';
import { type HeadRecord, noteChange } from '../coordinator/coordinator-records.ts';
import { HEADS_PER_WRITE_MAX } from '../coordinator/coordinator-state.ts';
import type { ActiveKeeper } from '../coordinator/coordinator-task.ts';
import { Duty } from '../coordinator/duty.ts';
import type { NoteKind } from '../formats/manifest-entries.ts';

/** Attempts of the keeper at a request to the controller. */
const ASKS_MAX = 5;
const ASK_PAUSE_MS = 200;
const PASSING: readonly ErrorCode[] = ['COORDINATOR_LOAD_IN_PROGRESS', 'NOT_CONTROLLER', 'REQUEST_TIMED_OUT'];

/**
 * Notes that must be saved before the controller makes a change, and must stay while it still may. The controller accepts
 * a request only until the next catalog. So after a failure or a crash, one save decides the outcome.
 */
export class Proposals<Value> {
  readonly #keeper: ActiveKeeper;
  readonly #kind: NoteKind<Value>;
  readonly #isInForce: (id: string) => boolean;
  readonly #running = new Set<string>();
  readonly #tidying: Duty;

  /** @param isInForce whether the metadata needs the note */
  constructor(keeper: ActiveKeeper, kind: NoteKind<Value>, isInForce: (id: string) => boolean = () => false) {
    this.#keeper = keeper;
    this.#kind = kind;
    this.#isInForce = isInForce;
    this.#tidying = new Duty(keeper.context, `end of a ${kind.name}`, { msMin: 500, msMax: 30_000 });
  }

  /** Note and heads enter the state in this tick, so no catalog has only some. @throws RequestError, errors of the storage */
  async propose(value: Value, heads: readonly HeadRecord[], ask: (id: string) => Promise<void>): Promise<void> {
    const keeper = this.#keeper;
    const id = randomUuid(keeper.context.random);
    const { recoveryId } = keeper.state.summary;
    this.#running.add(id);
    try {
      const writes = [keeper.store([noteChange(this.#kind, id, value)])];
      for (let at = 0; at < heads.length; at += HEADS_PER_WRITE_MAX)
        writes.push(keeper.store(heads.slice(at, at + HEADS_PER_WRITE_MAX)));
      await Promise.all(writes);
      await keeper.save();
      if (keeper.state.summary.recoveryId !== recoveryId)
        throw new RequestError('NOT_COORDINATOR', 'the keeper has returned to an earlier catalog; try again');
      await ask(id);
    } finally {
      this.#running.delete(id);
    }
  }

  runDue(): void {
    const isOver = (id: string): boolean => !this.#running.has(id) && !this.#isInForce(id);
    const over = [...this.#keeper.state.notesOf(this.#kind).keys()].filter(isOver);
    if (over.length === 0) return;
    this.#tidying.run(async () => {
      await this.#keeper.save();
      await this.#keeper.store(over.filter(isOver).map((id) => noteChange(this.#kind, id, undefined)));
    });
  }
}

/** Resolves when this broker's metadata has the change. @throws RequestError */
export async function askAsKeeper<Request>(
  keeper: ActiveKeeper,
  method: UnaryMethod<Request, KeeperChangeResponse>,
  requestWith: (fence: KeeperFence) => Request,
): Promise<void> {
  const { metadata, timers } = keeper.context;
  const { storeId } = metadata.image();
  for (let attempt = 1; ; attempt++) {
    keeper.checkReady();
    const fence = { storeId, leaderEpoch: keeper.leaderEpoch, catalog: metadata.image().catalog };
    try {
      const { metadataOffset } = await metadata.askController(method, requestWith(fence));
      if (await metadata.awaitOffset(metadataOffset, METADATA_WAIT_MS)) return;
      throw new RequestError('REQUEST_TIMED_OUT', 'the change is made, but the metadata of the keeper is behind');
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (error.code === 'FENCED_LEADER_EPOCH') throw new RequestError('NOT_COORDINATOR', error.message);
      if (!PASSING.includes(error.code) || attempt === ASKS_MAX) throw error;
    }
    await sleep(timers, ASK_PAUSE_MS);
  }
}
