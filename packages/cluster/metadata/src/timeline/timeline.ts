/**
 * One node's copy of the timeline: what happened in the cluster, and why. The node that decides something records the
 * event, and the others get copies. Copies merge in any order: an event has an id, and its highest revision counts.
 *
 * Each kind of event has its own bounds, so a flood of one kind never pushes out another.
 */
import { type Clock, getOrCreate, type MetadataOffset, type NodeId, partitionPoint, present } from '@moldau/base';
import type {
  AffectedTopic,
  ClusterEvent,
  EventCopies,
  EventCursor,
  ReadEventsResponse,
  RecordedEvent,
} from '@moldau/proto';
import { countPartitions, joinTopics } from './affected-topics.ts';

export type EventKind =
  | 'leader-elected'
  | 'leader-lost'
  | 'isr-shrunk'
  | 'isr-expanded'
  | 'reassignment-started'
  | 'reassignment-ended'
  | 'repair-held'
  | 'replica-damaged'
  | 'replica-copy-needed'
  | 'controller-elected'
  | 'voter-replaced'
  | 'broker-registered'
  | 'broker-unfenced'
  | 'broker-fenced'
  | 'broker-demoted'
  | 'broker-reinstated'
  | 'broker-stopping'
  | 'broker-stopped'
  | 'broker-unregistered'
  | 'disk-failed'
  | 'disk-move-failed'
  | 'node-overloaded'
  | 'topic-deleted'
  | 'topic-restored'
  | 'group-rebalanced'
  | 'group-evicted'
  | 'client-throttled'
  | 'replication-throttled';

/** An event before it is stored. Its texts name no topic, because a reader may not be allowed to see the topic. */
export interface Happening {
  readonly kind: EventKind;
  readonly summary: string;
  readonly cause: string;
  /** The node that the summary is about comes first. */
  readonly nodeIds: readonly NodeId[];
  readonly groupId?: string;
  readonly topics?: readonly AffectedTopic[];
}

/** How often something has happened, and when first and last, in Unix ms. */
export type Repetitions = Pick<ClusterEvent, 'count' | 'timeMs' | 'lastTimeMs'>;

/** Events of one kind that are kept. */
const EVENTS_PER_KIND_MAX = 2_000;
/** Memory for the events of one kind. The death of a broker with 10,000 partitions takes about 0.1 MiB. */
const BYTES_PER_KIND_MAX = 4 * 1024 * 1024;
/** One group that rebalances all the time must not push out the others. */
const EVENTS_PER_GROUP_MAX = 200;
/**
 * Size after which a message to another node gets no further event. Each broker reads the whole timeline of a new active
 * controller, and encoding a message takes several times its size.
 */
const COPIES_BYTES_MAX = 128 * 1024;
/** Causes quote names that clients have chosen. */
const TEXT_LENGTH_MAX = 500;
/** The same change of further partitions is added to an event for this time, and up to this number of partitions. */
const EXTENSION_MS_MAX = 10_000;
const EXTENDED_PARTITIONS_MAX = 1_000;
/** After this time without a repetition, the next one is a new event. */
const REPETITION_GAP_MS_MAX = 60_000;

interface Entry {
  readonly recorded: RecordedEvent;
  readonly event: ClusterEvent;
  readonly sequence: number;
  /** The run of the node that it came from. */
  readonly source: string;
  /** The last run that has sent this revision, and so has it. */
  lastSender: string;
  readonly bytes: number;
}

/** The events of one kind. */
interface EventsOfKind {
  /** The oldest first. */
  readonly entries: Entry[];
  bytes: number;
  droppedUntilMs: number;
}

export class Timeline {
  /** Names this run of this node. */
  readonly run: string;
  readonly #clock: Clock;
  readonly #metadataOffset: () => MetadataOffset;
  readonly #startedMs: number;
  /** By id, in the order of their sequences. */
  readonly #entries = new Map<string, Entry>();
  readonly #shelves = new Map<string, EventsOfKind>();
  /** The events of each group, the oldest first. */
  readonly #groups = new Map<string, Entry[]>();
  /** The latest own event with the same texts, by {@link likenessOf}. */
  readonly #latest = new Map<string, string>();
  readonly #listeners = new Set<() => void>();
  #sequence = 0;

  /** @param name is unique among the running brokers and controllers */
  constructor(clock: Clock, name: string, metadataOffset: () => MetadataOffset) {
    this.#clock = clock;
    this.#metadataOffset = metadataOffset;
    this.#startedMs = Math.floor(clock.wallMs());
    this.run = `${name}-${this.#startedMs.toString(36)}`;
  }

  /** Records something that has just happened. */
  record(happening: Happening): void {
    this.#record(happening, this.#once());
  }

  /** Records a change of partitions. It is added to the same change of other partitions shortly before. */
  extend(happening: Happening): void {
    const now = this.#once();
    const like = this.#like(happening);
    if (like !== undefined && isWithin(now.timeMs - like.event.timeMs, EXTENSION_MS_MAX)) {
      const topics = joinTopics(like.event.topics, happening.topics ?? []);
      const total = like.event.partitionCount + countPartitions(happening.topics ?? []);
      if (total <= EXTENDED_PARTITIONS_MAX && countPartitions(topics) === total) {
        this.#revise(like, { topics, lastTimeMs: now.timeMs });
        return;
      }
    }
    this.#latest.set(likenessOf(happening), this.#record(happening, now));
  }

  /** Records something that goes on. It stays one event until it pauses for a minute. */
  repeat(happening: Happening, repetitions: Repetitions): void {
    const like = this.#like(happening);
    if (like === undefined || !isWithin(repetitions.timeMs - like.event.lastTimeMs, REPETITION_GAP_MS_MAX)) {
      this.#latest.set(likenessOf(happening), this.#record(happening, repetitions));
      return;
    }
    this.#revise(like, {
      topics: joinTopics(like.event.topics, happening.topics ?? []),
      count: Math.min(like.event.count + repetitions.count, 2 ** 32 - 1),
      lastTimeMs: repetitions.lastTimeMs,
    });
  }

  /**
   * Records an event that several nodes derive from the same batch of metadata, under the same id. A copy with a cause
   * replaces one without.
   */
  derive(happening: Happening, { id, timeMs }: { readonly id: string; readonly timeMs: number }): void {
    const event = eventOf(happening, id, { timeMs, lastTimeMs: timeMs, count: 1 });
    const revision = happening.cause === '' ? 0 : 1;
    if (this.#put({ event, revision, metadataOffset: this.#metadataOffset() }, this.run)) this.#changed();
  }

  /** Takes the events of another node, or of an earlier run. @param source the run that has sent them */
  merge({ events, dropped }: EventCopies, source: string): void {
    const added = events.filter((recorded) => this.#put(recorded, source));
    for (const { kind, untilMs } of dropped) {
      const shelf = this.#shelf(kind);
      shelf.droppedUntilMs = Math.max(shelf.droppedUntilMs, untilMs);
    }
    if (added.length > 0) this.#changed();
  }

  /** Returns the events that are new or changed since the cursor, and whose source is wanted. */
  read(
    after: EventCursor | undefined,
    isWanted: (source: string, lastSender: string) => boolean = () => true,
  ): ReadEventsResponse {
    const from = after?.run === this.run ? after.sequence : 0;
    const events: RecordedEvent[] = [];
    let [bytes, sequence] = [0, this.#sequence];
    for (const entry of from < sequence ? this.#entries.values() : []) {
      if (entry.sequence <= from || !isWanted(entry.source, entry.lastSender)) continue;
      events.push(entry.recorded);
      bytes += entry.bytes;
      if (bytes < COPIES_BYTES_MAX) continue;
      sequence = entry.sequence;
      break;
    }
    const dropped = [...this.#shelves]
      .map(([kind, { droppedUntilMs }]) => ({ kind, untilMs: droppedUntilMs }))
      .filter(({ untilMs }) => untilMs > 0);
    const next = { run: this.run, sequence };
    return { copies: { events, dropped }, next, hasMore: sequence < this.#sequence, problems: [] };
  }

  has(id: string): boolean {
    return this.#entries.has(id);
  }

  /** Yields the events of these kinds, or of all if none is given, in no order. */
  *events(kinds: readonly string[]): Iterable<{ readonly event: ClusterEvent; readonly metadataOffset: number }> {
    for (const { entries } of this.#shelvesOf(kinds))
      for (const { event, recorded } of entries) yield { event, metadataOffset: recorded.metadataOffset };
  }

  /** Returns the time from which no event of these kinds has been dropped. @param groupId leaves out other groups */
  completeSinceMs(kinds: readonly string[], groupId: string | undefined): number {
    let sinceMs = this.#startedMs;
    // An event without a cause may be older than the first node that recorded events.
    for (const { event, recorded } of this.#entries.values())
      if (recorded.revision > 0) sinceMs = Math.min(sinceMs, event.timeMs);
    for (const { droppedUntilMs } of this.#shelvesOf(kinds)) sinceMs = Math.max(sinceMs, droppedUntilMs + 1);
    // Other nodes have sent some of these times.
    sinceMs = Math.min(sinceMs, Number.MAX_SAFE_INTEGER);
    if (kinds.length > 0 && !kinds.includes('group-rebalanced')) return sinceMs;
    for (const [id, entries] of this.#groups) {
      if (entries.length >= EVENTS_PER_GROUP_MAX && (groupId ?? id) === id)
        sinceMs = Math.max(sinceMs, entries[0]?.event.timeMs ?? 0);
    }
    return sinceMs;
  }

  /** Calls the listener after each change. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #once(): Repetitions {
    const timeMs = Math.floor(this.#clock.wallMs());
    return { timeMs, lastTimeMs: timeMs, count: 1 };
  }

  #record(happening: Happening, repetitions: Repetitions): string {
    // Padded, because the ids order the events of one millisecond.
    const id = `${this.run}-${String(++this.#sequence).padStart(9, '0')}`;
    const event = eventOf(happening, id, repetitions);
    if (this.#put({ event, revision: 1, metadataOffset: this.#metadataOffset() }, this.run)) this.#changed();
    return id;
  }

  #like(happening: Happening): Entry | undefined {
    if (this.#latest.size > EVENTS_PER_KIND_MAX) this.#latest.clear();
    return this.#entries.get(this.#latest.get(likenessOf(happening)) ?? '');
  }

  #revise({ event, recorded }: Entry, change: Pick<ClusterEvent, 'topics'> & Partial<Repetitions>): void {
    const revised = { ...event, ...change, partitionCount: countPartitions(change.topics) };
    if (this.#put({ ...recorded, event: revised, revision: recorded.revision + 1 }, this.run)) this.#changed();
  }

  /** Returns whether the timeline has changed. */
  #put({ event: given, revision, metadataOffset }: RecordedEvent, source: string): boolean {
    if (given === undefined) return false;
    const before = this.#entries.get(given.id);
    if (before?.recorded.revision === revision) before.lastSender = source;
    if (before !== undefined && before.recorded.revision >= revision) return false;
    if (before !== undefined) this.#remove(before);
    const event = compactCopy(given);
    const recorded = { event, revision, metadataOffset };
    const shelf = this.#shelf(event.kind);
    const entry = { recorded, event, sequence: ++this.#sequence, source, lastSender: source, bytes: bytesOf(event) };
    this.#entries.set(event.id, entry);
    shelf.entries.splice(placeOf(shelf.entries, entry), 0, entry);
    shelf.bytes += entry.bytes;
    if (event.groupId !== '') {
      const ofGroup = getOrCreate(this.#groups, event.groupId, () => []);
      ofGroup.splice(placeOf(ofGroup, entry), 0, entry);
      if (ofGroup.length > EVENTS_PER_GROUP_MAX) this.#remove(ofGroup[0] ?? entry);
    }
    while (
      shelf.entries.length > EVENTS_PER_KIND_MAX ||
      (shelf.bytes > BYTES_PER_KIND_MAX && shelf.entries.length > 1)
    ) {
      const oldest = shelf.entries[0] ?? entry;
      shelf.droppedUntilMs = Math.max(shelf.droppedUntilMs, oldest.event.lastTimeMs);
      this.#remove(oldest);
    }
    return this.#entries.has(event.id);
  }

  #remove(entry: Entry): void {
    const { id, kind, groupId } = entry.event;
    const shelf = this.#shelf(kind);
    this.#entries.delete(id);
    shelf.entries.splice(placeOf(shelf.entries, entry), 1);
    shelf.bytes -= entry.bytes;
    const ofGroup = this.#groups.get(groupId);
    ofGroup?.splice(placeOf(ofGroup, entry), 1);
    if (ofGroup?.length === 0) this.#groups.delete(groupId);
  }

  #shelf(kind: string): EventsOfKind {
    return getOrCreate(this.#shelves, kind, () => ({ entries: [], bytes: 0, droppedUntilMs: 0 }));
  }

  #shelvesOf(kinds: readonly string[]): EventsOfKind[] {
    return [...this.#shelves].filter(([kind]) => kinds.length === 0 || kinds.includes(kind)).map(([, shelf]) => shelf);
  }

  #changed(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

/** `4 s`, `0.3 s`: a duration for the text of a cause. */
export function secondsText(durationMs: number): string {
  return `${durationMs < 2000 ? Math.round(durationMs / 100) / 10 : Math.round(durationMs / 1000)} s`;
}

/** A negative gap shows that the clock was set back. The event before it must not end before it began. */
function isWithin(gapMs: number, msMax: number): boolean {
  return gapMs >= 0 && gapMs <= msMax;
}

function eventOf(happening: Happening, id: string, { timeMs, lastTimeMs, count }: Repetitions): ClusterEvent {
  const { kind, summary, cause, nodeIds, groupId = '', topics = [] } = happening;
  const texts = { summary: truncateText(summary), cause: truncateText(cause) };
  const about = { nodeIds: [...new Set(nodeIds)], groupId, topics, partitionCount: countPartitions(topics) };
  return { id, kind, timeMs, lastTimeMs, count, ...texts, ...about };
}

function truncateText(text: string): string {
  return text.length <= TEXT_LENGTH_MAX ? text : `${[...text.slice(0, TEXT_LENGTH_MAX)].slice(0, -3).join('')}...`;
}

function likenessOf({ kind, summary, cause }: Happening): string {
  return `${kind}\n${truncateText(summary)}\n${truncateText(cause)}`;
}

/**
 * Returns a copy that takes half the memory. V8 keeps a decoded or joined text as a tree of its pieces, and gives a
 * decoded list room for 17 items. Its JSON parser allocates both in their exact size.
 */
function compactCopy(event: ClusterEvent): ClusterEvent {
  return JSON.parse(JSON.stringify(event)) as ClusterEvent;
}

/** An estimate of the memory that an event takes. */
function bytesOf({ summary, cause, groupId, topics }: ClusterEvent): number {
  const texts = 300 + summary.length + cause.length + groupId.length;
  return topics.reduce((sum, { topic, partitions }) => sum + 60 + topic.length + 8 * partitions.length, texts);
}

/**
 * Returns the index that an entry has, or would have, in a list with the oldest first. Ids break ties, so every node
 * drops the same events, whatever the order in which it has received them.
 */
function placeOf(entries: readonly Entry[], { event }: Entry): number {
  return partitionPoint(entries.length, (index) => {
    const { lastTimeMs, id } = present(entries[index], 'an event of the list').event;
    return lastTimeMs === event.lastTimeMs ? id < event.id : lastTimeMs < event.lastTimeMs;
  });
}
