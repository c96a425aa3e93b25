import type { FigureKind } from './rows/row.ts';
import { type Summary, summarize } from './statistics.ts';
import type { Curve } from './warm-up.ts';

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

/** The warm-up of one contestant with the load of one row. */
export interface WarmUp extends Curve {
  readonly row: string;
  readonly contestant: string;
  readonly system: string;
}

export interface Measured {
  readonly figures: readonly FigureResult[];
  readonly warmUps: readonly WarmUp[];
}

/** Results of a run, from which all reports are made. */
export interface Results extends Measured {
  /** False while the run goes on, and if it was interrupted. */
  readonly isComplete: boolean;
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
  /** Limits of a cluster's first warm-up, and of that of a row. */
  readonly firstWarmUpSeconds: number;
  readonly warmUpSeconds: number;
}

/** An entry, compared with the baseline. */
export interface Comparison extends Entry {
  readonly summary: Summary | undefined;
  /** Median divided by the baseline's median. */
  readonly ratio: number | undefined;
  /** Target for Moldau's ratio to Kafka. */
  readonly goal: string | undefined;
  /** Moldau's median as a multiple of the floor's. */
  readonly floorRatio: number | undefined;
}

/** Returns the entry with which all others are compared: Kafka if it takes part, otherwise NATS. */
export function baselineOf({ entries }: FigureResult): Entry | undefined {
  return entries.find(({ system }) => system === 'kafka') ?? entries.find(({ system }) => system === 'nats');
}

export function compare(figure: FigureResult): Comparison[] {
  const baseline = baselineOf(figure);
  const base = baseline && summarize(baseline.values)?.median;
  const floor = summarize(figure.entries.find(({ system }) => system === 'floor')?.values ?? [])?.median;
  return figure.entries.map((entry) => {
    const summary = summarize(entry.values);
    const hasGoal = figure.goal !== undefined && entry.system === 'moldau' && baseline?.system === 'kafka';
    return {
      ...entry,
      summary,
      ratio: summary && base && entry !== baseline ? summary.median / base : undefined,
      goal: hasGoal ? `${figure.better === 'more' ? '>=' : '<='} ${figure.goal}x` : undefined,
      floorRatio: summary && floor && entry.system === 'moldau' ? summary.median / floor : undefined,
    };
  });
}
