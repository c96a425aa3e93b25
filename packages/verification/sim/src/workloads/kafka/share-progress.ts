import { topicPartitionKey } from '@moldau/base';
import type { World } from '../../world/world.ts';
import { nameOf } from './group-assignors.ts';
import type { TopicPartition } from './kafka-cluster.ts';

/** What one share group has done, as far as its members can tell. */
export class ShareProgress {
  readonly #world: World;
  /** The first offset of each partition from which on everything must be acknowledged. */
  readonly #next = new Map<string, number>();
  /** Offsets whose acceptance or rejection was not rejected. */
  readonly #done = new Map<string, Set<number>>();

  constructor(world: World) {
    this.#world = world;
  }

  delivered(at: TopicPartition, offset: number): void {
    const next = this.#next.get(nameOf(at));
    if (next === undefined || (offset < next && !this.#doneIn(at).has(offset))) this.#next.set(nameOf(at), offset);
  }

  done(at: TopicPartition, offset: number): void {
    this.#doneIn(at).add(offset);
  }

  /**
   * Returns the first record that was not acknowledged yet; undefined if all were. The group starts with the first record
   * that it ever got, because its start is the end of the partition at some moment.
   */
  missing(at: TopicPartition): number | undefined {
    const { ghost } = this.#world;
    const end = ghost.end(at);
    let next = this.#next.get(nameOf(at));
    if (end === undefined || next === undefined) return undefined;
    const known = ghost.partition(topicPartitionKey(ghost.topicIds.get(at.topic) ?? '', at.partition));
    next = Math.max(next, known?.legalStart ?? 0);
    while (next < end && this.#doneIn(at).has(next)) next++;
    this.#next.set(nameOf(at), next);
    return next < end ? next : undefined;
  }

  #doneIn(at: TopicPartition): Set<number> {
    const known = this.#done.get(nameOf(at)) ?? new Set();
    this.#done.set(nameOf(at), known);
    return known;
  }
}
