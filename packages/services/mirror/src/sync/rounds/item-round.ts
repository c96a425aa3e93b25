/**
 * An ACL, user, member, quota or config of a group follows the source as long as the link's list has it. So it must never
 * reach the target after it has left the list, however late a request arrives. See "Late requests" in docs/design/mirror.md.
 */
import type { Client } from '@moldau/client';
import { MIRROR_GUARD } from '@moldau/client/parts';
import { itemEpochOf } from '@moldau/metadata';
import type { MirrorItemKind } from '@moldau/proto';
import type { Call } from '../../cluster/call.ts';
import type { Entry, EntryKind } from '../../link/link-store.ts';
import type { Reversal, SyncRound } from '../state-sync.ts';
import { controlForRound, openControl } from './guarded-call.ts';
import { Overtaken, runUndisturbed, type UndisturbedRound } from './undisturbed-round.ts';

/** The entry that lists the items of one kind which follow the source. */
export interface ItemList<T> extends Entry<T> {
  readonly kind: MirrorItemKind;
}

export interface ItemRound<T> extends UndisturbedRound {
  readonly list: ItemList<T>;
  /** Returns the call for a request that sets items in the target. The list must have them already. */
  callToSet(): Promise<Call>;
  callToRemove(): Promise<Call>;
  /**
   * Makes the target refuse all requests that are on their way to change items. The next write of the list may drop the items
   * that the target is known to lack after this call.
   */
  fence(): Promise<void>;
}

interface ItemScope<T> {
  readonly target: Client;
  readonly list: ItemList<T>;
  /** Further entries that the round relies on. */
  readonly entries?: readonly EntryKind[];
}

/** @throws MoldauError */
export function runItemRound<T, Result>(
  round: SyncRound,
  { target, list, entries = [] }: ItemScope<T>,
  work: (round: ItemRound<T>) => Promise<Result>,
  call: Call,
): Promise<Result> {
  const { link, store } = round;
  const guardedByEpoch = async (attempt: UndisturbedRound): Promise<Call> => {
    const control = await controlForRound(target, attempt, call);
    const guard = call[MIRROR_GUARD] ?? control.guarded(call)[MIRROR_GUARD];
    return { ...call, [MIRROR_GUARD]: guard && { ...guard, itemEpoch: itemEpochOf(control.state, list.kind) } };
  };
  const itemRound = (attempt: UndisturbedRound): ItemRound<T> => ({
    ...attempt,
    list,
    async callToSet() {
      const guarded = await guardedByEpoch(attempt);
      const stored = store.get(list, link.name);
      // Another round has fenced this version of the list, and may drop the items. A new version makes its write fail.
      if (stored !== undefined && guarded[MIRROR_GUARD]?.itemEpoch?.listOffset === store.version(list, link.name))
        await attempt.put(list, stored);
      return guarded;
    },
    callToRemove: () => guardedByEpoch(attempt),
    async fence() {
      const control = await attempt.read(openControl(target, attempt, call));
      const { kind, epoch } = itemEpochOf(control.state, list.kind);
      const listOffset = store.version(list, link.name);
      await control.tryTo('raise-epoch', { itemEpoch: { kind, epoch: epoch + 1, listOffset } }, call);
      // The raise of another round does as well, if it is for the same version.
      if (itemEpochOf(control.state, kind).listOffset !== listOffset) throw new Overtaken();
    },
  });
  return runUndisturbed(round, { target, entries: [list, ...entries] }, (attempt) => work(itemRound(attempt)), call);
}

/**
 * Compares the clusters, and stores the new list. If that would drop an item, it first fences and compares again. Returns
 * undefined if the list cannot be stored, because the link has changed.
 *
 * @param compare its result includes the new list. That has the old and the new value of an item that is to change, so the
 *   item stays the link's wherever the round ends
 * @param keysOf names the items of a list
 */
export async function compareAndList<T, Found extends T>(
  round: ItemRound<T>,
  compare: () => Promise<Found>,
  keysOf: (items: T) => readonly string[],
): Promise<Found | undefined> {
  let found = await round.read(compare());
  const stored = round.store.get(round.list, round.link.name);
  const listed = new Set(stored === undefined ? [] : keysOf(stored));
  if (!listed.isSubsetOf(new Set(keysOf(found)))) {
    await round.fence();
    found = await round.read(compare());
  }
  if (listed.symmetricDifference(new Set(keysOf(found))).size === 0) return found;
  if (!(await round.mayChange())) return undefined;
  await round.put(round.list, found);
  return found;
}

/** In a failback, the items that followed the old source now follow the new one. Returns their list. @throws MoldauError */
export async function reverseList<T>(
  { link, store, oldStore }: Reversal,
  list: ItemList<T>,
  call: Call,
): Promise<T | undefined> {
  const listed = oldStore.get(list, link.name);
  if (listed !== undefined) await store.put(list, link.name, listed, call);
  return listed;
}
