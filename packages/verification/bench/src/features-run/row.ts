/**
 * The figures of a pass. `processor` and `elapsed` are µs for each unit of work, the percentiles are ms, and `memory` is
 * resident MB. Less is better for all, and none should depend on the size of the input.
 */
export type Figure = 'processor' | 'elapsed' | 'p50' | 'p99' | 'memory';
export type Figures = Partial<Record<Figure, number>>;

/** Does the work once for an input of this size, and measures it. @throws if the work was not really done */
export type Pass = (size: number) => Promise<Figures>;

/** Sets one side of a row up, in a process of its own. That process is killed after the row, so a load closes nothing. */
export type Load = () => Promise<Pass>;

/** One piece of work, as Moldau and its peers do it. */
export interface Row {
  readonly name: string;
  /** The small input. The large one is {@link FACTOR} times that. */
  readonly size: number;
  /** What the size counts, such as `records of 1 KiB`. */
  readonly input: string;
  /** The unit of work, such as `record`. */
  readonly unit: string;
  /** Whose processor time the loads count, such as `gateway and broker`. */
  readonly counts?: string;
  readonly figures: readonly Figure[];
  /** Moldau's ways to do the work. The name of an only way is empty. */
  readonly ways: Readonly<Record<string, Load>>;
  /** What a user would pick instead, or a floor. */
  readonly peers: Readonly<Record<string, Load>>;
  /** How long each side repeats the large input before it is measured, if the usual time is too short. */
  readonly warmUpMs?: number;
}

export const FACTOR = 10;
