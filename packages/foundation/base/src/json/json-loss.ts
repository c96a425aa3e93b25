/**
 * `JSON.stringify` writes NaN as null and a Map as `{}`, without an error. This file finds such places. It accepts the
 * conversions that programs rely on: `toJSON`, objects of classes as their fields, and undefined as absent.
 *
 * The walk comes after `JSON.stringify`, which rejects cycles. A replacer would take V8 off its fast path.
 */

import { classOf, kindOf } from '../kind-of.ts';
import { hasData, mayHideContent } from './opaque.ts';

/** A place whose content JSON does not hold. */
export interface JsonLoss {
  /** Names of properties and indexes of arrays. Empty for the whole value. */
  readonly path: (string | number)[];
  readonly message: string;
}

const ADVICE: Readonly<Record<string, string>> = {
  Map: 'convert it with Object.fromEntries(map)',
  Set: 'convert it with [...set]',
  Promise: 'await it',
  Error: 'send its message',
};

/** Returns the JSON of a value. @throws TypeError if JSON cannot hold all of it */
export function checkedJsonText(value: unknown): string {
  const text = jsonTextOrLoss(value);
  if (typeof text === 'string') return text;
  throw new TypeError(text.path.length === 0 ? text.message : `${jsonPathText(text.path)}: ${text.message}`);
}

/** Returns the JSON of a value, or the first place that it would lose. @throws TypeError for undefined, a bigint or a cycle */
export function jsonTextOrLoss(value: unknown): string | JsonLoss {
  const text: string | undefined = stringified(value);
  if (text === undefined) throw new TypeError(`JSON cannot represent ${kindOf(value)}; to delete a key, send null`);
  return lossIn(value, '') ?? text;
}

/** Writes a path as brokers do: `$.lines[2].price`. */
export function jsonPathText(path: readonly (string | number)[]): string {
  const steps = path.map((key) =>
    typeof key === 'string' && /^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`,
  );
  return `$${steps.join('')}`;
}

function stringified(value: unknown): string | undefined {
  try {
    return JSON.stringify(value);
  } catch (cause) {
    // V8's error does not say where the bigint is. A second run fails at the same place.
    JSON.stringify(value, (name, item: unknown) => {
      if (typeof item !== 'bigint') return item;
      const place = name === '' ? '' : ` in ${JSON.stringify(name)}`;
      throw new TypeError(`JSON cannot represent a bigint${place}: convert it with String()`, { cause });
    });
    throw cause;
  }
}

function lossIn(given: unknown, step: string | number): JsonLoss | undefined {
  let value = given;
  if (typeof given === 'object' && given !== null && 'toJSON' in given && typeof given.toJSON === 'function') {
    // The `toJSON` of dates and buffers is slow, and its result is known.
    if (classOf(given) === 'Date')
      return Number.isNaN(Number(given)) ? lost(given, 'send null or a valid one') : undefined;
    if (ArrayBuffer.isView(given)) return undefined;
    value = given.toJSON(String(step));
  }
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : lost(value, 'send null or text');
  if (typeof value === 'object' && value !== null)
    return Array.isArray(value) ? lossInList(value) : lossInObject(value);
  // A function in an object is a method, and no data.
  const isLost = typeof value === 'symbol' || (typeof value === 'function' && typeof step === 'number');
  return isLost ? lost(value, 'leave it out') : undefined;
}

function lossInList(list: readonly unknown[]): JsonLoss | undefined {
  for (let index = 0; index < list.length; index++) {
    const loss = lossIn(list[index], index);
    if (loss !== undefined) return { ...loss, path: [index, ...loss.path] };
  }
  return undefined;
}

function lossInObject(object: object): JsonLoss | undefined {
  const names = Object.keys(object);
  const hidden = object.constructor === Object && names.length > 0 ? undefined : hiddenContent(object);
  if (hidden !== undefined) return hidden;
  for (const name of names) {
    const item = (object as Readonly<Record<string, unknown>>)[name];
    const loss = typeof item === 'string' ? undefined : lossIn(item, name);
    if (loss !== undefined) return { ...loss, path: [name, ...loss.path] };
  }
  return undefined;
}

/** Returns the loss of an object whose content is not in its enumerable properties. */
function hiddenContent(object: object): JsonLoss | undefined {
  const name = classOf(object);
  if (name === 'Number' || name === 'String' || name === 'Boolean') return lossIn(object.valueOf(), '');
  if (ArrayBuffer.isView(object) || name === 'ArrayBuffer') return lost(object, 'convert it to base64 or to an array');
  if (name === 'Error' && Object.keys(object).includes('message')) return undefined;
  if (Object.hasOwn(ADVICE, name)) return lost(object, `${ADVICE[name]}`);
  if (hasData(object) || (name === 'Object' && !mayHideContent(object))) return undefined;
  return lost(
    object,
    'it has no enumerable properties with a value, so send a plain object or give it a toJSON method',
  );
}

function lost(value: unknown, advice: string): JsonLoss {
  return { path: [], message: `JSON cannot represent ${kindOf(value)}: ${advice}` };
}
