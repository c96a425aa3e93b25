import { unreachable } from '@moldau/base';
import { DataError } from './data-error.ts';
import { isExactNumber } from './exact-number.ts';
import { decimalBytes, decimalText, floatOf, floatText, integerOf } from './numbers.ts';
import { type Field, LOGICAL, type PrimitiveType, type Schema, type Struct, type Value } from './schema.ts';
import {
  base64Of,
  checkDepth,
  type Data,
  errorInField,
  fieldOf,
  insteadOfNull,
  isList,
  isMap,
  isStruct,
  mismatch,
} from './value.ts';

/** Characters of one value. A small record can stand for a huge text, since each null may become a long default. */
const TEXT_LENGTH_MAX = 64 * 1024 * 1024;
/** All but the characters that JSON has as they are. Surrogates need an escape unless they are a pair. */
const MAY_NEED_ESCAPE = /[^ !#-[\]-\ud7ff\ue000-\uffff]/;

/** A field with the text before its value. */
interface Member extends Field {
  readonly start: string;
  /** Its type, if nothing else decides how a value is written. */
  readonly primitive: PrimitiveType | undefined;
}

const MEMBERS = new WeakMap<readonly Field[], readonly Member[]>();

/** How values with a schema are written. */
export interface JsonStyle {
  readonly decimals: 'BASE64' | 'NUMERIC';
  /** Whether null becomes the default of its schema. */
  readonly usesDefaults: boolean;
  /** Whether a pair of a map is `{ key, value }` and not a list. Default: false. */
  readonly namesPairs?: boolean;
}

/**
 * Returns a value as JSON text. Bytes become base64, and NaN and the infinities strings. A map becomes an object if all
 * its keys are strings, and otherwise a list of pairs. Throws `DataError`.
 */
export function stringifyJson(value: Value): string {
  return writeJson({ value }, { decimals: 'NUMERIC', usesDefaults: false });
}

/** Like `stringifyJson`, but checks the value against its schema, and follows its order and its logical types. */
export function writeJson(data: Data, style: JsonStyle): string {
  return new JsonWriter(style).textOf(data);
}

/** Keep one for many values: V8 drops the compiled code of a class whenever a full collection finds no instance. */
export class JsonWriter {
  #text = '';
  readonly #style: JsonStyle;

  constructor(style: JsonStyle) {
    this.#style = style;
  }

  /** See {@link writeJson}. */
  textOf({ value, schema }: Data): string {
    try {
      this.#write(value, schema, 0);
      return this.#text;
    } finally {
      this.#text = '';
    }
  }

  #write(given: Value | undefined, schema: Schema | undefined, depth: number): void {
    const value = given ?? (schema === undefined ? null : insteadOfNull(schema, this.#style.usesDefaults));
    if (value === null) this.#text += 'null';
    else if (schema === undefined) this.#untyped(value, depth);
    else this.#typed(value, schema, depth);
    if (this.#text.length > TEXT_LENGTH_MAX)
      throw new DataError(`The JSON text has more than ${TEXT_LENGTH_MAX} characters.`);
  }

  #untyped(value: Value, depth: number): void {
    if (isList(value)) this.#each('[]', value, depth, (item) => this.#write(item, undefined, depth + 1));
    else if (isMap(value)) this.#map([...value], undefined, depth);
    else if (isExactNumber(value)) this.#text += value.rawJSON;
    else if (isStruct(value)) this.#map(Object.entries(value), undefined, depth);
    else if (value instanceof Uint8Array) this.#text += `"${base64Of(value)}"`;
    else if (typeof value === 'string') this.#text += stringJson(value);
    else this.#text += typeof value === 'number' && !Number.isFinite(value) ? `"${value}"` : String(value);
  }

  #typed(value: Value, schema: Schema, depth: number): void {
    if (schema.type === 'array') {
      if (!isList(value)) throw mismatch('an array', value);
      this.#each('[]', value, depth, (item) => this.#write(item, schema.items, depth + 1));
    } else if (schema.type === 'map') {
      if (!isMap(value)) throw mismatch('a Map', value);
      this.#map([...value], schema, depth);
    } else if (schema.type === 'struct') {
      if (!isStruct(value)) throw mismatch('a struct', value);
      this.#struct(value, schema.fields, depth);
    } else if (schema.name !== LOGICAL.decimal) this.#text += primitiveJson(value, schema.type);
    else if (this.#style.decimals === 'NUMERIC') this.#text += decimalText(value, schema);
    else this.#text += `"${base64Of(decimalBytes(value, schema))}"`;
  }

  #struct(value: Struct, fields: readonly Field[], depth: number): void {
    checkDepth(depth);
    const members = MEMBERS.getOrInsertComputed(fields, membersOf);
    let current = '';
    this.#text += '{';
    try {
      for (const { name, schema, start, primitive } of members) {
        const own = fieldOf(value, name) ?? null;
        current = name;
        this.#text += start;
        if (primitive !== undefined && own !== null) this.#text += primitiveJson(own, primitive);
        else this.#write(own, schema, depth + 1);
      }
    } catch (error) {
      throw errorInField(current, error);
    }
    this.#text += '}';
  }

  #map(
    entries: readonly (readonly [Value, Value])[],
    schema: (Schema & { type: 'map' }) | undefined,
    depth: number,
  ): void {
    const isObject = (schema?.keys.type ?? 'string') === 'string' && entries.every(([key]) => typeof key === 'string');
    const pair = this.#style.namesPairs ? ['{"key":', ',"value":', '}'] : ['[', ',', ']'];
    const [before, between, after] = isObject ? ['', ':', ''] : pair;
    this.#each(isObject ? '{}' : '[]', entries, depth, ([key, item]) => {
      this.#text += before;
      this.#write(key, schema?.keys, depth + 1);
      this.#text += between;
      this.#write(item, schema?.values, depth + 1);
      this.#text += after;
    });
  }

  #each<T>(brackets: '[]' | '{}', items: readonly T[], depth: number, write: (item: T) => void): void {
    checkDepth(depth);
    this.#text += brackets.charAt(0);
    for (const [index, item] of items.entries()) {
      if (index > 0) this.#text += ',';
      write(item);
    }
    this.#text += brackets.charAt(1);
  }
}

function membersOf(fields: readonly Field[]): Member[] {
  return fields.map(({ name, schema }, at) => {
    const { type } = schema;
    const isPlain = type !== 'array' && type !== 'map' && type !== 'struct' && schema.name !== LOGICAL.decimal;
    return { name, schema, start: `${at > 0 ? ',' : ''}${stringJson(name)}:`, primitive: isPlain ? type : undefined };
  });
}

/** For a short text the test costs much less than the call of `JSON.stringify`. */
function stringJson(text: string): string {
  return MAY_NEED_ESCAPE.test(text) ? JSON.stringify(text) : `"${text}"`;
}

function primitiveJson(value: Value, type: PrimitiveType): string {
  switch (type) {
    case 'int8':
    case 'int16':
    case 'int32':
    case 'int64':
      return String(integerOf(value, type));
    case 'float32':
    case 'float64': {
      const number = floatOf(value, type);
      return Number.isFinite(number) ? floatText(number) : `"${number}"`;
    }
    case 'boolean':
      if (typeof value !== 'boolean') throw mismatch('a boolean', value);
      return value ? 'true' : 'false';
    case 'string':
      if (typeof value !== 'string') throw mismatch('a string', value);
      return stringJson(value);
    case 'bytes':
      if (!(value instanceof Uint8Array)) throw mismatch('bytes', value);
      return `"${base64Of(value)}"`;
    default:
      return unreachable(type);
  }
}
