/**
 * A broker's copy of the timeline on disk, beside its applied metadata. Nothing is synced, and an entry that is lost or
 * damaged comes back from the other nodes.
 *
 *     ~timeline/dropped     EventCopies without events
 *     ~timeline/event/ID    EventCopies with one event
 */
import { DiskError, type KeyValueChange, type KeyValueStore, type Logger, MalformedBytesError } from '@moldau/base';
import type { Timeline } from '@moldau/metadata';
import { EventCopies, type EventCursor } from '@moldau/proto';

const KEYS = { from: '~timeline/', to: '~timeline0' };
const DROPPED_KEY = '~timeline/dropped';
const EVENT_PREFIX = '~timeline/event/';
const SOURCE = 'store';

export class TimelineStore {
  readonly #store: KeyValueStore;
  readonly #logger: Logger;
  readonly #timeline: Timeline;
  /** Ids of the events in the store. */
  readonly #saved = new Set<string>();
  #cursor: EventCursor | undefined;
  #hasFailed = false;

  constructor(store: KeyValueStore, logger: Logger, timeline: Timeline) {
    this.#store = store;
    this.#logger = logger;
    this.#timeline = timeline;
  }

  /** Reads the saved events. If the disk fails, it logs a warning, and the broker still starts. */
  async load(): Promise<void> {
    try {
      await this.#load();
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      this.#logger.warn('timeline could not be read; it is fetched from the other nodes', { err: error });
    }
  }

  async #load(): Promise<void> {
    for await (const [key, value] of this.#store.entries(KEYS)) {
      if (key.startsWith(EVENT_PREFIX)) this.#saved.add(key.slice(EVENT_PREFIX.length));
      try {
        this.#timeline.merge(EventCopies.decode(value), SOURCE);
      } catch (error) {
        if (!(error instanceof MalformedBytesError)) throw error;
        this.#logger.warn('damaged entry of the timeline is dropped', { key, err: error });
      }
    }
  }

  /** Writes what has changed. After a failure the events stay in memory, and the next call tries again. */
  async save(): Promise<void> {
    for (let hasMore = true; hasMore; ) {
      const read = this.#timeline.read(this.#cursor, (source) => source !== SOURCE);
      const { events = [], dropped = [] } = read.copies ?? {};
      const gone = [...this.#saved].filter((id) => !this.#timeline.has(id));
      if (events.length + gone.length === 0) return;
      const changes: KeyValueChange[] = [
        { key: DROPPED_KEY, value: EventCopies.encode({ events: [], dropped }) },
        ...gone.map((id) => ({ key: `${EVENT_PREFIX}${id}`, value: undefined })),
        ...events.map((each) => ({
          key: `${EVENT_PREFIX}${each.event?.id}`,
          value: EventCopies.encode({ events: [each], dropped: [] }),
        })),
      ];
      if (!(await this.#write(changes))) return;
      for (const id of gone) this.#saved.delete(id);
      for (const { event } of events) this.#saved.add(event?.id ?? '');
      this.#cursor = read.next;
      hasMore = read.hasMore;
    }
  }

  async #write(changes: readonly KeyValueChange[]): Promise<boolean> {
    try {
      await this.#store.write(changes, { sync: false });
      this.#hasFailed = false;
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      if (!this.#hasFailed) this.#logger.warn('timeline could not be saved', { err: error });
      this.#hasFailed = true;
    }
    return !this.#hasFailed;
  }
}
