/** Turns a record into the change of a row. */

import { type Data, DataError, fieldOf, isMap, isStruct, type SinkRecord, unsentOf } from '@moldau/connect';
import { tombstoneError } from '../../services/payload.ts';
import { SCHEMAS } from '../column-type.ts';
import type { TableName } from '../database.ts';

/** Below what each of the databases allows in a table. */
const COLUMNS_MAX = 1000;
const POSITION_COLUMNS = ['__connect_topic', '__connect_partition', '__connect_offset'];

export interface RowRules {
  readonly tableOf: (topic: string) => TableName;
  readonly keyMode: 'none' | 'kafka' | 'record_key' | 'record_value';
  readonly keyFields: readonly string[];
  /** Empty: all. */
  readonly valueFields: readonly string[];
  readonly canDelete: boolean;
  readonly replacesNull: boolean;
  /** The column for a value that is text. Empty: such a value is rejected. */
  readonly textColumn: string;
  /** Fields that are timestamps, though their schema does not say so. */
  readonly timeFields: readonly string[];
  readonly timeUnit: 'microseconds' | 'nanoseconds';
}

export interface SinkRow {
  readonly table: TableName;
  readonly isDelete: boolean;
  readonly keyCount: number;
  /** The key comes first. */
  readonly fields: readonly Named[];
  /** The columns whose values the source's database did not send. */
  readonly unsent: readonly string[];
}

type Named = Data & { readonly name: string };

/** Throws `DataError`. */
export function rowOf(record: SinkRecord, rules: RowRules): SinkRow {
  const isDelete = record.value === null;
  if (isDelete && !rules.canDelete) throw tombstoneError('delete.enabled=true and pk.mode=record_key');
  const values = isDelete ? [] : valuesOf(record, rules);
  const keys = keysOf(record, values, rules);
  const isWanted = (name: string): boolean => rules.valueFields.length === 0 || rules.valueFields.includes(name);
  const fields = keys.slice();
  for (const each of values) if (isWanted(each.name) && !keys.some(({ name }) => name === each.name)) fields.push(each);
  if (fields.length > COLUMNS_MAX) throw new DataError(`The record has more than ${COLUMNS_MAX} fields.`);
  return {
    table: rules.tableOf(record.topic),
    isDelete,
    keyCount: keys.length,
    unsent: unsentOf(record).filter(isWanted),
    fields: rules.timeFields.length === 0 ? fields : fields.map((each) => asTimestamp(each, rules)),
  };
}

function valuesOf(
  { value, valueSchema: schema }: SinkRecord,
  { textColumn, replacesNull }: RowRules,
): readonly Named[] {
  if (typeof value === 'string' && textColumn !== '') return [{ name: textColumn, value, schema }];
  const fields = fieldsOf({ value, schema });
  if (fields === undefined) {
    throw new DataError('The value is not a struct or a JSON object. The transform HoistField makes it one.');
  }
  return replacesNull ? fields.map((each) => ({ ...each, value: each.value ?? each.schema?.default ?? null })) : fields;
}

function asTimestamp(field: Named, { timeFields, timeUnit }: RowRules): Named {
  const { name, value, schema } = field;
  if (schema?.name !== undefined || !timeFields.includes(name)) return field;
  if (typeof value === 'string' && !/^-?\d{1,19}$/.test(value)) {
    return { name, value, schema: { type: 'string', name: 'io.debezium.time.IsoTimestamp' } };
  }
  const unit = timeUnit === 'nanoseconds' ? 'io.debezium.time.NanoTimestamp' : SCHEMAS.timestamp.name;
  return { name, value: typeof value === 'string' ? BigInt(value) : value, schema: { type: 'int64', name: unit } };
}

function keysOf(record: SinkRecord, values: readonly Named[], { keyMode, keyFields }: RowRules): readonly Named[] {
  if (keyMode === 'none') return [];
  if (keyMode === 'kafka') {
    const [topic = '', partition = '', offset = ''] = keyFields.length > 0 ? keyFields : POSITION_COLUMNS;
    return [
      { name: topic, value: record.origin.topic, schema: { type: 'string' } },
      { name: partition, value: record.origin.partition, schema: { type: 'int32' } },
      { name: offset, value: record.origin.offset, schema: { type: 'int64' } },
    ];
  }
  const all = keyMode === 'record_value' ? values : recordKey(record, keyFields);
  const names = keyFields.length > 0 ? keyFields : all.map(({ name }) => name);
  if (names.length === 0) throw new DataError('The record has no field for the primary key.');
  return names.map((name) => {
    const found = all.find((each) => each.name === name);
    if (found !== undefined && found.value !== null) return found;
    throw new DataError(`The field ${JSON.stringify(name)} of the primary key is missing or null.`);
  });
}

function recordKey({ key = null, keySchema }: SinkRecord, [name, second]: readonly string[]): readonly Named[] {
  if (key === null) throw new DataError('The record has no key, and pk.mode is record_key.');
  const data = { value: key, schema: keySchema };
  const fields = fieldsOf(data);
  if (fields !== undefined) return fields;
  if (name !== undefined && second === undefined) return [{ ...data, name }];
  throw new DataError('The key is a single value, so pk.fields must name exactly one column.');
}

function fieldsOf({ value, schema }: Data): Named[] | undefined {
  if (isMap(value)) {
    const values = schema?.type === 'map' ? schema.values : undefined;
    return [...value].map(([name, each]) => ({ name: String(name), value: each, schema: values }));
  }
  if (!isStruct(value)) return undefined;
  if (schema?.type !== 'struct')
    return Object.keys(value).map((name) => ({ name, value: value[name] ?? null, schema: undefined }));
  return schema.fields.map(({ name, schema: declared }) => {
    const own = fieldOf(value, name);
    return { name, value: own === undefined ? (declared.default ?? null) : own, schema: declared };
  });
}
