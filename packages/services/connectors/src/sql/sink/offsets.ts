import { type PartitionName, partitionKey } from '@moldau/client';
import { type Origin, RetriableError, type SinkRecord, type StoredOffset } from '@moldau/connect';
import type { Kind } from '../column-type.ts';
import { type Cell, type Database, quoteTable, type TableName, withParameters } from '../database.ts';
import { writeChanges } from './statements.ts';
import { SchemaChangeError, SinkTables } from './tables.ts';

/** The default of `offsets.table`. Sources that take all tables of a database leave it out. */
export const OFFSETS_TABLE = 'moldau_connect_offsets';
const KEY_COUNT = 3;
/**
 * Has `OFFSET EPOCH TOPIC_ID`. Versions before 0.2, and operators, change only `next_offset`, so the epoch counts only
 * while both offsets are the same.
 */
const EPOCH_COLUMN = 'leader_epoch';
/** Versions before 0.4 write neither `none` for an unknown epoch, nor a zero before a known one. They can read both. */
const SINCE_0_4 = /^(none|\d+ 0\d)/;

type RowField = { readonly name: string; readonly kind: Kind; readonly cell: Cell };

/** The offsets of a sink in a table of its database. They change in the transaction that writes their records. */
export class SinkOffsets {
  readonly #database: Database;
  readonly #table: TableName;
  readonly #connector: string;
  /** The offsets as this task has last read or written them. */
  readonly #known = new Map<string, StoredOffset>();

  constructor(database: Database, table: TableName, connector: string) {
    this.#database = database;
    this.#table = table;
    this.#connector = connector;
  }

  /** Creates the table, or its column for epochs, if it is missing. Call it outside of a transaction. */
  async create(): Promise<void> {
    const needed = {
      table: this.#table,
      keyCount: KEY_COUNT,
      fields: this.#fields({ topic: '', partition: 0, offset: 0n }),
    };
    try {
      await new SinkTables(this.#database).ensure(needed, { canCreate: true, canEvolve: true });
    } catch (cause) {
      if (!(cause instanceof SchemaChangeError)) throw cause;
      throw new Error(
        `The sink stores its offsets in the database, and cannot prepare their table. Run this, grant its user SELECT, INSERT and UPDATE on the table, and restart the task: ${cause.sql}`,
        { cause },
      );
    }
  }

  /** Returns the offset of the next record of each of these partitions that has one stored. */
  async read(partitions: readonly PartitionName[]): Promise<StoredOffset[]> {
    const found = await this.#storedOf(partitions);
    this.remember(found);
    return found;
  }

  /** Notes offsets that are committed. */
  remember(offsets: readonly StoredOffset[]): void {
    for (const each of offsets) this.#known.set(partitionKey(each), each);
  }

  async #storedOf(partitions: readonly PartitionName[]): Promise<StoredOffset[]> {
    const wanted = new Set(partitions.map(partitionKey));
    return (await this.#stored()).filter((stored) => wanted.has(partitionKey(stored)));
  }

  async #stored(): Promise<StoredOffset[]> {
    const { dialect } = this.#database;
    const columns = `topic, partition_id, next_offset, ${EPOCH_COLUMN}`;
    const select = `SELECT ${columns} FROM ${quoteTable(dialect, this.#table)}`;
    const { rows } = await this.#database.query(
      withParameters(
        dialect,
        (bind) => `${select} WHERE connector = ${bind(this.#connector)} AND next_offset IS NOT NULL`,
      ),
    );
    return rows.map(([topic, id, offset, text]) => {
      const [, at, leaderEpoch, topicId = ''] = /^(\d+) (\d{1,9}) (\S*)$/.exec(String(text)) ?? [];
      const epoch = at === String(offset) ? { topicId, leaderEpoch: Number(leaderEpoch) } : undefined;
      const stored = { topic: String(topic), partition: Number(id), offset: BigInt(String(offset)), epoch };
      return SINCE_0_4.test(String(text)) ? stored : { ...stored, outlastsGroup: true };
    });
  }

  /** Sets an offset back to where its partition has lost records, in a transaction. */
  async rewind(from: Origin): Promise<void> {
    const [stored] = await this.#lockUnchanged([from]);
    if (stored !== undefined && stored.offset >= from.offset) await this.#upsert([this.#fields(from)]);
  }

  /** Removes offsets, in a transaction. */
  async forget(partitions: readonly PartitionName[]): Promise<void> {
    const rows = (await this.#lockUnchanged(partitions)).map((stored) => this.#fields(stored));
    await this.#upsert(
      rows.map((fields) => fields.map((each, at) => (at < KEY_COUNT ? each : { ...each, cell: null }))),
    );
  }

  /**
   * Locks the rows, and returns those that are as this task knows them. Another task may have set the others back already,
   * and written new records.
   */
  async #lockUnchanged(partitions: readonly PartitionName[]): Promise<StoredOffset[]> {
    await this.#lock(partitions);
    return (await this.#storedOf(partitions)).filter((stored) => {
      const known = this.#known.get(partitionKey(stored));
      return stored.offset === known?.offset && stored.epoch?.leaderEpoch === known.epoch?.leaderEpoch;
    });
  }

  /** An upsert of only the key locks the row, and leaves its offset as it is. */
  async #lock(partitions: readonly PartitionName[]): Promise<void> {
    await this.#upsert(partitions.map((each) => this.#fields({ ...each, offset: 0n }).slice(0, KEY_COUNT)));
  }

  /**
   * Stores the offsets after these records, as the first step of a transaction. A task that has lost its partitions may
   * still be writing. Both tasks therefore lock the rows, and the one that finds its records written gives up.
   *
   * @returns the stored offsets
   */
  async advance(records: readonly SinkRecord[]): Promise<StoredOffset[]> {
    const isBorder = ({ origin }: SinkRecord, at: number): boolean =>
      !(isSamePartition(origin, records[at - 1]?.origin) && isSamePartition(origin, records[at + 1]?.origin));
    const origins = records.filter(isBorder).map(({ origin, epoch }) => ({ ...origin, epoch }));
    const firsts = new Map(origins.toReversed().map((origin) => [partitionKey(origin), origin]));
    const lasts = [...new Map(origins.map((origin) => [partitionKey(origin), origin])).values()];
    await this.#lock(lasts);
    for (const stored of await this.#storedOf(lasts)) {
      if (stored.offset <= (firsts.get(partitionKey(stored))?.offset ?? 0n)) continue;
      throw new RetriableError(
        `The database has the records of ${stored.topic}, partition ${stored.partition}, up to offset ${stored.offset}. ` +
          `The task continues there. Connectors that share ${this.#table.name} need different names.`,
      );
    }
    const ends = lasts.map((last) => ({ ...last, offset: last.offset + 1n }));
    await this.#upsert(ends.map((end) => this.#fields(end)));
    return ends;
  }

  /**
   * Forgets the offsets from before a restore of the cluster, in a transaction. A row with the restore in place of a topic
   * makes that happen once. Returns whether it has forgotten any.
   */
  async forgetBefore(restoreId: string): Promise<boolean> {
    const { dialect } = this.#database;
    const mark = { topic: `restore ${restoreId}`, partition: 0, offset: 0n };
    await this.#lock([mark]);
    const stored = await this.#stored();
    if (stored.some(({ topic }) => topic === mark.topic)) return false;
    const update = `UPDATE ${quoteTable(dialect, this.#table)} SET next_offset = NULL`;
    await this.#database.query(
      withParameters(dialect, (bind) => `${update} WHERE connector = ${bind(this.#connector)}`),
    );
    await this.#upsert([this.#fields(mark)]);
    return stored.length > 0;
  }

  async #upsert(rows: readonly RowField[][]): Promise<void> {
    await writeChanges(
      this.#database,
      rows.map((fields) => ({
        layout: { table: this.#table, action: 'upsert', keyCount: KEY_COUNT, fields },
        cells: fields.map(({ cell }) => cell),
      })),
    );
  }

  #fields({ topic, partition, offset, epoch }: StoredOffset): RowField[] {
    const text = epoch === undefined ? 'none' : `${offset} 0${epoch.leaderEpoch} ${epoch.topicId}`;
    return [
      { name: 'connector', kind: 'string', cell: this.#connector },
      { name: 'topic', kind: 'string', cell: topic },
      { name: 'partition_id', kind: 'int32', cell: partition },
      { name: 'next_offset', kind: 'int64', cell: offset },
      { name: EPOCH_COLUMN, kind: 'string', cell: text },
    ];
  }
}

function isSamePartition(one: PartitionName, other: PartitionName | undefined): boolean {
  return one.partition === other?.partition && one.topic === other.topic;
}
