import { joinCells, type NodeId, partialCell, SERIES_MEASURES } from '@moldau/base';
import { SHARE_STATE_TOPIC } from '@moldau/coordinators';
import { type ClusterImage, topicById, topicByName } from '@moldau/metadata';
import type { MissingBroker, SeriesSample } from '@moldau/proto';
import { hasTopic, isScope, type RowValues, rowKey, type SeriesStore, type StepEnd } from './series-store.ts';
import type { SourceRow } from './series-view.ts';

interface SummedRow extends RowValues {
  cells: number[];
  partitions: number;
  isIdle: boolean;
}

/**
 * Adds up the samples that all brokers took in one interval. A sum that lacks the part of a broker is marked as a lower
 * bound.
 */
export class StepSum {
  readonly #rows = new Map<string, SummedRow>();
  readonly #brokers: NodeId[] = [];
  readonly #missing: MissingBroker[] = [];
  readonly #dropped = new Set<string>();
  #queueShards = 0;

  add(nodeId: NodeId, { rows, dropped, queueShards }: SeriesSample): void {
    this.#queueShards += queueShards;
    this.#brokers.push(nodeId);
    for (const scope of dropped) this.#dropped.add(scope);
    for (const { scope, name, part, cells, partitions, isIdle } of rows) {
      // Ignore scopes and measures that this version does not know. A broker of another version may send them.
      if (!isScope(scope)) continue;
      const known = SERIES_MEASURES[scope].map((_, index) => cells[index] ?? Number.NaN);
      this.#join({ scope, name, part, cells: known, partitions, isIdle });
    }
  }

  /** Adds values that this broker knows completely, and that are not part of other brokers' samples. */
  addWhole({ scope, name, values, isPartial }: SourceRow): void {
    const cells = SERIES_MEASURES[scope].map((measure) => Math.max(0, values[measure] ?? Number.NaN));
    this.#join({
      scope,
      name,
      part: '',
      cells: isPartial ? cells.map(partialCell) : cells,
      partitions: 0,
      isIdle: false,
    });
  }

  /** Notes that the sample of a broker is missing or incomplete. */
  markMissing(nodeId: NodeId, reason: string): void {
    this.#missing.push({ nodeId, reason });
  }

  appendTo(store: SeriesStore, end: StepEnd, image: ClusterImage): void {
    const exists = ({ scope, part }: Pick<RowValues, 'scope' | 'part'>): boolean =>
      !hasTopic(scope) || topicById(image, part) !== undefined;
    const missing = this.#missing.sort((left, right) => left.nodeId - right.nodeId);
    const silent = new Set(missing.map(({ nodeId }) => nodeId));
    // Check whether all partitions of the share state topic were counted. If so, a partition of a queue without counts
    // has just not been consumed yet. If not, the queue's sums are lower bounds.
    const lacksStates = this.#queueShards !== topicByName(image, SHARE_STATE_TOPIC)?.partitions.length;
    for (const [key, row] of this.#rows) {
      const partitions = row.scope === 'queue' ? (topicById(image, row.part)?.partitions.length ?? 0) : 0;
      // Drop the values of deleted topics. Also drop those of a queue if two brokers counted the same partition, which
      // happens while a coordinator moves.
      if (!exists(row) || row.partitions > partitions) this.#rows.delete(key);
      else if ((lacksStates && row.partitions < partitions) || this.#lacksPart(row, silent, image))
        row.cells = row.cells.map(partialCell);
    }
    store.append(end, { brokers: this.#brokers, missing, dropped: [...this.#dropped] }, this.#rows, exists);
  }

  #join(row: SummedRow): void {
    const key = rowKey(row);
    const sum = this.#rows.get(key);
    // If two brokers send values for the same group and topic, keep the later ones instead of adding them: a group has
    // only one coordinator.
    if (sum === undefined || row.scope === 'group') {
      this.#rows.set(key, row);
      return;
    }
    sum.cells = SERIES_MEASURES[row.scope].map((measure, at) =>
      joinCells(measure, sum.cells[at] ?? 0, row.cells[at] ?? 0),
    );
    sum.partitions += row.partitions;
    sum.isIdle &&= row.isIdle;
  }

  #lacksPart({ scope, name, part }: RowValues, silent: ReadonlySet<NodeId>, image: ClusterImage): boolean {
    if (scope === 'cluster') return silent.size > 0;
    if (scope === 'broker') return silent.has(Number(name));
    if (scope === 'group' || !hasTopic(scope)) return false;
    if (this.#dropped.has(scope)) return true;
    if (silent.size === 0) return false;
    // A topic's sum is incomplete if any of its replicas is on a broker whose sample is missing. That replica may have
    // been the leader, or have served consumers.
    return (topicById(image, part)?.partitions ?? []).some(({ replicas }) =>
      replicas.some(({ brokerId }) => silent.has(brokerId)),
    );
  }
}
