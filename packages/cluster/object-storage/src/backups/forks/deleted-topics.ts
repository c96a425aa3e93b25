/**
 * Deleted topics that can still be undeleted. Each has an entry in the cluster manifest, which keeps its records in the
 * bucket for a limited time.
 */
import { concatBytes, present, quoted, RequestError, type TopicId } from '@moldau/base';
import { type ClusterImage, isKeptAfterDeletion, type TopicImage, topicById, topicUndeleteMs } from '@moldau/metadata';
import {
  type DeletedTopicEntry,
  type DeletedTopicList,
  GroupPositions,
  PositionsEntry,
  TopicAcls,
  type TopicTemplate,
} from '@moldau/proto';
import { entryChange, entryName, manifestName, type StateChange } from '../../coordinator/coordinator-records.ts';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { Duty } from '../../coordinator/duty.ts';
import { DELETED_TOPIC_ENTRIES, type EntryKind } from '../../formats/manifest-entries.ts';
import { templateOf } from '../topic-template.ts';

/** The most partitions of deleted topics that are kept. The storage coordinator has their manifests in memory. */
const DELETED_PARTITIONS_MAX = 100_000;
/**
 * The most bytes that the entries of all deleted topics may take. They are in the storage coordinator's memory, and in
 * each cluster manifest.
 */
const DELETED_BYTES_MAX = 32 * 1024 * 1024;
/**
 * The most bytes of a deleted topic's group offsets that go into one entry of the cluster manifest. It also limits the
 * ACLs that are kept for the topic. It is half of the size that an entry may have.
 */
const PART_BYTES_MAX = 256 * 1024;
const LAST_DATE_MS = 8.64e15;

const POSITIONS_ENTRIES: EntryKind<PositionsEntry> = { name: 'deleted-positions', codec: PositionsEntry };

export type Deleted = DeletedTopicEntry & { readonly topicId: TopicId; readonly template: TopicTemplate };

/**
 * Manages the entries of the cluster manifest that keep deleted topics available for undelete. Its methods throw
 * RequestError.
 */
export class DeletedTopics {
  /** The tier ids of the topics that are being deleted right now. Their entries do not expire meanwhile. */
  readonly busy: Set<string> = new Set();
  readonly #coordinator: ActiveCoordinator;
  readonly #expiring: Duty;
  readonly #returned = new Set<TopicId>();

  constructor(coordinator: ActiveCoordinator) {
    this.#coordinator = coordinator;
    this.#expiring = new Duty(coordinator.context, 'forget deleted topics', { msMin: 100, msMax: 5000 });
  }

  get #image(): ClusterImage {
    return this.#coordinator.context.metadata.image();
  }

  get #entries(): ReadonlyMap<TopicId, DeletedTopicEntry> {
    return this.#coordinator.state.entriesOf(DELETED_TOPIC_ENTRIES);
  }

  runDue(): void {
    const [image, wallMs] = [this.#image, this.#coordinator.context.clock.wallMs()];
    const ended: TopicId[] = [];
    for (const [topicId, { tierId, expiresMs, expiresAgeMs }] of this.#entries) {
      // The topic may have survived a deletion whose outcome was unknown. Drop its entry if tiering or undelete has
      // since been turned off for the topic.
      const living = topicById(image, topicId);
      const isVoid = living !== undefined && (living.tierId !== tierId || !isKeptAfterDeletion(image, living));
      const isOld = expiresMs <= wallMs && expiresAgeMs <= this.#coordinator.ageMs;
      if ((isVoid || this.#returned.has(topicId) || isOld) && !this.busy.has(tierId)) ended.push(topicId);
    }
    if (ended.length > 0) this.#expiring.run(() => this.forget(ended));
  }

  /**
   * Whether the cluster manifest has an entry that keeps the topic for undelete. Entries are written before the
   * deletion, so the topic may still exist.
   */
  hasEntry(topicId: TopicId): boolean {
    return this.#entries.has(topicId);
  }

  /** Returns the deleted topics with this name, or all if the name is empty. The oldest comes first. */
  named(name: string): Deleted[] {
    this.#coordinator.checkReady();
    return [...this.#entries]
      .filter(([, { template }]) => name === '' || template?.name === name)
      .filter(([topicId]) => topicById(this.#image, topicId) === undefined && !this.#returned.has(topicId))
      .map(([topicId, entry]) => ({
        ...entry,
        topicId,
        template: present(entry.template, 'the template of a deleted topic'),
      }))
      .sort((left, right) => left.deletedMs - right.deletedMs);
  }

  list(wanted: string, omissionsOf: (topic: Deleted) => readonly string[]): DeletedTopicList {
    const deleted = this.named(wanted);
    const topics = deleted.map((entry) => {
      const { name, partitionCount: partitions } = entry.template;
      const { topicId, tierId, deletedMs, expiresMs, positionsParts } = entry;
      let bytes = 0;
      for (let partition = 0; partition < partitions; partition++)
        bytes += this.#coordinator.state.manifests.get(manifestName({ tierId, partition }))?.manifest?.bytes ?? 0;
      return {
        name,
        topicId,
        deletedMs,
        expiresMs,
        partitions,
        bytes,
        hasGroupOffsets: positionsParts !== undefined,
        omissions: omissionsOf(entry),
      };
    });
    return { topics, acls: deleted.map(({ topicId, acls }) => ({ topicId, acls })) };
  }

  /** Returns a deleted topic. If the id is empty, it returns the last one that was deleted under that name. */
  find({ name, topicId }: { readonly name: string; readonly topicId: string }): Deleted {
    const found = this.named(name).findLast((each) => name !== '' && ['', each.topicId].includes(topicId));
    if (found === undefined) throw notKept({ name, topicId });
    return found;
  }

  /**
   * Returns the offsets of the deleted topic's groups and share groups; undefined if they were not kept, or if a part
   * is missing.
   */
  positionsOf({ topicId, positionsParts }: Deleted): GroupPositions | undefined {
    const { entries } = this.#coordinator.state;
    const parts = partIds(topicId, positionsParts).flatMap(
      (id) => entries.get(entryName({ kind: POSITIONS_ENTRIES.name, id })) ?? [],
    );
    if (parts.length !== positionsParts) return undefined;
    return GroupPositions.decode(concatBytes(parts.map(({ value }) => PositionsEntry.decode(value).part)));
  }

  /**
   * Stores, for each topic that is about to be deleted, the entry of the cluster manifest that keeps it for undelete.
   *
   * @param positions the offsets of their groups, in the order of the topics
   */
  async keep(topics: readonly TopicImage[], positions: readonly GroupPositions[]): Promise<void> {
    const [image, deletedMs] = [this.#image, Math.floor(this.#coordinator.context.clock.wallMs())];
    const changes = topics.flatMap((topic, at): StateChange[] => {
      const { topicId, tierId, name } = topic;
      const expiresMs = Math.min(deletedMs + topicUndeleteMs(image, name), LAST_DATE_MS);
      const times = { deletedMs, expiresMs, expiresAgeMs: this.#coordinator.ageMs + (expiresMs - deletedMs) };
      const matching = { acls: image.acls.matching('topic', name) };
      const acls = TopicAcls.encode(matching).length <= PART_BYTES_MAX ? matching : undefined;
      const bytes = GroupPositions.encode(present(positions[at], 'the positions of a topic'));
      const positionsParts = Math.ceil(bytes.length / PART_BYTES_MAX);
      const entry = { ...times, tierId, template: templateOf(image, topic), acls, positionsParts };
      const earlier = partIds(topicId, this.#entries.get(topicId)?.positionsParts).slice(positionsParts);
      // Delete surplus parts of the offsets first, then store the topic's entry, and then the new parts. So after a
      // failure, no stored part lies beyond the entry's `positionsParts`, where nothing would delete it.
      return [
        ...earlier.map((id) => entryChange(POSITIONS_ENTRIES, id, undefined)),
        entryChange(DELETED_TOPIC_ENTRIES, topicId, entry),
        ...partIds(topicId, positionsParts).map((id, index) =>
          entryChange(POSITIONS_ENTRIES, id, {
            part: bytes.subarray(index * PART_BYTES_MAX, (index + 1) * PART_BYTES_MAX),
          }),
        ),
      ];
    });
    this.#checkRoom(topics, changes);
    await this.#coordinator.store(changes);
  }

  /** Drops the entry of a topic that was undeleted. */
  returned(topicId: TopicId): void {
    this.#returned.add(topicId);
    this.runDue();
  }

  /**
   * Deletes the entries that keep these topics for undelete. The next save of the cluster manifest drops their
   * partition manifests.
   */
  async forget(topicIds: readonly TopicId[]): Promise<void> {
    const changes = topicIds
      .filter((topicId) => this.hasEntry(topicId))
      .flatMap((topicId) => [
        ...partIds(topicId, this.#entries.get(topicId)?.positionsParts).map((id) =>
          entryChange(POSITIONS_ENTRIES, id, undefined),
        ),
        entryChange(DELETED_TOPIC_ENTRIES, topicId, undefined),
      ]);
    await this.#coordinator.store(changes);
    for (const topicId of topicIds) this.#returned.delete(topicId);
  }

  #checkRoom(topics: readonly TopicImage[], changes: readonly StateChange[]): void {
    const partitions = new Map(
      [...this.#entries].map(([topicId, { template }]) => [topicId, template?.partitionCount ?? 0]),
    );
    for (const topic of topics) partitions.set(topic.topicId, topic.partitions.length);
    const stored = [...this.#coordinator.state.entries.values()].filter(({ kind }) =>
      [DELETED_TOPIC_ENTRIES.name, POSITIONS_ENTRIES.name].includes(kind),
    );
    const bytes = new Map(stored.map((entry) => [entryName(entry), entry.value.length]));
    for (const change of changes) if ('entry' in change) bytes.set(entryName(change), change.entry?.value.length ?? 0);
    const exceeds = (sizes: ReadonlyMap<string, number>, max: number): boolean =>
      [...sizes.values()].reduce((sum, size) => sum + size, 0) > max;
    const full = (limit: string): RequestError =>
      new RequestError(
        'POLICY_VIOLATION',
        `the cluster keeps at most ${limit} of deleted topics (moldau topic purge makes room)`,
      );
    if (exceeds(partitions, DELETED_PARTITIONS_MAX)) throw full(`${DELETED_PARTITIONS_MAX} partitions`);
    if (exceeds(bytes, DELETED_BYTES_MAX))
      throw full(`${DELETED_BYTES_MAX / 2 ** 20} MiB of configs, ACLs and offsets`);
  }
}

/**
 * Returns the error for a deleted topic that is not kept. A caller who is not allowed to know of a topic gets the same
 * error.
 */
export function notKept({ name, topicId }: { readonly name: string; readonly topicId: string }): RequestError {
  const message = `No deleted topic ${quoted(name)}${topicId && ' with that id'} is kept. Only tiered topics are kept after their deletion, for undelete.retention.ms. A restore point may still have it: see moldau backup list.`;
  return new RequestError('UNKNOWN_TOPIC_OR_PARTITION', message);
}

function partIds(topicId: TopicId, count = 0): string[] {
  return Array.from({ length: count }, (_, index) => `${topicId}/${index}`);
}
