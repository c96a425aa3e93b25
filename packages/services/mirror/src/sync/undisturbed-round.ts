/**
 * Copiers and failovers run their rounds side by side. With an old view, a slow one would undo the work of another, such as the
 * revocation of a right. So a round begins again when another one has written one of the entries that it relies on.
 */
import { MoldauError } from '@moldau/client';
import type { Call } from '../cluster/call.ts';
import type { Entry, EntryKind } from '../link/link-store.ts';
import type { SyncRound } from './state-sync.ts';

const ATTEMPTS_MAX = 10;

/** Its calls, and `mayChange`, end the attempt if it has been overtaken. */
export interface UndisturbedRound extends SyncRound {
  /** Waits for a read of the clusters. The entries have not changed during it. */
  read<T>(reading: Promise<T>): Promise<T>;
  put<T>(entry: Entry<T>, value: T): Promise<void>;
  /**
   * Adds items that the round has set in the target to an entry once more, at the end of the attempt. They were recorded before,
   * but another round may have dropped them since, or be about to, because it has not found them. The last call counts.
   */
  recordAgain<T>(entry: Entry<T>, add: (stored: T) => T): void;
}

class Overtaken extends Error {}

/** @throws MoldauError */
export async function runUndisturbed<Result>(
  round: SyncRound,
  entries: readonly EntryKind[],
  work: (round: UndisturbedRound) => Promise<Result>,
  call: Call,
): Promise<Result> {
  const { store } = round;
  const { name } = round.link;
  const versions = new Map<string, number>();
  let owed: (() => Promise<void>) | undefined;
  const check = (): void => {
    if (entries.some((entry) => store.version(entry, name) !== versions.get(entry.kind))) throw new Overtaken();
  };
  const put: UndisturbedRound['put'] = async (entry, value) => {
    check();
    versions.set(entry.kind, await store.putUnlessChanged(entry, name, value, call));
    check();
  };
  const undisturbed: UndisturbedRound = {
    ...round,
    put,
    async mayChange() {
      const may = await round.mayChange();
      check();
      return may;
    },
    async read(reading) {
      const found = await reading;
      await store.refresh(call);
      check();
      return found;
    },
    recordAgain(entry, add) {
      owed = async () => {
        const stored = store.get(entry, name);
        // A mirror that was created again under this name must not get the items.
        if (stored !== undefined && store.isCurrent(round.link)) await put(entry, add(stored));
        owed = undefined;
      };
    },
  };
  await store.refresh(call);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    await store.secure(call);
    for (const entry of entries) versions.set(entry.kind, store.version(entry, name));
    try {
      await owed?.();
      const result = await work(undisturbed);
      await owed?.();
      return result;
    } catch (error) {
      if (!(error instanceof Overtaken)) throw error;
    }
  }
  throw new MoldauError(
    'REQUEST_TIMED_OUT',
    'another copier or a failover is still making the same changes: try again',
  );
}
