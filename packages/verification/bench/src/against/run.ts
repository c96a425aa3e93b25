import { mkdtempSync, rmSync, statfsSync } from 'node:fs';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import { BROKERS, type Cluster, type Contestant } from './contestants/contestant.ts';
import type { Entry, FigureResult } from './results.ts';
import type { Row, Times } from './rows.ts';

export interface Run {
  readonly contestants: readonly Contestant[];
  readonly rows: readonly Row[];
  readonly rounds: number;
  readonly times: Times;
  /** Directory for the files of one cluster at a time. */
  readonly data: string;
  readonly signal: AbortSignal;
  /** Receives a line for each measurement as soon as it is done. */
  readonly onMeasured: (line: string) => void;
}

/** Disk space to keep free, for journals and for other programs that write to this disk. */
const SPARE_BYTES = 5e9;

/**
 * Measures each row with each contestant, and repeats that in each round. The first contestant changes with each round,
 * so that none always follows the same other one.
 *
 * @throws the reason of the signal when it aborts
 */
export async function measureAll(run: Run): Promise<FigureResult[]> {
  const measured = new Map<Row, Map<Contestant, RowValues[]>>();
  for (let round = 0; round < run.rounds; round++) {
    for (const row of run.rows) {
      const first = round % run.contestants.length;
      for (const contestant of [...run.contestants.slice(first), ...run.contestants.slice(0, first)]) {
        const result = await measure(run, row, contestant);
        run.onMeasured(`round ${round + 1} of ${run.rounds}, ${row.name}, ${contestant.name}: ${wordsOf(result, row)}`);
        const ofRow = measured.get(row) ?? new Map<Contestant, RowValues[]>();
        measured.set(row, ofRow.set(contestant, [...(ofRow.get(contestant) ?? []), result]));
      }
    }
  }
  return run.rows.flatMap((row) =>
    row.figures.map((figure, index) => ({
      ...figure,
      row: row.name,
      entries: run.contestants.map((contestant) =>
        entryOf(contestant, measured.get(row)?.get(contestant) ?? [], index),
      ),
    })),
  );
}

/** Values of a row, or the reason why there are none. */
type RowValues = { readonly values: readonly number[] } | { readonly missing: string };

async function measure(run: Run, row: Row, contestant: Contestant): Promise<RowValues> {
  run.signal.throwIfAborted();
  const directory = mkdtempSync(path.join(run.data, `${contestant.system}-`));
  let cluster: Cluster | undefined;
  try {
    checkDisk(directory, row.producedBytes(run.times));
    cluster = await contestant.start(directory, run.signal);
    const startedAtMs = performance.now();
    await cluster.untilReady();
    return { values: await row.measure({ cluster, readyMs: performance.now() - startedAtMs, times: run.times }) };
  } catch (error) {
    run.signal.throwIfAborted();
    // A failure of a tool or a system is a result. Any other error is a bug of this program.
    if (!(error instanceof DevError)) throw error;
    return { missing: error.message };
  } finally {
    await cluster?.close();
    rmSync(directory, { recursive: true });
  }
}

/** @throws DevError if the row could fill the disk */
function checkDisk(directory: string, producedBytes: number): void {
  const { bavail, bsize } = statfsSync(directory);
  const free = bavail * bsize;
  const needed = producedBytes * BROKERS + SPARE_BYTES;
  if (free >= needed) return;
  throw new DevError(`needs ${gigabytes(needed)} GB of free disk space, but only ${gigabytes(free)} GB are free`);
}

function gigabytes(bytes: number): string {
  return (bytes / 1e9).toFixed(1);
}

function entryOf({ name, system }: Contestant, all: readonly RowValues[], index: number): Entry {
  const values = all.flatMap((one) => ('values' in one ? one.values.slice(index, index + 1) : []));
  const missing = all.flatMap((one) => ('missing' in one ? [one.missing] : [])).at(-1);
  return { contestant: name, system, values, ...(missing !== undefined && { missing }) };
}

function wordsOf(measured: RowValues, row: Row): string {
  if ('missing' in measured) return measured.missing;
  return measured.values.map((value, index) => `${value.toFixed(2)} ${row.figures[index]?.unit}`).join(', ');
}
