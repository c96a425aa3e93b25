import { isUtf8 } from 'node:buffer';
import { utf8Decode, utf8Encode } from '@moldau/base';
import { DataError } from '../data/data-error.ts';
import { parseJson } from '../data/json.ts';
import { fits } from '../data/numbers.ts';
import { textOf } from '../data/text.ts';
import { timeFromMs, timeSchema } from '../data/time.ts';
import type { Data } from '../data/value.ts';
import { builtIn } from '../sdk/built-in.ts';
import { defineHeaderConverter, type HeaderConverterPlugin } from '../sdk/plugin.ts';

export const simpleHeaderConverter: HeaderConverterPlugin = defineHeaderConverter({
  ...builtIn(
    'storage.SimpleHeaderConverter',
    'Headers as text. It recognises booleans, numbers, times in ISO 8601 and JSON, and keeps other bytes.',
  ),
  config: {},
  create: () => ({
    encode: (data) => (data.value === null ? null : utf8Encode(textOf(data))),
    decode(bytes) {
      if (bytes === null) return { value: null };
      return isUtf8(bytes) ? inferData(utf8Decode(bytes)) : { value: bytes, schema: { type: 'bytes' } };
    },
  }),
});

/** Returns the typed value that is written as exactly this text, or else the text. So `007` and `1.10` lose nothing. */
export function inferData(text: string): Data {
  return candidates(text).find((data) => textOf(data) === text) ?? { value: text, schema: { type: 'string' } };
}

function candidates(text: string): readonly Data[] {
  for (const [kind, pattern, prefix] of TIMES) {
    const ms = pattern.test(text) ? Date.parse(prefix + text) : Number.NaN;
    if (!Number.isNaN(ms)) return [{ value: timeFromMs(ms, kind), schema: timeSchema(kind) }];
  }
  const value = /^([[{]|-?\d[\d.]*$|true$|false$)/.test(text) ? jsonOrNull(text) : null;
  if (value === null) return [];
  if (typeof value === 'boolean') return [{ value, schema: { type: 'boolean' } }];
  if (typeof value !== 'number' && typeof value !== 'bigint') return [{ value }];
  const isWhole = typeof value === 'bigint' || Number.isInteger(value);
  const types = isWhole ? INTEGERS.filter((type) => fits(value, type)) : FLOATS;
  return types.map((type) => ({ value, schema: { type } }));
}

function jsonOrNull(text: string): Data['value'] {
  try {
    return parseJson(text);
  } catch (error) {
    if (error instanceof DataError) return null;
    throw error;
  }
}

const INTEGERS = ['int8', 'int16', 'int32', 'int64'] as const;
const FLOATS = ['float32', 'float64'] as const;
const TIMES = [
  ['date', /^\d{4}-\d\d-\d\d$/, ''],
  ['time', /^\d\d:\d\d:\d\d\.\d{3}Z$/, '1970-01-01T'],
  ['timestamp', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/, ''],
] as const;
