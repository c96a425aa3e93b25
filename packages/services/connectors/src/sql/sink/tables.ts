import { DataError, RetriableError } from '@moldau/connect';
import { columnsOf, type TableColumn, unquotedTable } from '../catalog.ts';
import type { Kind } from '../column-type.ts';
import { type Cell, type Database, inTransaction, quoteTable, type TableName } from '../database.ts';
import type { TimeZone } from '../time-zone.ts';
import { type CellTarget, cellOfData, isRounded, kindOfData } from './cell.ts';
import type { SinkRow } from './row.ts';
import type { Change, InsertMode, Layout } from './statements.ts';

/** What a table must have. The key comes first. Null without a schema has no kind. */
type TableRequirements = Pick<SinkRow, 'table' | 'keyCount'> & {
  readonly fields: readonly { readonly name: string; readonly kind: Kind | undefined }[];
};

/** Forms of rows that are remembered. Each row is compared with them. */
const FITTINGS_MAX = 8;

/** Where a field is written. */
interface Target extends CellTarget {
  readonly name: string;
  readonly column: TableColumn;
  readonly table: TableName;
}

/** How the rows with the table and the fields of one row are written. */
interface Fitting {
  readonly model: SinkRow;
  /** By field; undefined for a null that has no column. */
  readonly targets: readonly (Target | undefined)[];
  readonly layout: Layout;
}

/** By their folded names. */
type Columns = ReadonlyMap<string, TableColumn>;

export interface FitRules extends TableRights {
  readonly mode: InsertMode;
  readonly zone: TimeZone;
  readonly isUnquoted: boolean;
}

interface TableRights {
  readonly canCreate: boolean;
  readonly canEvolve: boolean;
}

/** The database has refused to create or alter a table. */
export class SchemaChangeError extends Error {
  readonly sql: string;

  constructor(sql: string, cause: unknown) {
    super(cause instanceof Error ? cause.message : String(cause), { cause });
    this.sql = sql;
  }
}

/**
 * Creates tables and adds columns. Call it outside of transactions: MariaDB would commit them. It remembers the columns, so each
 * batch needs a new one: others change the tables too.
 */
export class SinkTables {
  readonly #database: Database;
  /** Both by the quoted name of the table. */
  readonly #known = new Map<string, Columns>();
  readonly #unquotedTables = new Map<string, TableName>();
  #fittings: readonly Fitting[] = [];

  constructor(database: Database) {
    this.#database = database;
  }

  /** Returns the change of a row that needs no look at the database, since one like it came before. Throws `DataError`. */
  fitKnown(row: SinkRow): Change | undefined {
    const fitting = this.#fittings.find((each) => suits(each, row));
    return fitting && { layout: fitting.layout, cells: cellsOf(row, fitting.targets) };
  }

  /** Prepares the table, and returns the change without the nulls that have no column. Throws `DataError`. */
  async fit(given: SinkRow, rules: FitRules): Promise<Change> {
    const { fold } = this.#database.dialect;
    const row = rules.isUnquoted ? await this.#unquoted(given) : given;
    const { table, keyCount } = row;
    const names = new Set(row.fields.map(({ name }) => fold(name)));
    if (names.size < row.fields.length) throw new DataError('Two fields of the record name the same column.');
    const needed = row.fields.map((field) => ({ name: field.name, kind: kindOfData(field) }));
    const columns = await this.ensure({ table, keyCount, fields: needed }, rules);
    const targets = row.fields.map(({ name }): Target | undefined => {
      const column = columns.get(fold(name));
      return column && { holds: column.holds, isArray: column.isArray, zone: rules.zone, name, column, table };
    });
    const cells = cellsOf(row, targets);
    const written = targets.filter((target) => target !== undefined);
    if (written.length === 0) throw new DataError('The record has no field to write.');
    const unsent = row.unsent.find((name) => columns.has(fold(name)) && !names.has(fold(name)));
    if (unsent !== undefined && rules.mode === 'insert' && !row.isDelete) {
      throw new DataError(
        `The source's database did not send the unchanged value of ${JSON.stringify(unsent)}. Set insert.mode=upsert, or give its table REPLICA IDENTITY FULL.`,
      );
    }
    const action = row.isDelete ? 'delete' : rules.mode;
    if (action === 'upsert' && written.slice(0, keyCount).every(({ column }) => column.lacksUniqueIndex)) {
      throw new Error(
        `The table ${JSON.stringify(table.name)} has no unique index on the key, so each upsert would add a row. Create one.`,
      );
    }
    const isPatch =
      action === 'upsert' &&
      written.length < columns.size &&
      [...columns].some(([name, { isRequired }]) => isRequired && !names.has(name));
    const fields = written.map(({ name, column }) => ({ name, listType: column.listType }));
    const layout: Layout = { table, keyCount, fields, action: isPatch ? 'patch' : action };
    this.#fittings = [{ model: given, targets, layout }, ...this.#fittings.slice(0, FITTINGS_MAX - 1)];
    return { layout, cells };
  }

  /** Returns the columns of the table, once it has one for each field with a kind. */
  async ensure(needed: TableRequirements, rights: TableRights): Promise<Columns> {
    const { dialect } = this.#database;
    const table = quoteTable(dialect, needed.table);
    const lacking = (columns: Columns): TableRequirements['fields'][number] | undefined =>
      needed.fields.find(({ name, kind }) => kind !== undefined && !columns.has(dialect.fold(name)));
    const known = this.#known.get(table);
    if (known !== undefined && lacking(known) === undefined) return known;

    let columns = await this.#columns(needed.table);
    for (let field = lacking(columns); field !== undefined; field = lacking(columns)) {
      const sql = columns.size === 0 ? this.#create(needed, rights) : this.#add(needed, field, rights);
      let failure: unknown = new DataError(`The table ${table} did not get the column ${JSON.stringify(field.name)}.`);
      try {
        await inTransaction(this.#database, 'write', () => this.#database.query({ sql }));
      } catch (error) {
        if (error instanceof RetriableError) throw error;
        // Another task may have done the same meanwhile.
        failure = error instanceof DataError ? error : new SchemaChangeError(sql, error);
      }
      columns = await this.#columns(needed.table);
      if (!columns.has(dialect.fold(field.name))) throw failure;
    }
    return columns;
  }

  async #columns(table: TableName): Promise<Columns> {
    const database = this.#database;
    const list = await inTransaction(database, 'read', () => columnsOf(database, table));
    const columns = new Map(list.map((column) => [database.dialect.fold(column.name), column]));
    this.#known.set(quoteTable(database.dialect, table), columns);
    this.#fittings = [];
    return columns;
  }

  /** Returns the row with the names that it means without quotes. */
  async #unquoted(row: SinkRow): Promise<SinkRow> {
    const database = this.#database;
    const { dialect } = database;
    const written = quoteTable(dialect, row.table);
    const table =
      this.#unquotedTables.get(written) ??
      (await inTransaction(database, 'read', () => unquotedTable(database, row.table)));
    this.#unquotedTables.set(written, table);
    const columns = this.#known.get(quoteTable(dialect, table)) ?? (await this.#columns(table));
    const fields = row.fields.map((field) =>
      columns.has(field.name) ? field : { ...field, name: dialect.unquoted(field.name) },
    );
    return { ...row, table, fields };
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

function suits({ model, targets }: Fitting, row: SinkRow): boolean {
  return (
    row.table.name === model.table.name &&
    row.isDelete === model.isDelete &&
    row.keyCount === model.keyCount &&
    row.unsent.length === 0 &&
    row.fields.length === targets.length &&
    row.fields.every(
      (field, at) => field.name === model.fields[at]?.name && (targets[at] !== undefined || !kindOfData(field)),
    )
  );
}

/** Throws `DataError`. */
function cellsOf({ fields }: SinkRow, targets: Fitting['targets']): Cell[] {
  const cells: Cell[] = [];
  for (const [at, field] of fields.entries()) {
    const target = targets[at];
    if (target === undefined) continue;
    const cell = cellOfData(field, target);
    if (isRounded(cell, target.column)) {
      throw new DataError(
        `The column ${JSON.stringify(target.column.name)} of ${JSON.stringify(target.table.name)} would round the number. Give it a type with more digits.`,
      );
    }
    cells.push(cell);
  }
  return cells;
}
