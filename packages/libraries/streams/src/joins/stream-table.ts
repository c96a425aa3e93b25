import {
  checkSameBuilder,
  EXPIRED,
  extend,
  type Flow,
  isPresent,
  type JoiningStream,
  labelOf,
  requireCodec,
  type TableFlow,
} from '../steps/flow.ts';
import { checkPlacement, partitionerTo } from '../steps/placement.ts';
import type { GlobalTable } from '../steps/tables.ts';
import { keepKeyed, keepValued, repartition } from '../steps/topics.ts';
import { JoinedKeys } from '../stores/joined-keys.ts';
import type { Stamped } from '../stores/layout.ts';
import { encoderOf, guarded } from '../task/failure.ts';
import { BEFORE_ALL, later, type Place } from '../task/place.ts';
import { perTask, type TaskContext } from '../task/task-context.ts';
import type { Duration } from '../topology/duration.ts';
import type { Receive } from '../topology/graph.ts';
import { graceAfterMs, hasOwnTimes, reachThroughTopic, stepsBefore } from '../topology/lineage.ts';
import { graceOf } from '../windows/windows.ts';
import { arePlacedDifferently, commonKey, guardedJoiners, type Joiners, kindOf } from './joiners.ts';

export interface TableJoinOptions {
  /** Name of the repartition topic, if the stream needs one. Default: derived from the topics or stores before it. */
  readonly name?: string | undefined;
  /** How long replaced rows are kept for records that are out of order. Default: one minute, or the longest grace after it. */
  readonly grace?: Duration | undefined;
}

/** Joins each record with the row that its key had at the time of the record, or at its place if the table is computed. */
export function joinStreamTable<K, L, R, Out>(
  stream: Flow<K | null, L | null>,
  table: TableFlow<K, R>,
  joiners: Joiners<L, R, Out>,
  { name = `${stream.anchor}-${table.anchor}-join`, grace }: TableJoinOptions,
): Flow<K | null, Out> {
  const { steps } = stream.graph;
  const placement = arePlacedDifferently(stream, table) ? undefined : stream.placement;
  const key = commonKey<K | null>(name, { ...stream, placement }, table);
  const valued = keepValued({ ...stream, key }, name);
  const usable: Flow<K | null, L> = joiners.left ? valued : keepKeyed(valued, name);
  const stays = placement !== undefined && !reachThroughTopic(steps, stream.time.sources, table.outlet.step);
  const placed = stays
    ? checkPlacement(usable, name)
    : repartition(usable, name, { partitioner: partitionerTo(table, name) });
  // A repartition that is only there for the order must not rename the stores after it.
  const input = placement === undefined ? placed : { ...placed, anchor: stream.anchor };
  input.graph.copartition([...input.origins, ...table.origins]);
  const { graceMs } = graceOf(grace);
  const readsHistory = hasOwnTimes(steps, table.outlet.step);
  const joining: JoiningStream = {
    time: input.time,
    readsHistory,
    graceMs: () => (grace === undefined ? Math.max(graceMs, graceAfterMs(steps, joined.outlet.step)) : graceMs),
  };
  const readerOf: ReaderOf<K, R> = readsHistory
    ? (task) => table.lookup(task, joining)
    : rowsByPlace(table, joining, name);
  const kind = `${kindOf(joiners)}Table`;
  const step = { kind, inputs: [table.outlet.step], time: input.time, tableTime: table.time, readsHistory };
  const joined = extend<K | null, L, K | null, Out>(input, step, (next, task) => {
    const read = readerOf(task);
    return lookUpAndJoin(
      { task, name, joiners, next },
      (_value, rowKey) => rowKey,
      (rowKey: K, timestamp) => {
        const place = task.place ?? { ...BEFORE_ALL, timeMs: Math.min(timestamp, input.time.of(task)) };
        task.joined = later(task.joined, place);
        const row = read(rowKey, timestamp, place);
        return row === EXPIRED ? undefined : row.value;
      },
    );
  });
  for (const before of stepsBefore(steps, table.outlet.step)) before.needOrder?.();
  table.needHistory?.(joining);
  return { ...joined, key };
}

/**
 * Reads a computed table. Its rows have no times of their own, so the order of the input decides. An update that a record
 * has missed becomes a dead letter.
 */
function rowsByPlace<K, V>(table: TableFlow<K, V>, stream: JoiningStream, name: string): ReaderOf<K, V> {
  const encodeKey = encoderOf(name, requireCodec(table.key, 'key', name));
  const joinedKeysOf = perTask((task) => new JoinedKeys(task, encodeKey));
  const sources = table.time.sources.filter((source) => !stream.time.sources.includes(source));
  table.outlet.attach((task) => {
    const joinedKeys = joinedKeysOf(task);
    return (key) => {
      if (task.isOvertaken && (task.place?.timeMs ?? 0) <= joinedKeys.latestMs(key)) task.drop(name, 'late');
    };
  });
  return (task) => {
    const [read, joinedKeys] = [table.lookup(task, stream), joinedKeysOf(task)];
    return (key, timestamp, { timeMs }) => {
      if (timeMs < (task.host.compactedMs?.(sources) ?? -1)) return EXPIRED;
      joinedKeys.note(key, timeMs);
      // A result that time has released has no place, and meets the current row.
      return read(key, task.place && Math.max(timeMs, timestamp));
    };
  };
}

type ReaderOf<K, V> = (task: TaskContext) => (key: K, timestamp: number, place: Place) => Stamped<V | null>;

/** Joins each record with a row of a global table. */
export function joinStreamGlobal<K, L, G, R, Out>(
  stream: Flow<K, L | null>,
  table: GlobalTable<G, R>,
  selector: (value: NonNullable<L>, key: K) => G | null | undefined,
  joiners: Joiners<NonNullable<L>, R, Out>,
): Flow<K, Out> {
  checkSameBuilder(stream, table);
  const kind = `${kindOf(joiners)}Global`;
  const name = labelOf(stream, kind);
  const select = guarded(name, selector);
  const joined = extend<K, NonNullable<L>, K, Out>(
    keepValued(stream, name),
    { kind, globalStore: table.store },
    (next, task) => lookUpAndJoin({ task, name, joiners, next }, select, table.lookup(task)),
  );
  return { ...joined, key: stream.key };
}

/** @param read returns undefined if the row of that time is not known */
function lookUpAndJoin<K, L, G, R, Out>(
  step: { task: TaskContext; name: string; joiners: Joiners<L, R, Out>; next: Receive<K, Out> },
  select: (value: L, key: K) => G | null | undefined,
  read: (key: G, atMs: number) => R | null | undefined,
): Receive<K, L> {
  const { task, name, next } = step;
  const { both, left } = guardedJoiners(name, step.joiners);
  return (key, value, timestamp) => {
    const rowKey = select(value, key);
    const row = isPresent(rowKey) ? read(rowKey, timestamp) : null;
    if (row === undefined) task.drop(name, 'late');
    else if (row !== null) next(key, both(value, row), timestamp);
    else if (left) next(key, left(value, null), timestamp);
    else if (!isPresent(rowKey)) task.ignore(name, 'no-key');
  };
}
