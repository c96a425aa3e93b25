/** Transforms that change the values of fields. */

import { DECIMAL, NUMBER_LENGTH_MAX } from '@moldau/base';
import { DataError } from '../data/data-error.ts';
import { isExactNumber } from '../data/exact-number.ts';
import { decimalText, floatOf, integerOf } from '../data/numbers.ts';
import { LOGICAL, type Schema, type Value } from '../data/schema.ts';
import { textOf } from '../data/text.ts';
import { timeKindOf } from '../data/time.ts';
import { type Data, isList, isMap, isStruct, mismatch } from '../data/value.ts';
import { problemOf, USES_DEFAULTS } from '../sdk/built-in.ts';
import { field } from '../sdk/config.ts';
import type { TransformPlugin } from '../sdk/plugin.ts';
import { changedMembers, factsOf, forBothSides, identityOf, names, structMaker, unlessNull } from './members.ts';

const TARGETS = ['int8', 'int16', 'int32', 'int64', 'float32', 'float64', 'boolean', 'string'] as const;
type Target = (typeof TARGETS)[number];

const cast = forBothSides('Cast', 'Changes the type of fields, or of the whole data.', {
  config: {
    spec: field.list({
      doc: `Pairs such as \`age:int32\`, or one type for the whole data. The types are ${TARGETS.join(', ')}.`,
      check: (spec) => problemOf(() => readSpec(spec)),
    }),
    ...USES_DEFAULTS,
  },
  targets(config) {
    const spec = readSpec(config.spec);
    return typeof spec === 'string' ? [] : spec.map(([name]) => name);
  },
  create(config, side) {
    const spec = readSpec(config.spec);
    if (typeof spec === 'string') {
      return unlessNull(side, (data) => {
        const { value, schema } = castData(data, spec);
        return {
          value,
          schema: schema &&
            data.schema && { ...identityOf(data.schema), ...schema, ...(isLogical(data) && NO_IDENTITY) },
        };
      });
    }
    const make = structMaker(factsOf);
    const casts = new Map(spec.map(([name, type]) => [name, (data: Data) => castData(data, type)]));
    return unlessNull(side, (data) => make(changedMembers(data, config['replace.null.with.default'], casts), data));
  },
});

const ANY_DECIMAL: Schema = { type: 'bytes', name: LOGICAL.decimal, parameters: { scale: '0' } };
const NO_IDENTITY = { name: undefined, version: undefined, parameters: undefined };

function isLogical({ schema }: Data): boolean {
  return Object.values(LOGICAL).some((name) => name === schema?.name);
}

function readSpec(spec: readonly string[]): Target | readonly (readonly [name: string, type: Target])[] {
  const targetOf = (text: string): Target => {
    const type = TARGETS.find((each) => each === text.trim().toLowerCase());
    if (type === undefined) throw new DataError(`A type must be one of: ${TARGETS.join(', ')}.`);
    return type;
  };
  const [only = ''] = spec;
  if (spec.length <= 1 && !only.includes(':')) return targetOf(only);
  return spec.map((entry) => {
    const [name = '', type, ...rest] = entry.split(':');
    if (type === undefined || rest.length > 0) throw new DataError('Each entry must have the form field:type.');
    return [name.trim(), targetOf(type)];
  });
}

function castData({ value, schema }: Data, type: Target): Data {
  const fallback = castValue({ value: schema?.default ?? null, schema }, type);
  return {
    value: castValue({ value, schema }, type),
    schema: schema && { type, optional: schema.optional, default: fallback },
  };
}

function castValue(data: Data, type: Target): Value {
  const { value, schema } = data;
  if (value === null) return null;
  if (isExactNumber(value)) return castValue({ value: value.rawJSON, schema: ANY_DECIMAL }, type);
  if (typeof value === 'object' && !(value instanceof Uint8Array && type === 'string'))
    throw mismatch(`a value that can become ${type}`, value);
  if (type === 'string') return textOf(data);
  const isDecimal = schema?.name === LOGICAL.decimal;
  if (type === 'float32' || type === 'float64') {
    const number = typeof value === 'string' ? readFloat(value.trim()) : Number(value);
    return floatOf(schema?.type === 'float32' ? Math.fround(number) : number, type);
  }
  if (typeof value === 'string' && !isDecimal)
    return type === 'boolean' ? value.toLowerCase() === 'true' : integerOf(readInteger(value), type);
  const whole = isDecimal
    ? BigInt(decimalText(value, schema).replace(/\..*/, ''))
    : typeof value === 'bigint'
      ? value
      : Math.trunc(Number(value));
  return type === 'boolean' ? Boolean(whole) : integerOf(whole, type);
}

function readFloat(text: string): number {
  if (!DECIMAL.test(text) && !/^(NaN|[+-]?Infinity)$/.test(text)) throw new DataError('The text is not a number.');
  return Number(text);
}

function readInteger(text: string): bigint {
  if (text.length > NUMBER_LENGTH_MAX || !/^[+-]?\d+$/.test(text))
    throw new DataError('The text is not a whole number.');
  return BigInt(text);
}

const maskField = forBothSides(
  'MaskField',
  'Replaces the values of fields with 0, false, something empty, or a constant. Null stays null.',
  {
    config: {
      fields: names('Fields to mask.'),
      replacement: field.string({ doc: 'The constant, for strings and numbers.', default: '' }),
      ...USES_DEFAULTS,
    },
    targets: ({ fields }) => fields,
    create({ fields, replacement, 'replace.null.with.default': usesDefaults }, side) {
      const make = structMaker();
      const mask = (data: Data): Data => ({
        ...data,
        value: data.value === null ? null : replacement === '' ? emptyOf(data) : parseReplacement(data, replacement),
      });
      const masks = new Map(fields.map((name) => [name, mask]));
      return unlessNull(side, (data) => ({
        ...data,
        value: make(changedMembers(data, usesDefaults, masks), data).value,
      }));
    },
  },
);

function emptyOf({ value, schema }: Data): Value {
  if (schema?.name === LOGICAL.decimal) return decimalText(0, schema);
  if (typeof value === 'string') return '';
  if (typeof value === 'boolean') return false;
  if (typeof value !== 'object' || isExactNumber(value)) return 0;
  if (isList(value)) return [];
  if (isMap(value)) return new Map();
  if (!isStruct(value)) return new Uint8Array();
  if (schema !== undefined) throw new DataError('A struct with a schema cannot be masked. ReplaceField removes it.');
  return {};
}

function parseReplacement({ value, schema }: Data, replacement: string): Value {
  if (schema?.name === LOGICAL.decimal) return decimalText(replacement, schema);
  if (typeof value === 'string') return replacement;
  if (
    (typeof value !== 'number' && typeof value !== 'bigint' && !isExactNumber(value)) ||
    timeKindOf(schema) !== undefined
  )
    throw new DataError('Only a string or a number can get a replacement.');
  const type = TARGETS.find((each) => each === schema?.type) ?? (/^[+-]?\d+$/.test(replacement) ? 'int64' : 'float64');
  return castValue({ value: replacement }, type);
}

export const VALUE_TRANSFORMS: readonly TransformPlugin[] = [...cast, ...maskField];
