import { DataError } from '../../data/data-error.ts';
import { isExactNumber } from '../../data/exact-number.ts';
import { floatOf, integerOf } from '../../data/numbers.ts';
import { LOGICAL, type PrimitiveType, type Schema, type Value } from '../../data/schema.ts';
import { checkDepth, fieldOf, inField, insteadOfNull, isList, isMap, isStruct, mismatch } from '../../data/value.ts';

/** Characters of a name in a message. */
const NAME_SHOWN_MAX = 100;

export interface Rules {
  readonly scrubs: boolean;
  /** Whether null in an optional field becomes its default. */
  readonly usesDefaults: boolean;
}

const PRIMITIVES: Readonly<Record<'string' | 'boolean' | 'int64' | 'float64' | 'bytes', Schema>> = {
  string: { type: 'string' },
  boolean: { type: 'boolean' },
  int64: { type: 'int64' },
  float64: { type: 'float64' },
  bytes: { type: 'bytes' },
};

/** Returns the schema of a value that has none, unless it is a list, map or object. */
export function schemaOfPrimitive(value: Value): Schema | undefined {
  if (typeof value === 'string') return PRIMITIVES.string;
  if (typeof value === 'boolean') return PRIMITIVES.boolean;
  if (typeof value === 'bigint' || Number.isSafeInteger(value)) return PRIMITIVES.int64;
  if (typeof value === 'number' || isExactNumber(value)) return PRIMITIVES.float64;
  return value instanceof Uint8Array ? PRIMITIVES.bytes : undefined;
}

/** Checks a value against its schema, and returns it with its defaults and with valid names. Throws `DataError`. */
export function conformToSchema(given: Value | undefined, schema: Schema, rules: Rules, depth = 0): Value {
  const value = given ?? insteadOfNull(schema, rules.usesDefaults || schema.optional !== true);
  if (value === null) return null;
  checkDepth(depth);
  if (schema.type === 'struct') {
    if (!isStruct(value)) throw mismatch('a struct', value);
    return Object.fromEntries(
      schema.fields.map(({ name, schema: own }) => [
        rules.scrubs ? validName(name, true) : name,
        inField(name, () => conformToSchema(fieldOf(value, name), own, rules, depth + 1)),
      ]),
    );
  }
  if (schema.type === 'array') {
    if (!isList(value)) throw mismatch('an array', value);
    return value.map((item) => conformToSchema(item, schema.items, rules, depth + 1));
  }
  if (schema.type !== 'map') return schema.name === LOGICAL.decimal ? value : primitive(value, schema.type);
  if (!isMap(value)) throw mismatch('a Map', value);
  const part = (item: Value, own: Schema): Value => conformToSchema(item, own, rules, depth + 1);
  return new Map(Array.from(value, ([key, item]) => [part(key, schema.keys), part(item, schema.values)]));
}

function primitive(value: Value, type: PrimitiveType): Value {
  if (type === 'float32' || type === 'float64') return floatOf(value, type);
  if (type !== 'string' && type !== 'boolean' && type !== 'bytes') return integerOf(value, type);
  if (type === 'bytes' ? value instanceof Uint8Array : typeof value === type) return value;
  throw mismatch(type === 'bytes' ? 'bytes' : `a ${type}`, value);
}

/** Returns a name that Avro and Protobuf accept. Throws `DataError` if it is another one and `scrubs` is false. */
export function validName(name: string, scrubs: boolean): string {
  if (/^[A-Za-z_]\w*$/.test(name)) return name;
  if (scrubs) return name.replace(/\W/g, '_').replace(/^(?=\d|$)/, 'x');
  const shown = JSON.stringify(name.slice(0, NAME_SHOWN_MAX));
  throw new DataError(
    `The name ${shown} has other characters than letters, digits and _. Set scrub.invalid.names=true.`,
  );
}

/** Returns a text that equal schemas share. */
export function schemaKey(schema: Schema): string {
  return JSON.stringify(schema, (_name, part) =>
    typeof part === 'bigint' ? `${part}n` : part instanceof Map ? [...part] : part,
  );
}
