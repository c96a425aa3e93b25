import { type ErrorCode, RequestError, randomUuid, sleep, type UnaryMethod } from '@moldau/base';
import type { StorageChangeResponse, StorageCoordinatorFence } from '@moldau/proto';
import { METADATA_WAIT_MS } from '../coordinator/coordinator-context.ts';
import { entryChange, type ManifestRecord } from '../coordinator/coordinator-records.ts';
import { MANIFESTS_PER_WRITE_MAX } from '../coordinator/coordinator-state.ts';
import type { ActiveCoordinator } from '../coordinator/coordinator-task.ts';
import { Duty } from '../coordinator/duty.ts';
import type { EntryKind } from '../formats/manifest-entries.ts';

/** How many times the storage coordinator tries a request to the controller. */
const ASKS_MAX = 5;
const ASK_PAUSE_MS = 200;
const PASSING: readonly ErrorCode[] = ['COORDINATOR_LOAD_IN_PROGRESS', 'NOT_CONTROLLER', 'REQUEST_TIMED_OUT'];

/**
 * Manages entries of the cluster manifest that a change by the controller depends on, such as the entry that keeps a
 * fork's records until its topic is created. The entry is saved before the change is requested, and must stay as long
 * as the controller might still make the change. The controller accepts the request only until the next cluster
 * manifest is saved. So after a failure or a crash, this class saves once more, and then drops the entry unless the
 * metadata refers to it.
 */
export class Proposals<Value> {
  readonly #coordinator: ActiveCoordinator;
  readonly #kind: EntryKind<Value>;
  readonly #isInForce: (id: string) => boolean;
  readonly #running = new Set<string>();
  readonly #tidying: Duty;

  /** @param isInForce whether the metadata refers to the entry with this id, which must then stay */
  constructor(
    coordinator: ActiveCoordinator,
    kind: EntryKind<Value>,
    isInForce: (id: string) => boolean = () => false,
  ) {
    this.#coordinator = coordinator;
    this.#kind = kind;
    this.#isInForce = isInForce;
    this.#tidying = new Duty(coordinator.context, `end of a ${kind.name}`, { msMin: 500, msMax: 30_000 });
  }

  /**
   * Saves an entry and its partition manifests, and then calls `ask` to request the change. The entry and the manifests
   * all enter the storage coordinator's state before the first `await`, so no cluster manifest has only some of them.
   *
   * @throws RequestError, errors of object storage
   */
  async propose(value: Value, manifests: readonly ManifestRecord[], ask: (id: string) => Promise<void>): Promise<void> {
    const coordinator = this.#coordinator;
    const id = randomUuid(coordinator.context.random);
    const { recoveryId } = coordinator.state.summary;
    this.#running.add(id);
    try {
      const writes = [coordinator.store([entryChange(this.#kind, id, value)])];
      for (let at = 0; at < manifests.length; at += MANIFESTS_PER_WRITE_MAX)
        writes.push(coordinator.store(manifests.slice(at, at + MANIFESTS_PER_WRITE_MAX)));
      await Promise.all(writes);
      await coordinator.save();
      if (coordinator.state.summary.recoveryId !== recoveryId)
        throw new RequestError(
          'NOT_COORDINATOR',
          'the storage coordinator has reloaded its state from the bucket; try again',
        );
      await ask(id);
    } finally {
      this.#running.delete(id);
    }
  }

  runDue(): void {
    const isOver = (id: string): boolean => !this.#running.has(id) && !this.#isInForce(id);
    const over = [...this.#coordinator.state.entriesOf(this.#kind).keys()].filter(isOver);
    if (over.length === 0) return;
    this.#tidying.run(async () => {
      await this.#coordinator.save();
      await this.#coordinator.store(over.filter(isOver).map((id) => entryChange(this.#kind, id, undefined)));
    });
  }
}

/**
 * Asks the controller for a change that only the current storage coordinator may make. Resolves when this broker's
 * metadata has the change.
 *
 * @throws RequestError
 */
export async function askAsCoordinator<Request>(
  coordinator: ActiveCoordinator,
  method: UnaryMethod<Request, StorageChangeResponse>,
  requestWith: (fence: StorageCoordinatorFence) => Request,
): Promise<void> {
  const { metadata, timers } = coordinator.context;
  const { storeId } = metadata.image();
  for (let attempt = 1; ; attempt++) {
    coordinator.checkReady();
    const fence = { storeId, leaderEpoch: coordinator.leaderEpoch, clusterManifest: metadata.image().clusterManifest };
    try {
      const { metadataOffset } = await metadata.askController(method, requestWith(fence));
      if (await metadata.awaitOffset(metadataOffset, METADATA_WAIT_MS)) return;
      throw new RequestError(
        'REQUEST_TIMED_OUT',
        "the change was made, but the storage coordinator's metadata does not show it yet",
      );
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (error.code === 'FENCED_LEADER_EPOCH') throw new RequestError('NOT_COORDINATOR', error.message);
      if (!PASSING.includes(error.code) || attempt === ASKS_MAX) throw error;
    }
    await sleep(timers, ASK_PAUSE_MS);
  }
}
