import type { RowRecord } from './row-records.ts';

/**
 * The last record of each key, while a table reads its topic from the start. Only those are decoded, so an old record that
 * no longer fits the schema does no harm.
 *
 * A key has records in several partitions if some were added, or if its writers hash differently. Partitions are read in any
 * order, so the later timestamp decides between them, and tombstones are kept for that.
 */
export class TableLoad {
  readonly #records = new Map<string, RowRecord>();
  readonly #keysMayMove: boolean;
  #bytes = 0;

  constructor(keysMayMove: boolean) {
    this.#keysMayMove = keysMayMove;
  }

  get bytes(): number {
    return this.#bytes;
  }

  add(record: RowRecord): void {
    const { id, message } = record;
    const known = this.#records.get(id);
    const isElsewhere = known !== undefined && known.message.partition !== message.partition;
    if (isElsewhere && known.message.timestamp > message.timestamp) return;
    this.#bytes -= known?.bytes ?? 0;
    this.#records.delete(id);
    if (message.value === null && !this.#keysMayMove) return;
    this.#bytes += record.bytes;
    this.#records.set(id, record);
  }

  records(): Iterable<RowRecord> {
    return this.#records.values();
  }
}
