/** Finds the tables of the source, and the columns by which it reads each. */

import { crc32 } from 'node:zlib';
import { compilePattern, type JsonObject } from '@moldau/connect';
import { columnsOf, unquotedTable } from '../catalog.ts';
import { type Database, parseTableName, quoteTable, type TableName } from '../database.ts';
import { OFFSETS_TABLE } from '../sink/offsets.ts';
import { topicClash, topicName } from '../topic-name.ts';
import { mappingOf, queryOf, type SourceConfig } from './config.ts';
import { RowOrder } from './order.ts';

/** A table or the query. */
export interface Input {
  /** Names it in a sentence. */
  readonly label: string;
  readonly table: TableName | undefined;
  /** Its name with and without schema and database. */
  readonly names: readonly string[];
  /** Whether `table.whitelist` names it, though it is outside the schemas or databases to search. */
  readonly isOutside?: boolean | undefined;
  readonly partition: JsonObject;
  readonly topic: string;
  /** Its task is this number modulo the number of tasks. Other tables that come and go do not change it. */
  readonly number: number;
}

type Listed = {
  readonly table: TableName;
  readonly names: readonly string[];
  readonly type?: string;
  readonly isOutside?: boolean;
};

/** Returns the inputs of all tasks. */
export async function inputsOf(database: Database, config: SourceConfig): Promise<Input[]> {
  const prefix = config['topic.prefix'];
  if (queryOf(config) !== '') {
    return [
      {
        label: 'query',
        table: undefined,
        names: [''],
        partition: { query: 'query' },
        topic: topicName(prefix),
        number: 0,
      },
    ];
  }
  const patterns = { schema: config['schema.pattern'], catalog: config['catalog.pattern'] };
  const { rows } = await database.query(database.dialect.tables(patterns));
  const listed = rows.map(([catalog, schema, name, type]): Listed => {
    const names = [`${name}`, `${schema}.${name}`, ...(catalog === null ? [] : [`${catalog}.${schema}.${name}`])];
    return { table: { schema: String(schema), name: String(name) }, names, type: String(type) };
  });
  const inputOf = (
    { table, names, isOutside }: Listed,
    own: { name: string; topic: string; number: number },
  ): Input => ({
    ...{ table, names, isOutside, number: own.number, label: `table ${JSON.stringify(own.name)}` },
    ...{ partition: { table: own.name }, topic: topicName(prefix + own.topic) },
  });

  const inputs: Input[] = [];
  for (const [number, name] of config['table.whitelist'].entries()) {
    inputs.push(inputOf(await namedTable(database, config, name, listed), { name, topic: name, number }));
  }
  const types = config['table.types'].map((type) => type.toUpperCase());
  for (const each of inputs.length === 0 ? listed : []) {
    const name = `${each.table.schema}.${each.table.name}`;
    if (types.includes(String(each.type)) && each.table.name !== OFFSETS_TABLE)
      inputs.push(inputOf(each, { name, topic: each.table.name, number: crc32(name) }));
  }

  const isIncluded = config['table.include.list'].length === 0 ? () => true : matcherOf(config['table.include.list']);
  const isExcluded = matcherOf(config['table.exclude.list']);
  const wanted = inputs.filter(
    ({ names }) =>
      isIncluded(names) && !isExcluded(names) && !names.some((name) => config['table.blacklist'].includes(name)),
  );
  const clash = topicClash(wanted);
  if (clash !== undefined) throw new Error(clash);
  return wanted;
}

/** A name means the table within the patterns. Without patterns, the table that it means in SQL goes first. */
async function namedTable(
  database: Database,
  config: SourceConfig,
  name: string,
  listed: readonly Listed[],
): Promise<Listed> {
  const written = parseTableName(name);
  const table = config['quote.sql.identifiers'] === 'never' ? await unquotedTable(database, written) : written;
  const found = listed.filter(({ names }) => names.includes(name));
  const [first, second] = found;
  const hasPattern = config['schema.pattern'] + config['catalog.pattern'] !== '';
  if (first !== undefined && second === undefined && hasPattern) return first;
  if (first === undefined || (await columnsOf(database, table)).length > 0) {
    return {
      table,
      names: second === undefined ? (first?.names ?? [name]) : [name],
      isOutside: hasPattern && first === undefined,
    };
  }
  if (second === undefined) return first;
  throw new Error(`Several schemas have a table ${JSON.stringify(name)}. Write SCHEMA.TABLE in table.whitelist.`);
}

/** Returns the order in which the mode reads an input. */
export async function orderOf(
  database: Database,
  config: SourceConfig,
  { table, names, label }: Input,
): Promise<RowOrder> {
  const { dialect } = database;
  // Within a SELECT the query cannot be SQLite's ATTACH or VACUUM INTO, which reach other files. The line break ends a comment.
  const from = `${table === undefined ? `(${queryOf(config).replace(/;$/, '')}\n)` : quoteTable(dialect, table)} AS polled`;
  if (config.mode === 'bulk') return new RowOrder(dialect, from, { times: [], id: undefined });
  const { columns } = await database.query({ sql: `SELECT * FROM ${from} LIMIT 0` });
  const spelled = (name: string): string =>
    config['quote.sql.identifiers'] === 'always' || columns.some((each) => each.name === name)
      ? name
      : dialect.unquoted(name);
  const mapped = (
    setting: 'timestamp.columns.mapping' | 'incrementing.column.mapping',
  ): readonly string[] | undefined => {
    const [first, second] = config[setting].map(mappingOf).filter(({ pattern }) => matcherOf([pattern])(names));
    if (second !== undefined) throw new Error(`The ${label} matches several entries of ${setting}.`);
    return first?.columns;
  };

  let times: readonly string[] = [];
  if (config.mode.includes('timestamp')) {
    times = mapped('timestamp.columns.mapping') ?? config['timestamp.column.name'];
    if (times.length === 0) throw new Error(`The ${label} matches no entry of timestamp.columns.mapping.`);
  }
  let id: string | undefined;
  if (config.mode.includes('incrementing')) {
    id = mapped('incrementing.column.mapping')?.[0] ?? config['incrementing.column.name'];
    id ||= table && (await columnsOf(database, table)).find(({ isCounter }) => isCounter)?.name;
    if (id === undefined)
      throw new Error(`The ${label} has no column that numbers its rows. Set incrementing.column.name.`);
  }
  return new RowOrder(dialect, from, { times: times.map(spelled), id: id && spelled(id) });
}

function matcherOf(patterns: readonly string[]): (names: readonly string[]) => boolean {
  const compiled = patterns.map(compilePattern);
  return (names) => compiled.some((pattern) => names.some((name) => pattern.matches(name)));
}
