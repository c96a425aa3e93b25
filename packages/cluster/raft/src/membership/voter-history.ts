import { assert, type MetadataOffset } from '@moldau/base';
import type { Entry } from '../entry.ts';
import { ANY_DIRECTORY, type Replica } from './replica.ts';
import { decodeVoters, encodeVoters, VOTERS_MAX } from './voter-set-codec.ts';

interface VoterSetAt {
  readonly index: MetadataOffset;
  readonly voters: readonly Replica[];
}

/**
 * Voter sets along the log. The newest one is in force as soon as it is in the log, committed or not (thesis, 4.1).
 * Older ones are kept because they come back into force when a newer entry is truncated.
 */
export class VoterHistory {
  #sets: VoterSetAt[];

  constructor(snapshot: VoterSetAt) {
    this.#sets = [snapshot];
  }

  get current(): readonly Replica[] {
    return this.#newest.voters;
  }

  /** Index of the entry with the set in force. */
  get currentIndex(): MetadataOffset {
    return this.#newest.index;
  }

  /** The set that returns into force if the current one is truncated; undefined when that cannot happen. */
  get previous(): readonly Replica[] | undefined {
    return this.#sets.at(-2)?.voters;
  }

  /** Returns the set in force at `index`. */
  at(index: MetadataOffset): readonly Replica[] {
    const found = this.#sets.findLast((set) => set.index <= index);
    assert(found !== undefined, 'the voters of a retained index are known', { index });
    return found.voters;
  }

  /** Notes a change of the voters. Call this for each entry that is appended to the log. */
  onAppended(entry: Entry): void {
    if (entry.kind !== 'voters' || entry.index <= this.currentIndex) return;
    this.#sets.push({ index: entry.index, voters: decodeVoters(entry.payload) });
  }

  onTruncated(from: MetadataOffset): void {
    while (this.#sets.length > 1 && this.currentIndex >= from) this.#sets.pop();
    assert(this.currentIndex < from, 'a committed voter set is not truncated', {
      from,
      currentIndex: this.currentIndex,
    });
  }

  /** Removes the sets that only entries before `index` need. */
  onCompacted(index: MetadataOffset): void {
    const first = this.#sets.findLastIndex((set) => set.index <= index);
    if (first > 0) this.#sets.splice(0, first);
  }

  /** Replaces the history after a snapshot replaced the log. */
  reset(snapshot: VoterSetAt): void {
    this.#sets = [{ index: snapshot.index, voters: snapshot.voters }];
  }

  get #newest(): VoterSetAt {
    const newest = this.#sets.at(-1);
    assert(newest !== undefined, 'a voter set exists, possibly an empty one');
    return newest;
  }
}

/**
 * Returns the first entry of a new cluster's log, which names the voters. One founder may start with it, or all of them
 * with the same entry.
 */
export function foundingEntry(voters: readonly Replica[]): Entry {
  const ids = new Set(voters.map((voter) => voter.nodeId));
  assert(voters.length > 0 && voters.length <= VOTERS_MAX && ids.size === voters.length, 'founders have distinct ids');
  assert(
    voters.every((voter) => voter.directoryId !== ANY_DIRECTORY),
    'the directory of each founder is known',
  );
  return { index: 1, term: 0, kind: 'voters', payload: encodeVoters(voters) };
}
