import { DevError } from '@moldau/local-cluster';
import { FACTOR, type Row } from '../features-run/row.ts';
import type { FeaturesOptions } from './features-options.ts';
import { LoadProcess } from './load-process.ts';
import type { MeasuredRow, Side } from './report.ts';
import type { Site } from './services/site.ts';

const WARM_UP_MS = 2_000;

interface Sites {
  readonly now: Site;
  readonly before: Site | undefined;
}

/** Warms all sides up, and lets them take turns. A side that fails leaves, and the others go on. */
export async function measureRow(
  { group, row }: Omit<MeasuredRow, 'sides'>,
  { now, before }: Sites,
  { rounds, isQuick }: FeaturesOptions,
): Promise<MeasuredRow> {
  using processes = new DisposableStack();
  const start = (role: Side['role'], kind: keyof Pick<Row, 'ways' | 'peers'>, site: Site | undefined) =>
    site === undefined
      ? []
      : Object.keys(row[kind]).map((name) => {
          const side: Side = { role, name, rounds: [] };
          return { side, load: processes.use(new LoadProcess([group, row.name, kind, name], site)) };
        });
  const sides = [...start('peer', 'peers', now), ...start('before', 'ways', before), ...start('now', 'ways', now)];
  const eachSide = async (first: number, turn: (load: LoadProcess, side: Side) => Promise<void>): Promise<void> => {
    for (const { side, load } of [...sides.slice(first), ...sides.slice(0, first)]) {
      try {
        if (side.failure === undefined) await turn(load, side);
      } catch (error) {
        now.signal.throwIfAborted();
        if (!(error instanceof DevError)) throw error;
        side.failure = error.message;
        load[Symbol.dispose]();
      }
    }
  };
  await eachSide(0, async (load) => {
    // The first pass also sets the load up.
    await load.pass(row.size);
    if (isQuick) return;
    const endMs = performance.now() + (row.warmUpMs ?? WARM_UP_MS);
    do await load.pass(FACTOR * row.size);
    while (performance.now() < endMs);
  });
  for (let round = 0; round < rounds; round++) {
    await eachSide(round % sides.length, async (load, side) => {
      side.rounds.push({ small: await load.pass(row.size), large: await load.pass(FACTOR * row.size) });
    });
  }
  await now.checkPeers();
  return { group, row, sides: sides.map(({ side }) => side) };
}
