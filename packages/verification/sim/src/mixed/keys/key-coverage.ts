import type { KeyOperation } from '@moldau/history';
import type { Stage } from '../stage.ts';

/** The least sums of 24 seeds with keys. They are at most a third of the usual ones. */
export const KEY_SUMS_MIN = {
  reads: 800,
  histories: 250,
  appends: 350,
  sends: 180,
  conflicts: 400,
  unknownWrites: 15,
  deposedLeaders: 14,
  leases: 40,
  /** Files of the indexes at the end. */
  runs: 120,
};

export type KeyCoverage = Record<keyof typeof KEY_SUMS_MIN, number>;

export function emptyKeyCoverage(): KeyCoverage {
  return Object.fromEntries(Object.keys(KEY_SUMS_MIN).map((name) => [name, 0])) as KeyCoverage;
}

export function keyCoverageOf({ keyOperations, deposedCount, world }: Stage): KeyCoverage {
  const count = (outcome: KeyOperation['outcome'], ...kinds: KeyOperation['kind'][]): number =>
    keyOperations.filter((each) => each.outcome === outcome && kinds.includes(each.kind)).length;
  const files = [...world.brokers.values()].flatMap(({ disk }) => disk.files());
  return {
    reads: count('ok', 'get'),
    histories: count('ok', 'history'),
    appends: count('ok', 'append'),
    sends: count('ok', 'send'),
    conflicts: count('conflict', 'append'),
    unknownWrites: count('unknown', 'append', 'send'),
    deposedLeaders: deposedCount,
    leases: world.ghost.audits.filter(({ kind }) => kind === 'lease').length,
    runs: files.filter(({ path }) => path.includes('/keys/')).length,
  };
}
