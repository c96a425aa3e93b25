import type { FigureKind } from './rows.ts';
import { type Summary, summarize } from './statistics.ts';

/** Values of one contestant for one figure. */
export interface Entry {
  readonly contestant: string;
  readonly system: string;
  /** One value for each successful round. */
  readonly values: readonly number[];
  /** Reason of the last round that failed. */
  readonly missing?: string;
}

/** One figure of all contestants. */
export interface FigureResult extends FigureKind {
  readonly row: string;
  readonly entries: readonly Entry[];
}

/** Results of a run, from which all reports are made. */
export interface Results {
  readonly machine: {
    readonly cpu: string;
    readonly cores: number;
    readonly memoryBytes: number;
    readonly node: string;
  };
  readonly versions: Readonly<Record<string, string>>;
  readonly startedAt: string;
  readonly rounds: number;
  readonly seconds: number;
  readonly warmUpSeconds: number;
  readonly figures: readonly FigureResult[];
}

/** An entry, compared with the baseline. */
export interface Comparison extends Entry {
  readonly summary: Summary | undefined;
  /** Median divided by the baseline's median. */
  readonly ratio: number | undefined;
  /** Target for Moldau's ratio to Kafka. */
  readonly goal: string | undefined;
}

/** Returns the entry with which all others are compared: Kafka if it takes part, otherwise the first rival. */
export function baselineOf({ entries }: FigureResult): Entry | undefined {
  return entries.find(({ system }) => system === 'kafka') ?? entries.find(({ system }) => system !== 'moldau');
}

export function compare(figure: FigureResult): Comparison[] {
  const baseline = baselineOf(figure);
  const base = baseline && summarize(baseline.values)?.median;
  return figure.entries.map((entry) => {
    const summary = summarize(entry.values);
    const hasGoal = figure.goal !== undefined && entry.system === 'moldau' && baseline?.system === 'kafka';
    return {
      ...entry,
      summary,
      ratio: summary && base && entry !== baseline ? summary.median / base : undefined,
      goal: hasGoal ? `${figure.better === 'more' ? '>=' : '<='} ${figure.goal}x` : undefined,
    };
  });
}
