import { DataError, RetriableError } from '@moldau/connect';
import { type Database, quoteTable, type TableName } from './database.ts';
import type { RowField, SinkRow } from './sink-row.ts';

/** What a table must have. The key comes first. */
type TableRequirements = Pick<SinkRow, 'table' | 'keyCount'> & {
  readonly fields: readonly Pick<RowField, 'name' | 'kind'>[];
};

export interface TableRights {
  readonly canCreate: boolean;
  readonly canEvolve: boolean;
}

/**
 * Creates tables and adds columns. Call it outside of transactions: MariaDB would commit them. It remembers the columns, so each
 * batch needs a new one: others change the tables too.
 */
export class SinkTables {
  readonly #database: Database;
  /** Folded names of the columns, by the quoted name of the table. */
  readonly #known = new Map<string, ReadonlySet<string>>();

  constructor(database: Database) {
    this.#database = database;
  }

  /** Prepares the table, and returns the row without its nulls that have no column. Throws `DataError`. */
  async fit(row: SinkRow, rights: TableRights): Promise<SinkRow> {
    const { fold } = this.#database.dialect;
    if (new Set(row.fields.map(({ name }) => fold(name))).size < row.fields.length) {
      throw new DataError('Two fields of the record name the same column.');
    }
    const columns = await this.ensure(row, rights);
    const fields = row.fields.filter(({ name }) => columns.has(fold(name)));
    if (fields.length === 0) throw new DataError('The record has no field to write.');
    return { ...row, fields };
  }

  /** Returns the columns of the table, once it has one for each field with a kind. */
  async ensure(needed: TableRequirements, rights: TableRights): Promise<ReadonlySet<string>> {
    const { dialect } = this.#database;
    const table = quoteTable(dialect, needed.table);
    const lacking = (columns: ReadonlySet<string>): TableRequirements['fields'][number] | undefined =>
      needed.fields.find(({ name, kind }) => kind !== undefined && !columns.has(dialect.fold(name)));
    const known = this.#known.get(table);
    if (known !== undefined && lacking(known) === undefined) return known;

    let columns = await this.#columns(needed.table);
    for (let field = lacking(columns); field !== undefined; field = lacking(columns)) {
      const sql = columns.size === 0 ? this.#create(needed, rights) : this.#add(needed, field, rights);
      let failure: unknown = new DataError(`The table ${table} did not get the column ${JSON.stringify(field.name)}.`);
      try {
        await this.#database.query({ sql });
      } catch (error) {
        if (error instanceof RetriableError) throw error;
        // Another task may have done the same meanwhile.
        failure = error;
      }
      columns = await this.#columns(needed.table);
      if (!columns.has(dialect.fold(field.name))) throw failure;
    }
    this.#known.set(table, columns);
    return columns;
  }

  async #columns(table: TableName): Promise<ReadonlySet<string>> {
    const { dialect } = this.#database;
    const { rows } = await this.#database.query(dialect.columnNames(table));
    return new Set(rows.map(([name]) => dialect.fold(String(name))));
  }

  #create({ table, fields, keyCount }: TableRequirements, { canCreate }: TableRights): string {
    const { dialect } = this.#database;
    const name = quoteTable(dialect, table);
    if (!canCreate) throw new Error(`The table ${name} does not exist. Create it, or set auto.create=true.`);
    const parts = fields.flatMap((field, at) => this.#definition(field, at < keyCount));
    const keys = fields.slice(0, keyCount).map((field) => dialect.quote(field.name));
    if (keyCount > 0) parts.push(`PRIMARY KEY (${keys.join(', ')})`);
    return `CREATE TABLE ${name} (${parts.join(', ')})`;
  }

  #add(
    { table, fields, keyCount }: TableRequirements,
    field: TableRequirements['fields'][number],
    { canEvolve }: TableRights,
  ): string {
    const name = quoteTable(this.#database.dialect, table);
    const lack = `The table ${name} has no column ${JSON.stringify(field.name)}`;
    if (fields.indexOf(field) < keyCount) throw new DataError(`${lack}, which belongs to the key.`);
    if (!canEvolve) throw new DataError(`${lack}. Add it, or set auto.evolve=true.`);
    return `ALTER TABLE ${name} ADD COLUMN ${this.#definition(field, false).join()}`;
  }

  #definition({ name, kind }: TableRequirements['fields'][number], isKey: boolean): string[] {
    const { quote, typeName } = this.#database.dialect;
    return kind === undefined ? [] : [`${quote(name)} ${typeName(kind, isKey)}${isKey ? ' NOT NULL' : ''}`];
  }
}
