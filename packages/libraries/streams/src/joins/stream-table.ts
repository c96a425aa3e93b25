import {
  checkSameBuilder,
  EXPIRED,
  extend,
  type Flow,
  isPresent,
  labelOf,
  requireCodec,
  type TableFlow,
} from '../steps/flow.ts';
import { checkPlacement, partitionerTo } from '../steps/placement.ts';
import { type GlobalTable, isBeforeCompacted } from '../steps/tables.ts';
import { keepKeyed, keepValued, repartition } from '../steps/topics.ts';
import { JoinedKeys } from '../stores/joined-keys.ts';
import { encoderOf, guarded } from '../task/failure.ts';
import { BEFORE_ALL, later } from '../task/place.ts';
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

/** Joins each record with the row that its key had at the time of the record, or with the current one if it is computed. */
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
  const step = {
    kind: `${kindOf(joiners)}Table`,
    inputs: [table.outlet.step],
    time: input.time,
    tableTime: table.time,
    readsHistory: hasOwnTimes(steps, table.outlet.step),
  };
  const joinedKeysOf = step.readsHistory ? undefined : reportMissedUpdates(table, name);
  const tableSources = table.time.sources.filter((source) => !input.time.sources.includes(source));
  const joined = extend<K | null, L, K | null, Out>(input, step, (next, task) => {
    const [read, joinedKeys] = [table.lookup(task), joinedKeysOf?.(task)];
    return lookUpAndJoin(
      { task, name, joiners, next },
      (_value, rowKey) => rowKey,
      (rowKey: K, atMs) => {
        if (!step.readsHistory && isBeforeCompacted(task, tableSources)) return undefined;
        const place = task.place ?? { ...BEFORE_ALL, timeMs: Math.min(atMs, input.time.of(task)) };
        task.joined = later(task.joined, place);
        joinedKeys?.note(rowKey, place.timeMs);
        const row = read(rowKey, atMs);
        return row === EXPIRED ? undefined : row.value;
      },
    );
  });
  for (const before of stepsBefore(steps, table.outlet.step)) before.needOrder?.();
  table.needHistory?.({
    time: input.time,
    graceMs: () => (grace === undefined ? Math.max(graceMs, graceAfterMs(steps, joined.outlet.step)) : graceMs),
  });
  return { ...joined, key };
}

/**
 * Makes a dead letter of an update of a computed table if a record has missed it. Such a row has no time of its own, so
 * the order of the input decides. Returns where the join must note its keys.
 */
function reportMissedUpdates<K>(table: TableFlow<K, unknown>, name: string): (task: TaskContext) => JoinedKeys<K> {
  const encodeKey = encoderOf(name, requireCodec(table.key, 'key', name));
  const joinedKeysOf = perTask((task) => new JoinedKeys(task, encodeKey));
  table.outlet.attach((task) => {
    const joinedKeys = joinedKeysOf(task);
    return (key) => {
      if (task.isOvertaken && (task.place?.timeMs ?? 0) <= joinedKeys.latestMs(key)) task.drop(name, 'late');
    };
  });
  return joinedKeysOf;
}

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
