/**
 * A topology as data, and the functions that its user would write. The library and the batch model get both.
 *
 * Keys and values are texts. Each input has a unique value such as `a17`, and results keep the values that they were made
 * of, so a difference names the record.
 */

export type StreamPlan =
  | { readonly step: 'stream'; readonly topic: string }
  | { readonly step: StatelessStep; readonly of: StreamPlan; readonly salt: number }
  | { readonly step: 'merge'; readonly of: StreamPlan; readonly other: StreamPlan }
  | { readonly step: 'joinTable'; readonly of: StreamPlan; readonly table: TablePlan; readonly isLeft: boolean }
  | { readonly step: 'joinGlobal'; readonly of: StreamPlan; readonly topic: string; readonly isLeft: boolean }
  | {
      readonly step: 'joinStream';
      readonly of: StreamPlan;
      readonly other: StreamPlan;
      readonly type: JoinType;
      readonly beforeMs: number;
      readonly afterMs: number;
    }
  | { readonly step: 'toStream'; readonly table: TablePlan }
  | { readonly step: 'suppress'; readonly windows: WindowPlan };

export type TablePlan =
  | { readonly step: 'table'; readonly topic: string }
  | { readonly step: 'toTable'; readonly of: StreamPlan }
  | { readonly step: 'fold'; readonly of: StreamPlan; readonly fold: Fold }
  | { readonly step: 'filterRows' | 'mapRows'; readonly table: TablePlan; readonly salt: number }
  | { readonly step: 'regroup'; readonly table: TablePlan; readonly fold: 'count' | 'set'; readonly salt: number }
  | { readonly step: 'joinRows'; readonly table: TablePlan; readonly other: TablePlan; readonly type: JoinType }
  | { readonly step: 'joinForeign'; readonly table: TablePlan; readonly other: TablePlan; readonly isLeft: boolean };

export interface WindowPlan {
  readonly step: 'windows';
  readonly of: StreamPlan;
  readonly shape: 'hopping' | 'sliding' | 'sessions';
  /** For sessions, the gap. */
  readonly sizeMs: number;
  /** Of hopping windows. */
  readonly advanceMs: number;
  readonly fold: Fold;
}

/** What is compared: all records of a stream, or the last rows of a table. */
export type Plan = { readonly records: StreamPlan } | { readonly rows: TablePlan | WindowPlan };

export type StatelessStep =
  'filter' | 'mapValues' | 'flatMapValues' | 'branch' | 'selectKey' | 'map' | 'flatMap' | 'repartition';
export type JoinType = 'inner' | 'left' | 'outer';
/** `list` is a `reduce` that depends on the order, and `set` an `aggregate` that does not. */
export type Fold = 'count' | 'list' | 'set';

export const KEYS: readonly string[] = ['ann', 'bob', 'cyd', 'dan', 'eve', 'fay', 'gus'];

/** Returns all steps of a plan. */
export function stepsOf(plan: object): (StreamPlan | TablePlan | WindowPlan)[] {
  const inner = Object.values(plan).flatMap((part) => (typeof part === 'object' ? stepsOf(part) : []));
  return 'step' in plan ? [...inner, plan as StreamPlan] : inner;
}

export function hasForeignKey(plan: Plan): boolean {
  return stepsOf(plan).some(({ step }) => step === 'joinForeign');
}

export function joinsComputedTable(plan: Plan): boolean {
  return stepsOf(plan).some((it) => it.step === 'joinTable' && ['fold', 'joinForeign'].includes(it.table.step));
}

/** Returns a line such as `fold(selectKey(stream(a), 3), list)`. */
export function planText(plan: object): string {
  const parts = Object.entries(plan).flatMap(([name, part]) => {
    if (name === 'step') return [];
    if (typeof part === 'object') return planText(part);
    return typeof part === 'string' ? part : `${name} ${part}`;
  });
  return 'step' in plan ? `${plan.step}(${parts.join(', ')})` : parts.join();
}

export const keeps = (value: string, salt: number): boolean => hashOf(value, salt) % 4 !== 0;
export const keyOf = (value: string, salt: number): string => KEYS[hashOf(value, salt) % 5] ?? '';
export const marked = (value: string): string => `${value}'`;
export const copiesOf = (value: string, salt: number): string[] =>
  ['x', 'y'].slice(0, hashOf(value, salt) % 3).map((letter) => value + letter);
export const paired = (left: string | null, right: string | null): string => `${left ?? '_'}+${right ?? '_'}`;
export const listed = (list: string, value: string): string => `${list} ${value}`;
export const united = (set: string, other: string): string => `${set} ${other}`.trim().split(' ').sort().join(' ');
export const windowName = (key: string, startMs: number, endMs: number): string => `${key}[${startMs},${endMs}]`;

export function without(set: string, value: string): string {
  const members = set.split(' ');
  // A value that was never added leaves a trace.
  return members.includes(value) ? members.toSpliced(members.indexOf(value), 1).join(' ') : `${set} -${value}`;
}

function hashOf(text: string, salt: number): number {
  let hash = salt;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x2c1b3c6d) >>> 7;
  return hash;
}
