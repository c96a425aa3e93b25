/** Turns the values of records into parameters for the columns that take them. */

import {
  formatDecimal,
  NUMBER_LENGTH_MAX,
  parseDecimal,
  unscaledAt,
  unscaledFromBytes,
  unscaledToBytes,
} from '@moldau/base';
import {
  type Data,
  DataError,
  fieldOf,
  fitsDouble,
  isExactNumber,
  isList,
  isStruct,
  LOGICAL,
  type Schema,
  type Struct,
  stringifyJson,
  TIME_UNITS,
} from '@moldau/connect';
import type { TableColumn } from '../catalog.ts';
import { INFINITY, type Kind, SCHEMAS } from '../column-type.ts';
import type { Cell } from '../database.ts';
import type { TimeZone } from '../time-zone.ts';
import { divideDown, formatTime, formatTimestamp, parseTimestamp } from '../times.ts';

/** The names of schemas that the sink knows. */
const NAMED = new Map<string | undefined, { readonly kind: Kind; readonly unitNs?: bigint }>([
  ...TIME_UNITS,
  [LOGICAL.decimal, { kind: 'decimal' }],
  [SCHEMAS.decimal.name, { kind: 'decimal' }],
  ['io.debezium.data.VariableScaleDecimal', { kind: 'decimal' }],
  [SCHEMAS.json.name, { kind: 'json' }],
  [SCHEMAS.uuid.name, { kind: 'uuid' }],
  [SCHEMAS.zoned.name, { kind: 'zoned' }],
  ['io.debezium.time.IsoDate', { kind: 'date' }],
  ['io.debezium.time.IsoTime', { kind: 'time' }],
  ['io.debezium.time.IsoTimestamp', { kind: 'timestamp' }],
]);
const UNNAMED = { kind: undefined, unitNs: undefined };

/** Debezium's infinite timestamps lie a little within ours. */
const INFINITE_TIMESTAMP = 9_223_372_036_825_200_000n;
const WITH_ZONE = /^\d{4,6}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d(:\d\d)?)$/;
const NEEDS_ESCAPE = /["\\]/;

export interface CellTarget {
  readonly holds: TableColumn['holds'];
  readonly isArray: boolean;
  readonly zone: TimeZone;
}

/** Returns the kind of the column for a value. Null without a schema has none. */
export function kindOfData({ value, schema }: Data): Kind | undefined {
  if (schema !== undefined) {
    const { type } = schema;
    const isNested = type === 'array' || type === 'map' || type === 'struct';
    return NAMED.get(schema.name)?.kind ?? (isNested ? 'json' : type === 'int8' ? 'int16' : type);
  }
  if (value === null) return undefined;
  if (isExactNumber(value)) return 'number';
  if (typeof value === 'object') return value instanceof Uint8Array ? 'bytes' : 'json';
  if (typeof value === 'string') return 'string';
  return typeof value === 'boolean' ? 'boolean' : 'number';
}

/** Returns a value as the parameter of a statement. Throws `DataError`. */
export function cellOfData(data: Data, target: CellTarget): Cell {
  const { value, schema } = data;
  const { holds } = target;
  const { kind, unitNs } = (schema && NAMED.get(schema.name)) ?? UNNAMED;
  if (value === null) return null;
  if (isExactNumber(value)) return value.rawJSON;
  if (target.isArray && isList(value)) return arrayText(data, target);
  if (value instanceof Uint8Array)
    return schema?.name === 'io.debezium.data.Bits' ? bitsOf(value, schema, target) : value;
  if (holds === 'bit text' && typeof value === 'boolean') return Number(value);
  // Numbers go to MariaDB as text, and `'0'` is the year 2000.
  if (holds === 'year' && value === 0) return '0000';
  // MariaDB would take the digits of a number for its bytes.
  if (holds === 'bit' && (typeof value === 'bigint' || (typeof value === 'number' && Number.isInteger(value))))
    return unscaledToBytes(BigInt(value));
  if (kind === 'decimal' && isStruct(value) && holds !== 'json') return variableDecimal(value);
  if (typeof value === 'object') return stringifyJson(value);
  if (holds === 'interval' && schema?.name === 'io.debezium.time.MicroDuration') return `${value} microseconds`;
  if (unitNs === undefined) return typeof value === 'string' ? textCell(value, kind, target) : value;

  if (typeof value !== 'bigint' && !Number.isInteger(value)) throw new DataError(`A ${kind} must be a whole number.`);
  // A sink that did not know the schema has created a column for the number.
  if (holds === 'decimal') return value;
  const count = BigInt(value);
  const micros = divideDown(count * unitNs, 1000n);
  if (kind === 'time') return formatTime(micros);
  const infinity = kind === 'date' ? INFINITY.date : INFINITE_TIMESTAMP;
  if (count >= infinity || count <= -infinity) return count > 0n ? 'infinity' : '-infinity';
  return kind === 'date' ? formatTimestamp(micros, { hasTime: false }) : timestampText(micros, target);
}

/** Whether a column would change a number without an error. */
export function isRounded(cell: Cell, { holds, scale }: TableColumn): boolean {
  if (holds === 'float' || holds === 'integer or float') {
    const text = typeof cell === 'string' || typeof cell === 'bigint' ? String(cell) : '';
    const isInteger =
      holds === 'integer or float' && /^-?\d{1,19}$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
    return !isInteger && parseDecimal(text) !== undefined && !fitsDouble(text);
  }
  const decimal = scale === undefined || Number.isInteger(cell) ? undefined : parseDecimal(String(cell));
  if (decimal === undefined || scale === undefined) return false;
  return Math.abs(decimal.scale) > NUMBER_LENGTH_MAX || unscaledAt(decimal, scale) === undefined;
}

/** PostgreSQL would drop the offset of a time for a column without a zone, and MariaDB would reject it. */
function textCell(text: string, kind: Kind | undefined, target: CellTarget): string {
  const { holds } = target;
  if (text.endsWith('infinity')) return text;
  if (kind === 'zoned' || ((holds === 'timestamp' || holds === 'zoned') && WITH_ZONE.test(text))) {
    return timestampText(parseTimestamp(text), target);
  }
  return holds === 'date' || holds === 'time' ? text.replace(/Z$/, '') : text;
}

/** A transaction has the zone UTC. */
function timestampText(instant: bigint, { holds, zone }: CellTarget): string {
  return formatTimestamp(holds === 'zoned' ? instant : zone.localOf(instant), { hasTime: true });
}

/** Returns a list, or one of its items, in PostgreSQL's notation. */
function arrayText({ value, schema }: Data, target: CellTarget): string {
  if (isList(value)) {
    const items = schema?.type === 'array' ? schema.items : undefined;
    return `{${value.map((item) => arrayText({ value: item, schema: items }, target))}}`;
  }
  return listItem(cellOfData({ value, schema }, { ...target, isArray: false }));
}

/** Returns a cell as an item of an array of PostgreSQL. */
export function listItem(cell: Cell): string {
  if (cell === null) return 'NULL';
  if (typeof cell === 'string') return `"${NEEDS_ESCAPE.test(cell) ? cell.replace(/["\\]/g, '\\$&') : cell}"`;
  if (typeof cell === 'object') return `"\\\\x${Buffer.from(cell).toString('hex')}"`;
  return Object.is(cell, -0) ? '-0' : String(cell);
}

function variableDecimal(struct: Struct): string {
  const [scale, bytes] = [Number(fieldOf(struct, 'scale')), fieldOf(struct, 'value')];
  if (
    bytes instanceof Uint8Array &&
    Number.isInteger(scale) &&
    Math.max(bytes.length, Math.abs(scale)) <= NUMBER_LENGTH_MAX
  ) {
    return formatDecimal({ unscaled: unscaledFromBytes(bytes), scale });
  }
  throw new DataError(`A VariableScaleDecimal needs a scale and bytes, each up to ${NUMBER_LENGTH_MAX}.`);
}

/** Debezium has the lowest byte first, and may leave out high bytes that are zero. */
function bitsOf(bytes: Uint8Array, { parameters: { length } = {} }: Schema, { holds }: CellTarget): Cell {
  if (holds !== 'bit text') return holds === 'bit' ? bytes.toReversed() : bytes;
  const digits = BigInt(`0x0${Buffer.from(bytes.toReversed()).toString('hex')}`).toString(2);
  // A column without a fixed length has the largest integer as its length.
  return digits.padStart(Number(length) <= NUMBER_LENGTH_MAX ? Number(length) : 0, '0');
}
