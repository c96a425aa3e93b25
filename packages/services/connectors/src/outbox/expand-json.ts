/** Turns the JSON text of a payload into a value, with a schema that is inferred from that text alone. */

import { type Json, parseJson } from '@moldau/base';
import { type Data, DataError, isExactNumber, parseExactJson, type Schema, type Value } from '@moldau/connect';

interface Expansion {
  /** The name of the outermost struct. */
  readonly name: string;
  readonly keepsNulls: boolean;
  warn(text: string): void;
}

/** A number as it is written. Its text decides its schema: `10.0` is a float, like the `10.5` of the next event. */
class NumberLiteral {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const optional = true;
/** The schema of null, and of the items of an empty array. JSON has no bytes. */
const UNKNOWN: Schema = { type: 'bytes', optional };

/** Returns the expanded payload, or with a warning the payload itself. */
export function expandJson(payload: Data, { name, keepsNulls, warn }: Expansion): Data {
  const { value: text } = payload;
  try {
    if (typeof text !== 'string' || !/^\s*[[{]/.test(text)) throw new DataError('It is no JSON object or array.');
    // This checks the syntax and the limits.
    parseExactJson(text);
  } catch (error) {
    if (!(error instanceof DataError)) throw error;
    warn(`A payload was published without being expanded. ${error.message}`);
    return payload;
  }
  const data = dataOf(parseJson(text, { suspect: /\d/, read: (each) => new NumberLiteral(each) }), name, keepsNulls);
  if (data.schema === undefined)
    warn(
      'A payload was expanded without a schema. It has an array of mixed types, or a number that 64 bits do not hold.',
    );
  return data;
}

function dataOf(json: Json<NumberLiteral | number>, name: string, keepsNulls: boolean): Data {
  if (json === null) return { value: null, schema: UNKNOWN };
  if (typeof json === 'string') return { value: json, schema: { type: 'string', optional } };
  if (typeof json === 'boolean') return { value: json, schema: { type: 'boolean', optional } };
  if (json instanceof NumberLiteral) return numberOf(json.text);
  if (Array.isArray(json)) {
    const elements = json.map((each) => dataOf(each, name, keepsNulls));
    const items = elements.map(({ schema }) => schema).reduce(merged, UNKNOWN);
    return { value: elements.map(({ value }) => value), schema: items && { type: 'array', optional, items } };
  }
  const members = Object.entries(json)
    .filter(([, each]) => keepsNulls || each !== null)
    .map(([key, each]) => [key, dataOf(each, `${name}.${key}`, keepsNulls)] as const);
  const value: Value = Object.fromEntries(members.map(([key, data]) => [key, data.value]));
  return { value, schema: structOf(name, new Map(members.map(([key, data]) => [key, data.schema]))) };
}

function numberOf(text: string): Data {
  const value = parseExactJson(text);
  if (!/^-?\d+$/.test(text))
    return isExactNumber(value) || typeof value === 'bigint'
      ? { value }
      : { value, schema: { type: 'float64', optional } };
  const bits = ([32, 64] as const).find((each) => BigInt.asIntN(each, BigInt(text)) === BigInt(text));
  return { value, schema: bits && { type: `int${bits}`, optional } };
}

/** Returns a schema that holds the values of both without a loss, if there is one. */
function merged(one: Schema | undefined, other: Schema | undefined): Schema | undefined {
  if (one === undefined || other === undefined) return undefined;
  if (isNarrower(one, other)) return other;
  if (isNarrower(other, one)) return one;
  if (one.type === 'array' && other.type === 'array') {
    const items = merged(one.items, other.items);
    return items && { ...one, items };
  }
  if (one.type !== 'struct' || other.type !== 'struct') return one.type === other.type ? one : undefined;
  const schemas = new Map<string, Schema | undefined>(one.fields.map(({ name, schema }) => [name, schema]));
  for (const { name, schema } of other.fields) schemas.set(name, merged(schemas.get(name) ?? UNKNOWN, schema));
  return structOf(one.name, schemas);
}

function isNarrower(one: Schema, other: Schema): boolean {
  return one === UNKNOWN || (one.type === 'int32' && (other.type === 'int64' || other.type === 'float64'));
}

function structOf(name: string | undefined, schemas: ReadonlyMap<string, Schema | undefined>): Schema | undefined {
  const fields = [...schemas].flatMap(([key, schema]) => (schema === undefined ? [] : { name: key, schema }));
  return fields.length === schemas.size ? { type: 'struct', name, optional, fields } : undefined;
}
