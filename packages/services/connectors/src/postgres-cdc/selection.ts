/** Settings that select tables and columns by regular expressions. */

import {
  type ConfigField,
  type ConfigOf,
  type ConfigProblems,
  compilePattern,
  DataError,
  type FamilyMember,
  field,
  problemOf,
} from '@moldau/connect';
import { OFFSETS_TABLE } from '../sql/sink/offsets.ts';
import { parseMask } from './masks.ts';
import { dottedName, type Named, type Pattern, type Selection } from './rules.ts';

/** If several match a column, the one that hides most wins. */
const MASKS = [
  ['stars', 'column.mask.with.*.chars'],
  ['hash', 'column.mask.hash.*.with.salt.*'],
  ['truncate', 'column.truncate.to.*.chars'],
] as const;

type ListName = `${'schema' | 'table' | 'column'}.${'include' | 'exclude'}.list` | 'snapshot.include.collection.list';
type SelectionFields = Record<ListName, ConfigField<readonly string[]>> &
  Record<(typeof MASKS)[number][1], ConfigField<readonly FamilyMember<readonly string[]>[]>> &
  Record<'message.key.columns', ConfigField<string>>;

export const SELECTION_FIELDS: SelectionFields = {
  'schema.include.list': patternsField('Schemas to capture. Default: all.', 'schema.whitelist'),
  'schema.exclude.list': patternsField('Schemas to leave out.', 'schema.blacklist'),
  'table.include.list': patternsField('Tables to capture, as `SCHEMA.TABLE`. Default: all.', 'table.whitelist'),
  'table.exclude.list': patternsField('Tables to leave out, as `SCHEMA.TABLE`.', 'table.blacklist'),
  'column.include.list': patternsField(
    'Columns that values have, as `SCHEMA.TABLE.COLUMN`. Default: all.',
    'column.whitelist',
  ),
  'column.exclude.list': patternsField('Columns to leave out of values, as `SCHEMA.TABLE.COLUMN`.', 'column.blacklist'),
  'column.mask.with.*.chars': field.family(patternsField('Columns whose values become so many asterisks.')),
  'column.mask.hash.*.with.salt.*': field.family(
    patternsField(
      'Columns whose values become hashes. The name has the algorithm, such as `SHA-256` or `v2.SHA-256`, and the salt.',
    ),
  ),
  'column.truncate.to.*.chars': field.family(
    patternsField('Columns whose values are cut to so many characters or bytes.'),
  ),
  'message.key.columns': field.string({
    doc: 'Other keys than the primary keys, as `SCHEMA.TABLE:COLUMN,COLUMN;…` with regular expressions.',
    default: '',
    check: (text) => problemOf(() => keyPatternsOf(text)),
    lenient: true,
  }),
  'snapshot.include.collection.list': {
    ...patternsField('Captured tables whose rows are read. Default: all.'),
    lenient: true,
  },
};

/** Returns what is wrong with the names of masks. */
export function checkMasks(config: ConfigOf<SelectionFields>): ConfigProblems {
  const problems = MASKS.flatMap(([kind, family]) =>
    config[family].map(({ name, parameters }) => [name, problemOf(() => parseMask(kind, parameters))]),
  );
  return Object.fromEntries(problems.filter(([, problem]) => problem));
}

/** Compiles the settings. */
export function selectionOf(config: ConfigOf<SelectionFields>, hasSnapshot: boolean): Selection {
  const compiled = (name: ListName): Pattern[] => patternsOf(name, config[name]);
  const listsOf = (level: 'schema' | 'table' | 'column') => ({
    included: compiled(`${level}.include.list`),
    excluded: compiled(`${level}.exclude.list`),
  });
  const [schemas, tables, columns] = [listsOf('schema'), listsOf('table'), listsOf('column')];
  const inSnapshot = compiled('snapshot.include.collection.list');
  const keys = keyPatternsOf(config['message.key.columns']);
  const masks = MASKS.flatMap(([kind, family]) =>
    config[family].flatMap(({ parameters, value }) =>
      patternsOf(family, value).map((pattern) => ({ ...pattern, mask: parseMask(kind, parameters) })),
    ),
  );
  const hidden = [...columns.excluded, ...masks];
  const listed = new Set(tables.included.map(({ text }) => text.replaceAll('\\', '').toLowerCase()));

  const has = (list: readonly Pattern[], name: string): boolean => list.some(({ matches }) => matches(name));
  const allows = (list: readonly Pattern[], name: string): boolean => list.length === 0 || has(list, name);
  const isExcluded = (table: Named): boolean =>
    has(schemas.excluded, table.schema) ||
    has(tables.excluded, dottedName(table)) ||
    (table.name === OFFSETS_TABLE && tables.included.length === 0);
  const isCaptured = (table: Named): boolean =>
    allows(schemas.included, table.schema) && allows(tables.included, dottedName(table)) && !isExcluded(table);
  return {
    hasIncludeList: schemas.included.length + tables.included.length > 0,
    expected: { tables: [...tables.included, ...inSnapshot], columns: [...columns.included, ...hidden, ...keys] },
    isCaptured,
    isExcluded,
    isListed: (table) => listed.has(dottedName(table).toLowerCase()),
    isInSnapshot: (table) => hasSnapshot && isCaptured(table) && allows(inSnapshot, dottedName(table)),
    customKeyOf: (table, names) => [
      ...new Set(keys.flatMap(({ matches }) => names.filter((name) => matches(dottedName(table, name))))),
    ],
    isColumnWanted: (name) => allows(columns.included, name) && !has(columns.excluded, name),
    isColumnHidden: (name) => has(hidden, name),
    maskOf: (name) => masks.find(({ matches }) => matches(name))?.mask,
  };
}

/** Returns a setting that is a list of patterns. */
function patternsField(doc: string, ...aliases: string[]): ConfigField<readonly string[]> {
  return field.list({
    doc: `${doc} Each is a regular expression (RE2) for the whole name, in any case.`,
    default: [],
    ...(aliases.length > 0 && { aliases }),
    check: (list) => problemOf(() => patternsOf('', list)),
  });
}

/** Compiles the patterns of a setting. Throws `DataError`. */
function patternsOf(setting: string, list: readonly string[]): Pattern[] {
  return list.map((text) => {
    const compiled = compilePattern(`(?is)${text}`);
    // Lists often have hundreds of plain names, and each check tries them on all tables.
    const plain = /^(\w|\\?\.)+$/.test(text) && new RegExp(`^${text}$`, 'isu');
    return { setting, text, matches: (name) => (plain ? plain.test(name) : compiled.matches(name)) };
  });
}

/** Compiles `TABLE:COLUMN,COLUMN;TABLE:COLUMN` to one pattern for each column. Throws `DataError`. */
function keyPatternsOf(text: string): Pattern[] {
  const columns = text.split(';').flatMap((entry) => {
    if (entry.trim() === '') return [];
    const [table = '', list = '', ...rest] = entry.split(':').map((part) => part.trim());
    if (table === '' || list === '' || rest.length > 0) throw new DataError('Write SCHEMA.TABLE:COLUMN,COLUMN;…');
    return list.split(',').map((column) => `${table}\\.${column.trim()}`);
  });
  return patternsOf('message.key.columns', columns);
}
