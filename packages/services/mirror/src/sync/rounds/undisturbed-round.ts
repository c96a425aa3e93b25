/**
 * Copiers and failovers run their rounds side by side. With an old view, a slow one would undo the work of another, such as the
 * revocation of a right. So a round begins again when another one has written one of the entries that it relies on.
 */
import { exponentialBackoffMs } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { delay, partsOf } from '@moldau/client/parts';
import { type Call, hasCode } from '../../cluster/call.ts';
import type { Entry, EntryKind } from '../../link/link-store.ts';
import type { SyncRound } from '../state-sync.ts';

const ATTEMPTS_MAX = 10;
/** The pauses between attempts let the other round end. */
const BACKOFF = { msMin: 20, msMax: 2_000 };

/** Its calls, and `mayChange`, end the attempt if it has been overtaken. */
export interface UndisturbedRound extends SyncRound {
  /** Waits for a read of the clusters. The entries have not changed during it. */
  read<T>(reading: Promise<T>): Promise<T>;
  put<T>(entry: Entry<T>, value: T): Promise<void>;
}

export class Overtaken extends Error {}

/** Whether the error must end the attempt, so that the next one begins. The controller sends this code for an old epoch. */
export function isOvertaken(error: unknown): boolean {
  return error instanceof Overtaken || hasCode(error, 'INVALID_UPDATE_VERSION');
}

/** @throws MoldauError */
export async function runUndisturbed<Result>(
  round: SyncRound,
  { target, entries }: { readonly target: Client; readonly entries: readonly EntryKind[] },
  work: (round: UndisturbedRound) => Promise<Result>,
  call: Call,
): Promise<Result> {
  const { store } = round;
  const { name } = round.link;
  const versions = new Map<string, number>();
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
  };
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    if (attempt > 0) await delay(partsOf(target).ports.timers, exponentialBackoffMs(BACKOFF, attempt), call.signal);
    await store.refresh(call);
    await store.secure(call);
    for (const entry of entries) versions.set(entry.kind, store.version(entry, name));
    try {
      return await work(undisturbed);
    } catch (error) {
      if (!isOvertaken(error)) throw error;
    }
  }
  throw new MoldauError(
    'REQUEST_TIMED_OUT',
    'another copier or a failover is still making the same changes: try again',
  );
}
