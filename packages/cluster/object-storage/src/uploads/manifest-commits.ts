import { present, RequestError, Semaphore } from '@moldau/base';
import type { ManifestAnswers, StorageCoordinatorClient } from '../coordinator/coordinator-client.ts';
import { type PartitionManifest, startingAt } from '../formats/partition-manifest.ts';
import { hasSameRecords, type LedManifest } from './led-manifest.ts';

export interface ManifestChange {
  readonly led: LedManifest;
  /** The manifest from which `next` was derived. */
  readonly base: PartitionManifest;
  readonly next: PartitionManifest;
}

/**
 * Opens and commits the manifests of the partitions that this broker leads, with one call to the storage coordinator at
 * a time. Only `saveStarts` waits for the bucket, and it holds up no other call. Nor does a running upload. Methods
 * throw if the coordinator does not answer.
 */
export class ManifestCommits {
  readonly #coordinator: StorageCoordinatorClient;
  readonly #all: () => readonly LedManifest[];
  readonly #changed: (led: LedManifest) => void;
  readonly #queue = new Semaphore(1);
  readonly #saves = new Semaphore(1);
  readonly #doubted = new Set<LedManifest>();
  #last: ManifestAnswers | undefined;
  #nextSync: Promise<void> | undefined;
  #nextSave: Promise<void> | undefined;

  constructor(
    coordinator: StorageCoordinatorClient,
    owner: { all: () => readonly LedManifest[]; changed: (led: LedManifest) => void },
  ) {
    this.#coordinator = coordinator;
    this.#all = owner.all;
    this.#changed = owner.changed;
  }

  /**
   * Opens the manifests that are not open, and commits pending changes that need no upload. All callers that arrive
   * before the next run begins share that run.
   */
  sync(): Promise<void> {
    this.#nextSync ??= this.#queue.run(async () => {
      // Yield once. An idle queue starts this task at once, and the task would then clear `#nextSync` before it is
      // assigned.
      await Promise.resolve();
      this.#nextSync = undefined;
      const closed = this.#all().filter((led) => !led.isOpen || this.#doubted.has(led));
      this.#doubted.clear();
      await this.#call(closed, 'opened', () =>
        this.#coordinator.open(closed.map(({ key, leaderEpoch }) => ({ key, leaderEpoch }))),
      );
      await this.#commit(this.#all().flatMap((led) => (led.wanted === undefined ? [] : { led, manifest: led.wanted })));
    });
    return this.#nextSync;
  }

  /**
   * Has the storage coordinator save the committed log start offsets in the bucket, and raises each `savedStart`. All
   * callers that arrive before the next run begins share that run.
   */
  saveStarts(): Promise<void> {
    this.#nextSave ??= this.#saves.run(async () => {
      // Yield once, as in `sync`.
      await Promise.resolve();
      this.#nextSave = undefined;
      const before = this.#last;
      const starts = this.#all().flatMap((led) => (led.isOpen ? { led, start: led.manifest.start } : []));
      const { savedAt, recoveryId } = await this.#coordinator.save();
      if (before?.recoveryId !== recoveryId || savedAt?.epoch !== before.at.epoch) {
        // The coordinator may have lost the starts. This marks the manifests to be opened and committed again.
        await this.refresh();
      } else if (savedAt.offset >= before.at.offset) {
        for (const { led, start } of starts) led.savedStart = Math.max(led.savedStart, start);
      }
    });
    return this.#nextSave;
  }

  /**
   * Fetches the partition's manifest from the storage coordinator again. Returns whether the coordinator has confirmed
   * the manifest since this call began.
   */
  async reopen(led: LedManifest): Promise<boolean> {
    this.#doubted.add(led);
    await this.sync();
    return led.isCurrent && led.isOpen;
  }

  /**
   * Asks the storage coordinator which generation new objects must have, and which partition manifests are saved in the
   * bucket.
   */
  refresh(): Promise<ManifestAnswers> {
    return this.#queue.run(async () => {
      const answers = await this.#coordinator.commit([]);
      this.#take([], 'committed', answers);
      return answers;
    });
  }

  /**
   * Commits new partition manifests to the storage coordinator, each with the highest log start offset that was asked
   * for. It skips a change if the partition's manifest has other records by now than the change's `base`. Returns the
   * partitions whose change took effect.
   *
   * @param generation the generation of the new objects, if there are any
   */
  commit(changes: readonly ManifestChange[], generation?: number): Promise<LedManifest[]> {
    return this.#queue.run(async () => {
      const items = changes
        .filter(({ led, base }) => led.isCurrent && led.isOpen && hasSameRecords(base, led.manifest))
        .map(({ led, next }) => ({
          led,
          manifest: { ...startingAt(next, led.wantedStart), version: led.manifest.version },
        }));
      await this.#commit(items, generation);
      return items.flatMap(({ led }) => (led.isOpen ? led : []));
    });
  }

  #commit(items: readonly { led: LedManifest; manifest: PartitionManifest }[], generation?: number): Promise<void> {
    const leds = items.map(({ led }) => led);
    return this.#call(leds, 'committed', () =>
      this.#coordinator.commit(items.map(({ led, manifest }) => ({ key: led.key, manifest, generation }))),
    );
  }

  async #call(
    leds: readonly LedManifest[],
    event: 'opened' | 'committed',
    send: () => Promise<ManifestAnswers>,
  ): Promise<void> {
    try {
      if (leds.length > 0) this.#take(leds, event, await send());
    } catch (error) {
      // Mark the manifests to be opened again, because a failed commit may still reach the storage coordinator. Opening
      // gives a manifest a new version, so the late commit then fails.
      for (const led of leds) led.isOpen = false;
      throw error;
    }
  }

  #take(leds: readonly LedManifest[], event: 'opened' | 'committed', answers: ManifestAnswers): void {
    const { at, savedAt, recoveryId } = answers;
    const isSameCoordinator = this.#last?.at.epoch === at.epoch && this.#last.recoveryId === recoveryId;
    this.#last = answers;
    for (const led of this.#all()) {
      if (!isSameCoordinator) [led.isOpen, led.unsavedAt] = [false, undefined];
      if (led.unsavedAt === undefined || savedAt?.epoch !== at.epoch || savedAt.offset < led.unsavedAt) continue;
      [led.saved, led.unsavedAt] = [led.manifest, undefined];
      led.savedStart = Math.max(led.savedStart, led.manifest.start);
      this.#changed(led);
    }
    for (const [index, led] of leds.entries()) {
      const answer = present(answers.answers[index], 'an answer for each manifest');
      if (!led.isCurrent) continue;
      if ('error' in answer) {
        led.isOpen = false;
        led.failure = new RequestError(
          'NOT_COORDINATOR',
          `the storage coordinator has rejected the partition's manifest (${answer.error})`,
        );
        continue;
      }
      led[event](answer.manifest, answer.saved);
      led.unsavedAt = at.offset;
      this.#changed(led);
    }
  }
}
