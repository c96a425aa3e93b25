import type { Clock, TopicId } from '@moldau/base';

/** The topics that are being deleted. Groups commit nothing for them, because an undelete would lack it. */
export class ClosedTopics {
  readonly #clock: Clock;
  readonly #closures = new Map<TopicId, { readonly id: number; readonly endMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  has(topicId: TopicId): boolean {
    const closure = this.#closures.get(topicId);
    return closure !== undefined && this.#clock.nowMs() < closure.endMs;
  }

  close(topicIds: readonly TopicId[], { id, ms }: { readonly id: number; readonly ms: number }): void {
    for (const topicId of this.#closures.keys()) if (!this.has(topicId)) this.#closures.delete(topicId);
    for (const topicId of topicIds) this.#closures.set(topicId, { id, endMs: this.#clock.nowMs() + ms });
  }

  reopen(topicIds: readonly TopicId[], id: number): void {
    for (const topicId of topicIds) if (this.#closures.get(topicId)?.id === id) this.#closures.delete(topicId);
  }
}
