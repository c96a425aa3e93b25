import type { TopicId } from '@moldau/base';

/**
 * Maximum number of counters in one sampling interval. There is one for each topic and client id, or topic and queue.
 */
const COUNTED_NAMES_MAX = 10_000;
/** Maximum length of a client id or group id. Longer ones get no series. */
export const COUNTED_NAME_LENGTH_MAX = 255;

/** Counts records by topic and by client id or queue, since the last {@link drain}. */
export class CountsByName {
  /** Whether a client id or queue was not counted, because its name is too long or there are too many. */
  hasDropped = false;
  readonly #topics = new Map<TopicId, Map<string, number>>();
  #size = 0;

  add(topicId: TopicId, name: string, count: number): void {
    const names = this.#topics.get(topicId);
    const before = names?.get(name);
    if (before !== undefined) names?.set(name, before + count);
    else if (this.#size >= COUNTED_NAMES_MAX || name.length > COUNTED_NAME_LENGTH_MAX) this.hasDropped = true;
    else {
      this.#size++;
      this.#topics.set(topicId, (names ?? new Map<string, number>()).set(name, count));
    }
  }

  drain(): { readonly topicId: TopicId; readonly name: string; readonly count: number }[] {
    const counts = [...this.#topics].flatMap(([topicId, names]) =>
      [...names].map(([name, count]) => ({ topicId, name, count })),
    );
    this.#topics.clear();
    this.#size = 0;
    this.hasDropped = false;
    return counts;
  }
}
