import { type PartitionName, partitionKey } from '@moldau/client';
import { type Origin, RetriableError } from '@moldau/connect';
import type { Kind } from '../column-type.ts';
import { type Cell, type Database, quoteTable, type TableName, withParameters } from '../database.ts';
import { writeChanges } from './statements.ts';
import { SinkTables } from './tables.ts';

const KEY_COUNT = 3;

type RowField = { readonly name: string; readonly kind: Kind; readonly cell: Cell };

/** The offsets of a sink in a table of its database. They change in the transaction that writes their records. */
export class SinkOffsets {
  readonly #database: Database;
  readonly #table: TableName;
  readonly #connector: string;

  constructor(database: Database, table: TableName, connector: string) {
    this.#database = database;
    this.#table = table;
    this.#connector = connector;
  }

  /** Creates the table if it is missing. */
  async create(): Promise<void> {
    const fields = this.#fields({ topic: '', partition: 0, offset: 0n });
    await new SinkTables(this.#database).ensure(
      { table: this.#table, keyCount: KEY_COUNT, fields },
      { canCreate: true, canEvolve: false },
    );
  }

  /** Returns the offset of the next record of each of these partitions that has one stored. */
  async read(partitions: readonly PartitionName[]): Promise<Origin[]> {
    const wanted = new Set(partitions.map(partitionKey));
    return (await this.#stored()).filter((stored) => wanted.has(partitionKey(stored)));
  }

  async #stored(): Promise<Origin[]> {
    const { dialect } = this.#database;
    const select = `SELECT topic, partition_id, next_offset FROM ${quoteTable(dialect, this.#table)}`;
    const { rows } = await this.#database.query(
      withParameters(
        dialect,
        (bind) => `${select} WHERE connector = ${bind(this.#connector)} AND next_offset IS NOT NULL`,
      ),
    );
    return rows.map(([topic, id, offset]) => ({
      topic: String(topic),
      partition: Number(id),
      offset: BigInt(String(offset)),
    }));
  }

  /**
   * Stores the offsets after these records, as the first step of a transaction. A task that has lost its partitions may
   * still be writing. Both tasks therefore lock the rows, and the one that finds its records written gives up.
   */
  async advance(origins: readonly Origin[]): Promise<void> {
    const firsts = new Map(origins.toReversed().map((origin) => [partitionKey(origin), origin]));
    const lasts = [...new Map(origins.map((origin) => [partitionKey(origin), origin])).values()];
    // An upsert of only the key locks the row, and leaves its offset as it is.
    await this.#upsert(lasts.map((last) => this.#fields(last).slice(0, KEY_COUNT)));
    for (const stored of await this.read(lasts)) {
      if (stored.offset <= (firsts.get(partitionKey(stored))?.offset ?? 0n)) continue;
      throw new RetriableError(
        `The database has the records of ${stored.topic}, partition ${stored.partition}, up to offset ${stored.offset}. ` +
          `The task continues there. If the topic was created again, delete its rows in ${this.#table.name}.`,
      );
    }
    await this.#upsert(lasts.map((last) => this.#fields({ ...last, offset: last.offset + 1n })));
  }

  /**
   * Forgets the offsets from before a restore of the cluster, in a transaction. A row with the restore in place of a topic
   * makes that happen once. Returns whether it has forgotten any.
   */
  async forgetBefore(restoreId: string): Promise<boolean> {
    const { dialect } = this.#database;
    const mark = { topic: `restore ${restoreId}`, partition: 0, offset: 0n };
    await this.#upsert([this.#fields(mark).slice(0, KEY_COUNT)]);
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
      rows.map((fields) => ({ table: this.#table, action: 'upsert', keyCount: KEY_COUNT, fields })),
    );
  }

  #fields({ topic, partition, offset }: Origin): RowField[] {
    return [
      { name: 'connector', kind: 'string', cell: this.#connector },
      { name: 'topic', kind: 'string', cell: topic },
      { name: 'partition_id', kind: 'int32', cell: partition },
      { name: 'next_offset', kind: 'int64', cell: offset },
    ];
  }
}
