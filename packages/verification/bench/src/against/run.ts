import { DevError } from '@moldau/local-cluster';
import { NoSuchLoadError } from './clients/load-client.ts';
import { Clusters } from './clusters.ts';
import type { Contestant } from './contestants/contestant.ts';
import { Meter } from './meter.ts';
import { curveSummary } from './report/wording.ts';
import type { Entry, Measured, WarmUp } from './results.ts';
import type { Row, Times, Values } from './rows/row.ts';
import { type WarmUpBounds, warmUp } from './warm-up.ts';

export interface Run {
  readonly contestants: readonly Contestant[];
  readonly rows: readonly Row[];
  /** The row whose load warms up a new cluster for all warm rows. */
  readonly firstLoad: Row;
  readonly rounds: number;
  readonly times: Times;
  /** Directory for the files of the clusters. */
  readonly data: string;
  readonly signal: AbortSignal;
  /** Receives a line and all results so far after each warm-up and each measurement. */
  readonly onMeasured: (line: string, measured: Measured) => void;
}

/** Time for which nothing may change in a cluster's first warm-up, and in that of a row. */
const FIRST_STEADY_MS = 30_000;
const STEADY_MS = 10_000;
const CURVE_INTERVAL_MS = 1_000;

/**
 * Measures one row after the other. The contestants take turns in each round of a row, and the first changes with each
 * round. A failure of a tool or a system is a result, and the run goes on.
 *
 * @throws the reason of the signal when it aborts
 */
export async function measureAll(run: Run): Promise<Measured> {
  const clusters = new Clusters(run.data, run.signal);
  try {
    return await new Rounds(run, clusters).measure();
  } finally {
    await clusters.close();
  }
}

/** Values of one round, or the reason why there are none. */
type Outcome = { readonly row: Row; readonly contestant: Contestant } & (
  | { readonly values: Values }
  | { readonly missing: string }
);

class Rounds {
  readonly #run: Run;
  readonly #clusters: Clusters;
  readonly #outcomes: Outcome[] = [];
  readonly #warmUps: WarmUp[] = [];

  constructor(run: Run, clusters: Clusters) {
    this.#run = run;
    this.#clusters = clusters;
  }

  async measure(): Promise<Measured> {
    for (const row of this.#run.rows) {
      const contestants = this.#contestantsOf(row);
      if (row.cluster === 'warm') await this.#measureWarm(row, contestants);
      else await this.#measureNew(row, contestants);
    }
    return this.#measured();
  }

  async #measureWarm(row: Row, contestants: readonly Contestant[]): Promise<void> {
    const warm = new Set<Contestant>();
    // Rivals come first: Java needs longest, and the others must not sit idle that long after their warm-up.
    for (const contestant of contestants.toReversed()) {
      if (await this.#attempt(row, contestant, () => this.#prepare(row, contestant))) warm.add(contestant);
    }
    for (const { round, contestant } of turns(contestants, this.#run.rounds)) {
      if (!warm.has(contestant)) continue;
      const isWarm = await this.#attempt(row, contestant, () => this.#measure(row, contestant, round));
      if (!isWarm) warm.delete(contestant);
    }
    for (const contestant of warm) await this.#attempt(row, contestant, () => this.#deleteTopics(contestant));
  }

  async #measureNew(row: Row, contestants: readonly Contestant[]): Promise<void> {
    await this.#clusters.close();
    for (const { round, contestant } of turns(contestants, this.#run.rounds)) {
      await this.#attempt(row, contestant, () => this.#measure(row, contestant, round));
      await this.#clusters.close();
    }
  }

  /** Starts the contestant's cluster if necessary, and warms it up for the row. */
  async #prepare(row: Row, contestant: Contestant): Promise<void> {
    const { firstLoad, times } = this.#run;
    this.#clusters.checkDisk(row.producedBytes(times));
    // The floor has so little code that the warm-up of a row is enough.
    const isCold = !this.#clusters.has(contestant) && contestant.system !== 'floor';
    const { cluster } = await this.#clusters.of(contestant);
    if (isCold) await this.#warmUp(firstLoad, contestant, { steadyMs: FIRST_STEADY_MS, msMax: times.firstWarmUpMs });
    if (isCold && row === firstLoad) return;
    await row.prepare?.({ cluster, contestant, times });
    await this.#warmUp(row, contestant, { steadyMs: STEADY_MS, msMax: times.warmUpMs });
  }

  async #warmUp(row: Row, contestant: Contestant, bounds: WarmUpBounds): Promise<void> {
    const curve = await warmUp(async (durationMs) => {
      const { meter } = await this.#load(row, contestant, { durationMs, intervalMs: CURVE_INTERVAL_MS });
      return meter.samples();
    }, bounds);
    this.#warmUps.push({ row: row.name, contestant: contestant.name, system: contestant.system, ...curve });
    this.#report(`warm-up, ${row.name}, ${contestant.name}: ${curveSummary(curve)}`);
  }

  async #measure(row: Row, contestant: Contestant, round: number): Promise<void> {
    const { durationMs } = this.#run.times;
    await this.#clusters.rest();
    const { values } = await this.#load(row, contestant, { durationMs, intervalMs: durationMs });
    this.#outcomes.push({ row, contestant, values });
    const words = row.figures.map(({ unit }, index) => `${values[index]?.toFixed(2) ?? 'no'} ${unit}`);
    this.#report(`round ${round + 1} of ${this.#run.rounds}, ${row.name}, ${contestant.name}: ${words.join(', ')}`);
  }

  async #load(row: Row, contestant: Contestant, window: { durationMs: number; intervalMs: number }) {
    const times = { ...this.#run.times, durationMs: window.durationMs };
    this.#clusters.checkDisk(row.producedBytes(times));
    const { cluster, readyMs } = await this.#clusters.of(contestant);
    const clients = await cluster.client.pids();
    const meter = new Meter({ servers: cluster.pids(), clients, waiting: this.#clusters.pids(contestant) }, window);
    const values = await row.measure({ cluster, readyMs, times, meter });
    if (row.cluster === 'warm' && !row.keepsTopics) await cluster.client.deleteTopics();
    return { values, meter };
  }

  async #deleteTopics(contestant: Contestant): Promise<void> {
    const { cluster } = await this.#clusters.of(contestant);
    await cluster.client.deleteTopics();
  }

  /**
   * Returns whether the step succeeded. A failure closes the contestant's cluster, whose state is unknown then, unless
   * the load was only refused. Its next row starts and warms up a new one.
   */
  async #attempt(row: Row, contestant: Contestant, step: () => Promise<void>): Promise<boolean> {
    this.#run.signal.throwIfAborted();
    try {
      await step();
      return true;
    } catch (error) {
      this.#run.signal.throwIfAborted();
      // Any other error is a bug of this program.
      if (!(error instanceof DevError)) throw error;
      this.#outcomes.push({ row, contestant, missing: error.message });
      this.#report(`${row.name}, ${contestant.name}: ${error.message}`);
      if (!(error instanceof NoSuchLoadError)) await this.#clusters.close([contestant]);
      return false;
    }
  }

  #contestantsOf(row: Row): Contestant[] {
    return this.#run.contestants.filter(({ system }) => system !== 'floor' || row.hasFloor);
  }

  #report(line: string): void {
    this.#run.onMeasured(line, this.#measured());
  }

  #measured(): Measured {
    const begun = this.#run.rows.filter((row) => this.#outcomes.some((outcome) => outcome.row === row));
    const figures = begun.flatMap((row) =>
      row.figures.map((figure, index) => ({
        ...figure,
        row: row.name,
        entries: this.#contestantsOf(row).map((contestant) => {
          const own = this.#outcomes.filter((outcome) => outcome.row === row && outcome.contestant === contestant);
          return entryOf(contestant, own, index);
        }),
      })),
    );
    return { figures, warmUps: [...this.#warmUps] };
  }
}

function* turns(contestants: readonly Contestant[], rounds: number) {
  for (let round = 0; round < rounds; round++) {
    const first = round % contestants.length;
    for (const contestant of [...contestants.slice(first), ...contestants.slice(0, first)]) yield { round, contestant };
  }
}

function entryOf({ name, system }: Contestant, outcomes: readonly Outcome[], index: number): Entry {
  const values = outcomes.flatMap((one) => ('values' in one ? (one.values[index] ?? []) : []));
  const missing = outcomes.flatMap((one) => ('missing' in one ? [one.missing] : [])).at(-1);
  return { contestant: name, system, values, ...(missing !== undefined && { missing }) };
}
