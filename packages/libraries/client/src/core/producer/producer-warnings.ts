import { getOrCreate, type LogFields, type Logger } from '@moldau/base';

/** Number of topics for which one warning is logged. Further ones would add nothing. */
const TOPICS_MAX = 10;

/** Logs each warning once for a topic. All producers of a client share it, because each request may have its own. */
export class ProducerWarnings {
  readonly #logger: Logger;
  readonly #topicsByEvent = new Map<string, Set<string | undefined>>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  once(event: string, fields: LogFields & { readonly topic?: string }): void {
    const topics = getOrCreate(this.#topicsByEvent, event, () => new Set<string | undefined>());
    if (topics.has(fields.topic) || topics.size >= TOPICS_MAX) return;
    topics.add(fields.topic);
    this.#logger.warn(event, fields);
  }
}
