import type { BackupGhost } from '../../ghost/backup-ghost.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import type { Observation } from '../../observation.ts';

/** Returns a checker that judges each item of a growing list once. */
export function eachOnce<Item>(
  listOf: (backup: BackupGhost) => readonly Item[],
  judge: (item: Item, ghost: Ghost) => void,
): (observation: Observation) => void {
  let last: Item | undefined;
  return ({ ghost }) => {
    const items = listOf(ghost.backup);
    if (items.at(-1) === last) return;
    for (const item of items.slice(last === undefined ? 0 : items.lastIndexOf(last) + 1)) judge(item, ghost);
    last = items.at(-1);
  };
}
