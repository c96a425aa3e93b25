import { getOrCreate, type ProducerId } from '@moldau/base';
import type { GhostRecord } from './replica-log.ts';

interface Outcomes<Known> {
  /** What a consumer with `read_committed` gets once the open transactions are aborted. */
  readonly visible: readonly Known[];
  /** Producers whose transactions have no marker. */
  readonly open: readonly ProducerId[];
  /** The records of these transactions. */
  readonly undecided: readonly Known[];
}

/** @param records of one partition, in order */
export function outcomesOf<Known extends GhostRecord>(records: Iterable<Known>): Outcomes<Known> {
  const visible = new Set<Known>();
  const open = new Map<ProducerId, Known[]>();
  const hide = (producerId: ProducerId): void => {
    for (const record of open.get(producerId) ?? []) visible.delete(record);
  };
  for (const record of records) {
    const { transaction } = record;
    if (transaction?.outcome === undefined) {
      visible.add(record);
      if (transaction !== undefined) getOrCreate(open, transaction.producerId, () => []).push(record);
      continue;
    }
    if (transaction.outcome === 'abort') hide(transaction.producerId);
    open.delete(transaction.producerId);
  }
  for (const producerId of open.keys()) hide(producerId);
  return { visible: [...visible], open: [...open.keys()], undecided: [...open.values()].flat() };
}
