import { ABSENT, EXPIRED, labelOf, type TableFlow } from '../steps/flow.ts';
import { REPARTITION_A_TABLE } from '../steps/placement.ts';
import { leastTime } from '../topology/flow-time.ts';
import { TopologyError } from '../topology-error.ts';
import { arePlacedDifferently, commonKey, guardedJoiners, type Joiners, joinRows, kindOf } from './joiners.ts';

/** Joins the rows with the same key. The result has no store: it is computed from both tables. */
export function joinTables<K, L, R, Out>(
  left: TableFlow<K, L>,
  right: TableFlow<K, R>,
  unguarded: Joiners<L, R, Out | null>,
): TableFlow<K, Out> {
  const { graph } = left;
  const kind = kindOf(unguarded);
  const name = labelOf(left, kind);
  const key = commonKey(name, left, right);
  if (arePlacedDifferently(left, right)) {
    throw new TopologyError(
      `${name} joins ${left.anchor} and ${right.anchor}, which have different partitioners: for each that is not murmur2, ${REPARTITION_A_TABLE}`,
    );
  }
  const joiners = guardedJoiners(name, unguarded);
  const origins = [...left.origins, ...right.origins];
  graph.copartition(origins);
  const outlet = graph.add<K, Out | null>({ kind, inputs: [left.outlet.step, right.outlet.step] });
  let isOldNeeded = false;
  const attach = <Own, Other>(
    [own, other]: [TableFlow<K, Own>, TableFlow<K, Other>],
    standsAlone: boolean,
    join: (own: Own | null, other: Other | null) => Out | null,
  ): void => {
    own.needOld();
    own.outlet.attach((task) => {
      const [next, read] = [outlet.open(task), other.lookup(task)];
      return (rowKey, value, timestamp, old = null) => {
        const { value: row, timestamp: rowTimestamp } = read(rowKey);
        if (row === null && !(standsAlone && (value !== null || old !== null))) return;
        const resultTimestamp = row === null ? timestamp : Math.max(timestamp, rowTimestamp);
        next(rowKey, join(value, row), resultTimestamp, isOldNeeded ? join(old, row) : null);
      };
    });
  };
  attach([left, right], joiners.left !== undefined, (own, other) => joinRows(joiners, own, other));
  attach([right, left], joiners.right !== undefined, (own, other) => joinRows(joiners, other, own));
  return {
    graph,
    outlet,
    key,
    value: undefined,
    origins,
    time: leastTime(left.time, right.time),
    placement: left.placement,
    anchor: `${left.anchor}-${right.anchor}-join`,
    closeDelayMs:
      left.closeDelayMs === undefined ? right.closeDelayMs : Math.max(left.closeDelayMs, right.closeDelayMs ?? 0),
    needOld() {
      isOldNeeded = true;
    },
    needHistory(stream) {
      for (const side of [left, right]) side.needHistory?.(stream);
    },
    lookup(task, stream) {
      const [readLeft, readRight] = [left.lookup(task, stream), right.lookup(task, stream)];
      return (rowKey, atMs) => {
        const rows = [readLeft(rowKey, atMs), readRight(rowKey, atMs)] as const;
        if (rows.includes(EXPIRED)) return EXPIRED;
        const value = joinRows(joiners, rows[0].value, rows[1].value);
        if (value === null) return ABSENT;
        return { value, timestamp: Math.max(...rows.map((row) => (row.value === null ? -1 : row.timestamp))) };
      };
    },
  };
}
