import { getOrCreate, type SeriesScope } from '@moldau/base';
import type { WorkReport } from '@moldau/proto';
import type { Entry } from '../reports/report-table.ts';
import type { SourceRow } from './series-view.ts';

const COUNTERS = ['recordsIn', 'recordsOut', 'lateRecords', 'deadLetters'] as const;

interface Reading {
  readonly scope: SeriesScope;
  readonly work: WorkReport;
  readonly heardMs: number;
  /**
   * The rates per second, in the order of {@link COUNTERS}. Undefined if there is only one report so far, or a counter
   * has fallen.
   */
  readonly rates: readonly number[] | undefined;
}

/**
 * Turns the counters that connectors, applications and mirrors report into rates. It divides by the time between two
 * reports, because reports do not arrive in time with the broker's samples.
 */
export class ReportRates {
  #readings = new Map<string, Reading>();

  /** Returns the rates of each connector, application and mirror, for one sample. */
  step(running: ReadonlyMap<string, Entry>): SourceRow[] {
    const before = this.#readings;
    this.#readings = new Map();
    const byName = new Map<string, Reading[]>();
    for (const [instance, { sent, heardMs }] of running) {
      for (const work of sent.reports) {
        const rates = ratesSince(before.get(instance + work.name), work, heardMs);
        const reading = { scope: sent.kind as SeriesScope, work, heardMs, rates };
        this.#readings.set(instance + work.name, reading);
        getOrCreate(byName, `${sent.kind} ${work.name}`, () => []).push(reading);
      }
    }
    return [...byName.values()].flatMap(rowOf);
  }
}

function ratesSince(last: Reading | undefined, work: WorkReport, heardMs: number): Reading['rates'] {
  if (last === undefined || heardMs <= last.heardMs) return last?.rates;
  const rates = COUNTERS.map((name) => ((work[name] - last.work[name]) * 1000) / (heardMs - last.heardMs));
  return rates.every((rate) => rate >= 0) ? rates : undefined;
}

function rowOf(readings: readonly Reading[]): SourceRow[] {
  const known = readings.flatMap(({ rates }) => (rates ? [rates] : []));
  const sums = COUNTERS.map((name, at) => [name, known.reduce((sum, rates) => sum + (rates[at] ?? 0), 0)]);
  return readings.slice(-1).map(({ scope, work: { name, lag, lagSeconds } }) => ({
    scope,
    name,
    values: { ...(known.length > 0 && Object.fromEntries(sums)), lag, lagSeconds },
    isPartial: known.length > 0 && known.length < readings.length,
  }));
}
