/**
 * The right results of a plan, computed from all of its input at once. It has no tasks, no stream time and no grace, and
 * imports nothing of the library.
 */
import {
  copiesOf,
  type Fold,
  type JoinType,
  keeps,
  keyOf,
  marked,
  type Plan,
  paired,
  type StatelessStep,
  type StreamPlan,
  type TablePlan,
  type WindowPlan,
  windowName,
} from './plan.ts';

/** A record of a source topic. */
export interface Input {
  readonly topic: string;
  readonly partition: number;
  readonly key: string;
  readonly value: string | null;
  readonly timeMs: number;
  /** Whether its time comes from a clock that is far ahead. */
  readonly isAhead?: boolean;
  /** Whether such a time has passed when the application reads it. */
  readonly isPast?: boolean;
  /** Whether it changes a table that a stream joins. */
  readonly isJoined?: boolean;
}

/** A record of the output topic. */
export interface Output {
  readonly key: string;
  readonly value: string | null;
  readonly timeMs: number;
}

/** A change of a table. `rank` is the place of its cause among all inputs. */
interface Update extends Output {
  readonly rank: number;
}

interface Event extends Update {
  readonly value: string;
}

interface Batch {
  readonly inputs: readonly (Input & Update)[];
  /** The latest time of the input. Results that wait for a later time are not due. */
  readonly endMs: number;
  /** Whether a record was joined before a newer row was sent. Both are given by their values. */
  readonly cameFirst: (record: string, row: string) => boolean;
}

/** As the manual states it: clocks may differ by so much. */
export const SKEW_MS = 1_000;

/** Returns the records or the updates of rows. @param inputs in the order in which they were appended */
export function batchResults(
  plan: Plan,
  inputs: readonly Input[],
  cameFirst: Batch['cameFirst'] = () => false,
): Output[] {
  const endMs = Math.max(...inputs.map((it) => (it.isAhead ? 0 : it.timeMs)));
  const batch = { inputs: merged(inputs), endMs, cameFirst };
  if ('records' in plan) return stream(plan.records, batch);
  return plan.rows.step === 'windows' ? windows(plan.rows, batch) : table(plan.rows, batch);
}

/** Returns for each input the latest time that its partition has had up to it. */
export function partitionTimes(inputs: readonly Input[]): number[] {
  const latest = new Map<string, number>();
  return inputs.map(({ topic, partition, timeMs, isAhead }) => {
    const place = `${topic}/${partition}`;
    latest.set(place, Math.max(latest.get(place) ?? 0, isAhead ? 0 : timeMs));
    return latest.get(place) ?? 0;
  });
}

/** Returns for each input the time of its place, as the manual defines it. A joined table is in order here. */
function placeTimes(inputs: readonly Input[]): number[] {
  const places = new Map<Input, number>();
  for (const own of Map.groupBy(inputs, ({ topic, partition }) => `${topic}/${partition}`).values()) {
    let reachedMs = 0;
    for (const [index, input] of own.entries()) {
      const voters = own.slice(index + 1, index + 1 + (input.timeMs - reachedMs > 30_000 ? 1_000 : 10));
      const times = voters.map(({ timeMs }) => timeMs).filter((timeMs) => timeMs >= reachedMs);
      const against = times.flatMap((timeMs, at) => (timeMs < input.timeMs - SKEW_MS ? at + 1 : []));
      const isOutvoted = against.some((voteCount, at) => at + 1 > voteCount - (at + 1) + 1);
      if (!input.isAhead || input.isPast)
        reachedMs = Math.max(reachedMs, isOutvoted ? Math.min(...times) : input.timeMs);
      places.set(input, reachedMs);
    }
  }
  return inputs.map((input) => places.get(input) ?? 0);
}

export function hasOutvoted(inputs: readonly Input[]): boolean {
  const times = partitionTimes(inputs);
  return placeTimes(inputs).some((timeMs, index) => timeMs < (times[index] ?? 0));
}

/** Returns the rows that these updates leave. */
export function lastRows(updates: readonly Output[]): Map<string, string> {
  const rows = new Map<string, string>();
  for (const { key, value } of updates) {
    if (value === null) rows.delete(key);
    else rows.set(key, value);
  }
  return rows;
}

/** Merges the partitions by their time. Each keeps its order, and at the same time a table comes before its stream. */
export function merged(inputs: readonly Input[]): Batch['inputs'] {
  const times = placeTimes(inputs);
  return inputs
    .map((input, index) => ({ input, atMs: times[index] ?? 0 }))
    .sort((left, right) => left.atMs - right.atMs || Number(!left.input.isJoined) - Number(!right.input.isJoined))
    .map(({ input }, rank) => ({ ...input, rank }));
}

function stream(plan: StreamPlan, batch: Batch): Event[] {
  switch (plan.step) {
    case 'stream':
      return valued(batch.inputs.filter(({ topic }) => topic === plan.topic));
    case 'merge':
      return byRank([...stream(plan.of, batch), ...stream(plan.other, batch)]);
    case 'toStream':
      return valued(table(plan.table, batch));
    case 'suppress':
      return windows(plan.windows, batch).filter(({ endMs }) => endMs < batch.endMs);
    case 'joinTable':
    case 'joinGlobal': {
      const rowOf = plan.step === 'joinTable' ? lookup(plan.table, batch) : globalLookup(plan.topic, batch);
      return stream(plan.of, batch).flatMap((event) => {
        const row = rowOf(event);
        return row === null && !plan.isLeft ? [] : { ...event, value: paired(event.value, row) };
      });
    }
    case 'joinStream':
      return joinStreams(plan, batch);
    default:
      return stream(plan.of, batch).flatMap((event) =>
        stateless(plan.step, event, plan.salt).map(([key, value]) => ({ ...event, key, value })),
      );
  }
}

/** Returns a function that finds the row which a record meets. */
function lookup(plan: TablePlan, batch: Batch): (event: Event) => string | null {
  if (plan.step === 'filterRows' || plan.step === 'mapRows') {
    const rowOf = lookup(plan.table, batch);
    return (event) => viewed(plan, rowOf(event));
  }
  if (plan.step === 'joinForeign') {
    return ({ key, rank }) => {
      const inputs = batch.inputs.filter((input) => input.rank <= rank);
      return lastRows(table(plan, { ...batch, inputs })).get(key) ?? null;
    };
  }
  const byKey = Map.groupBy(table(plan, batch), ({ key }) => key);
  return ({ key, value, timeMs, rank }) => {
    const updates = byKey.get(key) ?? [];
    if (plan.step === 'fold') return updates.findLast((update) => update.rank <= rank)?.value ?? null;
    const row = updates.findLast((update) => update.timeMs <= timeMs)?.value;
    const next = updates.find((it) => it.value !== null && it.timeMs > timeMs && it.timeMs <= timeMs + SKEW_MS)?.value;
    return row ?? (next && !batch.cameFirst(value, next) ? next : null);
  };
}

function globalLookup(topic: string, batch: Batch): (event: Event) => string | null {
  const rows = lastRows(table({ step: 'table', topic }, batch));
  return ({ value }) => rows.get(keyOf(value, 0)) ?? null;
}

function viewed(
  { step, salt }: Extract<TablePlan, { step: 'filterRows' | 'mapRows' }>,
  row: string | null,
): string | null {
  if (row === null) return null;
  if (step === 'mapRows') return marked(row);
  return keeps(row, salt) ? row : null;
}

function stateless(step: StatelessStep, { key, value }: Event, salt: number): [string, string][] {
  switch (step) {
    case 'filter':
      return keeps(value, salt) ? [[key, value]] : [];
    case 'mapValues':
      return [[key, marked(value)]];
    case 'flatMapValues':
      return copiesOf(value, salt).map((copy) => [key, copy]);
    case 'branch':
      return [[key, keeps(value, salt) ? value : marked(value)]];
    case 'selectKey':
      return [[keyOf(value, salt), value]];
    case 'map':
      return [[keyOf(value, salt), marked(value)]];
    case 'flatMap':
      return copiesOf(value, salt).map((copy) => [keyOf(copy, salt), copy]);
    case 'repartition':
      return [[key, value]];
  }
}

function joinStreams(plan: Extract<StreamPlan, { step: 'joinStream' }>, batch: Batch): Event[] {
  const [lefts, rights] = [stream(plan.of, batch), stream(plan.other, batch)];
  const meet = (left: Event, right: Event): boolean =>
    left.key === right.key && right.timeMs >= left.timeMs - plan.beforeMs && right.timeMs <= left.timeMs + plan.afterMs;
  const pairs = lefts.flatMap((left) =>
    rights
      .filter((right) => meet(left, right))
      .map((right) => ({
        key: left.key,
        value: paired(left.value, right.value),
        timeMs: Math.max(left.timeMs, right.timeMs),
        rank: Math.max(left.rank, right.rank),
      })),
  );
  const lonelyLefts = plan.type === 'inner' ? [] : lefts.filter((left) => !rights.some((right) => meet(left, right)));
  const lonelyRights = plan.type === 'outer' ? rights.filter((right) => !lefts.some((left) => meet(left, right))) : [];
  const lonely = [
    ...lonelyLefts.map((left) => ({ ...left, value: paired(left.value, null) })),
    ...lonelyRights.map((right) => ({ ...right, value: paired(null, right.value) })),
  ];
  return byRank([...pairs, ...lonely.filter(({ timeMs }) => timeMs < batch.endMs)]);
}

function table(plan: TablePlan, batch: Batch): Update[] {
  const rowsOf = (of: TablePlan): Map<string, string> => lastRows(table(of, batch));
  switch (plan.step) {
    case 'table':
      return batch.inputs.filter(({ topic }) => topic === plan.topic);
    case 'toTable':
      return stream(plan.of, batch);
    case 'fold':
      return [...Map.groupBy(stream(plan.of, batch), ({ key }) => key).values()].flatMap((events) =>
        events.map((event, index) => ({ ...event, ...folded(plan.fold, events.slice(0, index + 1)) })),
      );
    case 'filterRows':
    case 'mapRows':
      return table(plan.table, batch).map((row) => ({ ...row, value: viewed(plan, row.value) }));
    case 'regroup': {
      const groups = Map.groupBy(rowsOf(plan.table).values(), (value) => keyOf(value, plan.salt));
      return [...groups].map(([key, values]) => finalRow(key, aggregateOf(plan.fold, values)));
    }
    case 'joinRows': {
      const [lefts, rights] = [rowsOf(plan.table), rowsOf(plan.other)];
      const keys = new Set([...lefts.keys(), ...rights.keys()]);
      return [...keys].map((key) => finalRow(key, joined(plan.type, lefts.get(key), rights.get(key))));
    }
    case 'joinForeign': {
      const rights = rowsOf(plan.other);
      const type = plan.isLeft ? 'left' : 'inner';
      return [...rowsOf(plan.table)].map(([key, left]) =>
        finalRow(key, joined(type, left, rights.get(keyOf(left, 0)))),
      );
    }
  }
}

function joined(type: JoinType, left: string | undefined, right: string | undefined): string | null {
  const isMissing = (left === undefined && type !== 'outer') || (right === undefined && type === 'inner');
  return isMissing ? null : paired(left ?? null, right ?? null);
}

/** The model knows only the last rows of such a table. */
function finalRow(key: string, value: string | null): Update {
  return { key, value, timeMs: Number.NaN, rank: Number.NaN };
}

function windows(plan: WindowPlan, batch: Batch): (Event & { readonly endMs: number })[] {
  return [...Map.groupBy(stream(plan.of, batch), ({ key }) => key)].flatMap(([key, events]) => {
    const times = [...new Set(events.map(({ timeMs }) => timeMs))].sort((left, right) => left - right);
    return [...new Map(boundsOf(plan, times))].flatMap(([startMs, endMs]) => {
      const lastMs = plan.shape === 'hopping' ? endMs - 1 : endMs;
      const within = events.filter(({ timeMs }) => timeMs >= startMs && timeMs <= lastMs);
      if (within.length === 0) return [];
      return { key: windowName(key, startMs, endMs), ...folded(plan.fold, within), rank: Number.NaN, endMs };
    });
  });
}

/** Returns the start and the end of each window that records with these sorted times may have. */
function boundsOf({ shape, sizeMs, advanceMs }: WindowPlan, times: readonly number[]): [number, number][] {
  if (shape === 'sessions') {
    const starts = times.filter((timeMs, index) => timeMs - (times[index - 1] ?? -Infinity) > sizeMs);
    const ends = times.filter((timeMs, index) => (times[index + 1] ?? Infinity) - timeMs > sizeMs);
    return starts.map((startMs, index) => [startMs, ends[index] ?? startMs]);
  }
  const startsAt = (timeMs: number): number[] =>
    shape === 'sliding'
      ? [timeMs - sizeMs, timeMs + 1]
      : Array.from({ length: Math.ceil(sizeMs / advanceMs) }, (_, n) => timeMs - (timeMs % advanceMs) - n * advanceMs);
  return times.flatMap(startsAt).map((startMs) => [startMs, startMs + sizeMs]);
}

function folded(fold: Fold, events: readonly Event[]): Pick<Event, 'value' | 'timeMs'> {
  const values = events.map(({ value }) => value);
  return { value: aggregateOf(fold, values), timeMs: Math.max(...events.map(({ timeMs }) => timeMs)) };
}

function aggregateOf(fold: Fold, values: readonly string[]): string {
  return fold === 'count' ? String(values.length) : (fold === 'set' ? values.toSorted() : values).join(' ');
}

function valued(updates: readonly Update[]): Event[] {
  return byRank(updates.flatMap(({ value, ...rest }) => (value === null ? [] : { ...rest, value })));
}

function byRank(events: Event[]): Event[] {
  return events.sort((left, right) => left.rank - right.rank);
}
