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
import { MirrorControl } from '../../link/mirror-control.ts';
import type { SyncRound } from '../state-sync.ts';
import { controlForRound } from './guarded-call.ts';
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
   * that the target is known to lack after this call. It does nothing until the controller has a record of the mirror.
   */
  fence(): Promise<void>;
  /**
   * Where {@link fence} does nothing, lists the items that the round has set once more, at the end of the
   * attempt. Another round may have dropped them meanwhile, because it has not found them. The last call counts.
   */
  recordAgain(add: (stored: T) => T): void;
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
  let hasEpochs = false;
  let owed: ((stored: T) => T) | undefined;
  const guardedByEpoch = async (attempt: UndisturbedRound): Promise<Call> => {
    const control = await controlForRound(target, attempt, call);
    hasEpochs = control.state.turn > 0;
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
      const control = await attempt.read(MirrorControl.open(target, link, call));
      if (control.state.turn === 0) return;
      const { kind, epoch } = itemEpochOf(control.state, list.kind);
      const listOffset = store.version(list, link.name);
      await control.tryTo('raise-epoch', { itemEpoch: { kind, epoch: epoch + 1, listOffset } }, call);
      // The raise of another round does as well, if it is for the same version.
      if (itemEpochOf(control.state, kind).listOffset !== listOffset) throw new Overtaken();
    },
    recordAgain(add) {
      if (!hasEpochs) owed = add;
    },
  });
  const recordOwed = async (attempt: UndisturbedRound): Promise<void> => {
    if (owed === undefined) return;
    const stored = store.get(list, link.name);
    // A mirror that was created again under this name must not get the items.
    if (stored !== undefined && store.isCurrent(link)) await attempt.put(list, owed(stored));
    owed = undefined;
  };
  const run = async (attempt: UndisturbedRound): Promise<Result> => {
    await recordOwed(attempt);
    const result = await work(itemRound(attempt));
    await recordOwed(attempt);
    return result;
  };
  return runUndisturbed(round, { target, entries: [list, ...entries] }, run, call);
}

/**
 * Compares the clusters for a round that writes a whole new list. If that would drop an item, it fences and compares again.
 *
 * @param compare its result includes the new list
 * @param keysOf names the items of a list
 */
export async function compareFenced<T, Found extends T>(
  round: ItemRound<T>,
  compare: () => Promise<Found>,
  keysOf: (items: T) => readonly string[],
): Promise<Found> {
  const found = await round.read(compare());
  const stored = round.store.get(round.list, round.link.name);
  const kept = new Set(keysOf(found));
  if (stored === undefined || keysOf(stored).every((key) => kept.has(key))) return found;
  await round.fence();
  return await round.read(compare());
}
