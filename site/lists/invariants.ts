import { INVARIANTS } from '../../packages/verification/sim/src/checkers/index.ts';
import { quoted, table } from './table.ts';

/** Returns the table of the invariants that the simulator checks, sorted by their files. */
export function invariantList(): string {
  const sorted = INVARIANTS.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
  return table(
    ['file', 'invariant'],
    sorted.map(({ name, sentence }) => [quoted([`${name}.ts`]), sentence]),
  );
}
