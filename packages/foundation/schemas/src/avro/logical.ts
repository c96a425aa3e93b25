/** Logical types between their raw values and their readable forms in JSON. */

import {
  clockText,
  dateText,
  formatDecimal,
  type Instant,
  NUMBER_LENGTH_MAX,
  parseTimestamp,
  timestampText,
  unscaledAt,
  unscaledFromBytes,
  unscaledToBytes,
} from '@moldau/base';
import { guidText } from '@moldau/registry-client';
import { isObject, type JsonObject, type JsonValue, own, toSafeNumber } from '../data/json-value.ts';
import { decimalOf, integerOf, UINT32 } from '../data/scalars.ts';
import type { Walk } from '../data/walk.ts';
import type { AvroType, Logical } from './types.ts';

const DURATION_PARTS = ['months', 'days', 'milliseconds'];
const TIME_EXAMPLES = {
  date: '2026-01-31',
  time: '14:30:00',
  timestamp: '2026-01-31T14:30:00Z',
  'local-timestamp': '2026-01-31T14:30:00',
};

/** Returns the logical type of a type, if it is valid and changes how values look. */
export function logicalOf(kind: AvroType['kind'], properties: JsonObject, size?: number): Logical | undefined {
  const name = own(properties, 'logicalType');
  if (typeof name !== 'string') return undefined;
  if (name === 'decimal' && (kind === 'bytes' || kind === 'fixed')) return decimalType(properties, size);
  if ((name === 'uuid' && size === 16) || (name === 'duration' && size === 12)) return { kind: name };
  if (kind === 'int' && name === 'date') return { kind: 'date' };
  if (kind === 'int' && name === 'time-millis') return { kind: 'time', places: 3 };
  if (kind !== 'long') return undefined;
  if (name === 'time-micros') return { kind: 'time', places: 6 };
  const [, local, unit] = /^(local-)?timestamp-(millis|micros|nanos)$/.exec(name) ?? [];
  if (unit === undefined) return undefined;
  return { kind: local ? 'local-timestamp' : 'timestamp', places: unit === 'millis' ? 3 : unit === 'micros' ? 6 : 9 };
}

function decimalType(properties: JsonObject, size: number | undefined): Logical | undefined {
  const precision = own(properties, 'precision');
  const scale = own(properties, 'scale') ?? 0;
  if (typeof precision !== 'number' || typeof scale !== 'number') return undefined;
  const precisionMax = size === undefined ? Number.POSITIVE_INFINITY : Math.floor((8 * size - 1) * Math.log10(2));
  const isValid = Number.isInteger(precision) && Number.isInteger(scale) && precision > 0 && scale >= 0;
  const isSmall = scale <= Math.min(precision, NUMBER_LENGTH_MAX) && (size ?? 0) <= NUMBER_LENGTH_MAX;
  return isValid && isSmall && precision <= precisionMax ? { kind: 'decimal', precision, scale } : undefined;
}

/** Returns a time as text. One that no text of ISO 8601 can hold stays a number. */
export function timeJson(value: number | bigint, logical: Logical): JsonValue {
  if (!('places' in logical)) return dateText(Number(value)) ?? value;
  const instant = instantOf(value, logical.places);
  if (logical.kind === 'time') return clockText(instant, logical.places) ?? value;
  const text = timestampText(instant, logical.places);
  if (text === undefined) return value;
  return logical.kind === 'timestamp' ? `${text}Z` : text;
}

function instantOf(value: number | bigint, places: number): Instant {
  const perSecond = 10 ** places;
  const rest = typeof value === 'number' ? value % perSecond : Number(value % BigInt(perSecond));
  const seconds = typeof value === 'number' ? (value - rest) / perSecond : Number(value / BigInt(perSecond));
  const nanosEach = 1e9 / perSecond;
  return rest < 0
    ? { seconds: seconds - 1, nanos: (rest + perSecond) * nanosEach }
    : { seconds, nanos: rest * nanosEach };
}

/** Returns the readable form of a decimal, UUID or duration. */
export function bytesJson(bytes: Uint8Array, logical: Logical, walk: Walk): JsonValue {
  if (logical.kind === 'uuid') return guidText(bytes);
  if (logical.kind === 'decimal') {
    if (bytes.length > NUMBER_LENGTH_MAX) throw walk.misfit(`The decimal has more than ${NUMBER_LENGTH_MAX} bytes.`);
    walk.spend(logical.scale >> 2);
    return formatDecimal({ unscaled: unscaledFromBytes(bytes), scale: logical.scale });
  }
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return Object.fromEntries(DURATION_PARTS.map((name, index) => [name, view.getUint32(4 * index, true)]));
}

/** Returns the raw value of a readable one. A raw value stays as it is. @throws MisfitError */
export function rawOf(value: unknown, type: AvroType, logical: Logical, walk: Walk): unknown {
  if (value instanceof Uint8Array) return value;
  if (logical.kind === 'decimal') return decimalBytes(value, logical, type.kind === 'fixed' ? type.size : 1, walk);
  if (logical.kind === 'duration') return durationBytes(value, walk);
  if (logical.kind === 'uuid') {
    if (typeof value === 'string' && /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value))
      return Buffer.from(value.replaceAll('-', ''), 'hex');
    throw walk.misfit('Expected a UUID such as "123e4567-e89b-12d3-a456-426614174000".');
  }
  if (typeof value !== 'string') return value;
  const instant = parseTimestamp(logical.kind === 'time' ? `1970-01-01T${value}` : value);
  if (instant === undefined || (logical.kind === 'date' && value.length !== 10))
    throw walk.misfit(`Expected a number, or a ${logical.kind} such as "${TIME_EXAMPLES[logical.kind]}".`);
  if (!('places' in logical)) return instant.seconds / 86_400;
  const part = instant.nanos / 10 ** (9 - logical.places);
  if (!Number.isInteger(part)) throw walk.misfit(`The time has more than the ${logical.places} places of its type.`);
  return toSafeNumber(BigInt(instant.seconds) * 10n ** BigInt(logical.places) + BigInt(part));
}

function decimalBytes(value: unknown, type: Logical & { kind: 'decimal' }, lengthMin: number, walk: Walk): Uint8Array {
  const unscaled = unscaledAt(decimalOf(value, walk), type.scale);
  if (unscaled === undefined) throw walk.misfit(`The decimal has more than the ${type.scale} places of its type.`);
  if (String(unscaled < 0n ? -unscaled : unscaled).length > type.precision)
    throw walk.misfit(`The decimal has more than the ${type.precision} digits of its type.`);
  return unscaledToBytes(unscaled, lengthMin);
}

function durationBytes(value: unknown, walk: Walk): Uint8Array {
  if (!isObject(value) || Object.keys(value).some((name) => !DURATION_PARTS.includes(name)))
    throw walk.misfit('Expected an object with months, days and milliseconds.');
  const view = new DataView(new ArrayBuffer(12));
  for (const [index, name] of DURATION_PARTS.entries())
    view.setUint32(4 * index, Number(integerOf(own(value, name) ?? 0, UINT32, walk)), true);
  return new Uint8Array(view.buffer);
}

/** Returns an example in the readable form. */
export function logicalSample({ kind }: Logical): JsonValue {
  if (kind === 'decimal') return '0';
  if (kind === 'uuid') return '00000000-0000-0000-0000-000000000000';
  return kind === 'duration' ? { months: 0, days: 0, milliseconds: 0 } : TIME_EXAMPLES[kind];
}
