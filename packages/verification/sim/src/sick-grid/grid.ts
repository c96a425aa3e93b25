/** `npm run sim -- --grid`: what each fault costs, and how often the controller demotes the wrong broker. */
import { GRID_FAULTS } from './faults.ts';
import { type Cell, FAULT_MS, type Outcome, runTrial } from './trial.ts';

export interface NamedCell extends Cell {
  readonly group: string;
  readonly name: string;
}

interface Total {
  trialCount: number;
  outageMs: number;
  wrongCount: number;
}

/** Returns the cells whose names contain this text. */
export function gridCells(text: string): NamedCell[] {
  const cells = [...GRID_FAULTS].flatMap(([group, faults]) =>
    faults.flatMap((fault) =>
      (fault.strengths ?? [0]).flatMap((strength) =>
        fault.victims.map((victims) => {
          const name = `${group}: ${fault.name.replace('#', `${strength}`)} (${victims.join(' of ')})`;
          return { group, name, fault, strength, victims };
        }),
      ),
    ),
  );
  return cells.filter(({ name }) => name.includes(text));
}

/** Prints a line for each cell, with the sums of its seeds, and then the totals. */
export async function runGrid(
  cells: readonly NamedCell[],
  { seedStart, seedEnd }: { readonly seedStart: number; readonly seedEnd: number },
  say: (line: string) => void,
): Promise<void> {
  const outcomes = new Map<string, Outcome[]>();
  say(`outage s  wrong  fault for ${FAULT_MS / 1000} s (victims): seconds until one at fault is demoted or fenced`);
  for (const cell of cells) {
    const own: Outcome[] = [];
    for (let seed = seedStart; seed < seedEnd; seed++) own.push(await runTrial(cell, seed));
    const found = own.map(({ foundMs }) => (foundMs === undefined ? '-' : seconds(foundMs)));
    say(`${columns(totalOf(own))}  ${cell.name}: ${found.join(' ')}`);
    outcomes.set(cell.group, [...(outcomes.get(cell.group) ?? []), ...own]);
  }
  for (const [group, each] of [...outcomes, ['all', [...outcomes.values()].flat()] as const]) {
    const total = totalOf(each);
    say(`${columns(total)}  total of ${group}, ${total.trialCount} trials`);
  }
}

function totalOf(outcomes: readonly Outcome[]): Total {
  return {
    trialCount: outcomes.length,
    outageMs: outcomes.reduce((sum, { outageMs }) => sum + outageMs, 0),
    wrongCount: outcomes.reduce((sum, { wrongCount }) => sum + wrongCount, 0),
  };
}

function columns({ outageMs, wrongCount }: Total): string {
  return seconds(outageMs).padStart(8) + `${wrongCount}`.padStart(7);
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(1);
}
