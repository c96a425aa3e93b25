import { JobQueue, present, RequestError } from '@moldau/base';
import type { HeadAnswers, Heads } from '../coordinator/coordinator-client.ts';
import { type Head, startingAt } from '../formats/partition-manifest.ts';
import { hasSameRecords, type LedHead } from './led-manifest.ts';

export interface HeadChange {
  readonly led: LedHead;
  /** The head from which `next` was derived. */
  readonly base: Head;
  readonly next: Head;
}

/**
 * A broker's calls to the keeper, one at a time. None waits for the bucket, so DeleteRecords and openings pass a round
 * that is putting its objects. Methods throw if the keeper does not answer.
 */
export class HeadCommits {
  readonly #heads: Heads;
  readonly #all: () => readonly LedHead[];
  readonly #changed: (led: LedHead) => void;
  readonly #queue = new JobQueue(1);
  readonly #doubted = new Set<LedHead>();
  #last: HeadAnswers | undefined;
  #nextSync: Promise<void> | undefined;

  constructor(heads: Heads, owner: { all: () => readonly LedHead[]; changed: (led: LedHead) => void }) {
    this.#heads = heads;
    this.#all = owner.all;
    this.#changed = owner.changed;
  }

  /** Opens the heads that are not open, and commits what is wanted. Calls that wait share one run. */
  sync(): Promise<void> {
    this.#nextSync ??= this.#queue.run(async () => {
      // An idle queue runs this before the assignment.
      await Promise.resolve();
      this.#nextSync = undefined;
      const closed = this.#all().filter((led) => !led.isOpen || this.#doubted.has(led));
      this.#doubted.clear();
      await this.#call(closed, 'opened', () =>
        this.#heads.open(closed.map(({ key, leaderEpoch }) => ({ key, leaderEpoch }))),
      );
      await this.#commit(this.#all().flatMap((led) => (led.wanted === undefined ? [] : { led, head: led.wanted })));
    });
    return this.#nextSync;
  }

  /** Returns whether the keeper has confirmed the head after this call. */
  async reopen(led: LedHead): Promise<boolean> {
    this.#doubted.add(led);
    await this.sync();
    return led.isCurrent && led.isOpen;
  }

  /** Asks for the generation, and for what is saved. */
  refresh(): Promise<HeadAnswers> {
    return this.#queue.run(async () => {
      const answers = await this.#heads.commit([]);
      this.#take([], 'committed', answers);
      return answers;
    });
  }

  /**
   * Commits the changes whose base is still the head, with the newest start. Returns those that took effect.
   *
   * @param generation that of the new objects, if there are any
   */
  commit(changes: readonly HeadChange[], generation?: number): Promise<LedHead[]> {
    return this.#queue.run(async () => {
      const items = changes
        .filter(({ led, base }) => led.isCurrent && led.isOpen && hasSameRecords(base, led.head))
        .map(({ led, next }) => ({ led, head: { ...startingAt(next, led.wantedStart), version: led.head.version } }));
      await this.#commit(items, generation);
      return items.flatMap(({ led }) => (led.isOpen ? led : []));
    });
  }

  #commit(items: readonly { led: LedHead; head: Head }[], generation?: number): Promise<void> {
    const leds = items.map(({ led }) => led);
    return this.#call(leds, 'committed', () =>
      this.#heads.commit(items.map(({ led, head }) => ({ key: led.key, head, generation }))),
    );
  }

  async #call(
    leds: readonly LedHead[],
    event: 'opened' | 'committed',
    send: () => Promise<HeadAnswers>,
  ): Promise<void> {
    try {
      if (leds.length > 0) this.#take(leds, event, await send());
    } catch (error) {
      // A commit may still arrive. The opening draws another version, so that it then fails.
      for (const led of leds) led.isOpen = false;
      throw error;
    }
  }

  #take(leds: readonly LedHead[], event: 'opened' | 'committed', answers: HeadAnswers): void {
    const { at, savedAt, recoveryId } = answers;
    const isSameKeeper = this.#last?.at.epoch === at.epoch && this.#last.recoveryId === recoveryId;
    this.#last = answers;
    for (const led of this.#all()) {
      if (!isSameKeeper) [led.isOpen, led.unsavedAt] = [false, undefined];
      if (led.unsavedAt === undefined || savedAt?.epoch !== at.epoch || savedAt.offset < led.unsavedAt) continue;
      [led.saved, led.unsavedAt] = [led.head, undefined];
      this.#changed(led);
    }
    for (const [index, led] of leds.entries()) {
      const answer = present(answers.answers[index], 'an answer for each head');
      if (!led.isCurrent) continue;
      if ('error' in answer) {
        led.isOpen = false;
        led.failure = new RequestError('NOT_COORDINATOR', `the keeper rejects the head (${answer.error})`);
        continue;
      }
      led[event](answer.head, answer.saved);
      led.unsavedAt = at.offset;
      this.#changed(led);
    }
  }
}
