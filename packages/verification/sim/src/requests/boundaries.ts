/** The values at the edges of each type, and how they get into a valid request. */
import { present, randomInteger, randomUuid, unreachable, utf8Encode } from '@moldau/base';
import { ZERO_UUID } from '@moldau/kafka-protocol';
import type { SimRandom } from '@moldau/sim-host';
import { INTEGER_RANGES, type IntegerKind, isMessage, type Message, type Shape } from './shape.ts';

/** Every usual name of a topic, a group and a transactional id begins with this. */
export const NAME_PREFIX = 'any-';
export const INTERNAL_TOPICS: readonly string[] = ['__consumer_offsets', '__transaction_state', '__share_group_state'];

/** Boundary values of integers. The Kafka protocol sends the two extreme safe integers as -2^63 and 2^63-1. */
const INTEGERS = [-3, -2, -2, -1, -1, 0, 0, 1, 2, 3, 2 ** 15 - 2, 2 ** 15 - 1, 2 ** 15, 2 ** 16]
  .concat([31, 32, 53].flatMap((bits) => [-(2 ** bits), 2 ** bits - 2, 2 ** bits - 1, 2 ** bits]))
  .concat([2 - 2 ** 53, 8.64e15 + 1]);
const DOUBLES = [Number.NaN, Infinity, -Infinity, -1, 0, Number.MIN_VALUE, 1e-9, 0.5, 1, 2 ** 31, 2 ** 63, 1e308];
const ODD_TEXTS = ['', '', ' ', '.', '..', '*', '\0', '\n', '/../a', ',', ':', '=', '%', '\ud800', '\ufeff', '😀', 'é']
  .concat(['__proto__', 'constructor', '(', '[', '\\', '.*', '(.*)*(.*)*!', 'a{99999}', '-1', '0', 'NaN', 'User:*'])
  .concat([...INTERNAL_TOPICS, '__cluster_metadata', ZERO_UUID]);
/** Around the limits of topic names, of ids of members, of Kafka's strings, and of 16 bits. */
const TEXT_LENGTHS = [249, 250, 256, 1024, 1025, 32_730, 32_767, 32_768, 70_000];
const BYTES_LENGTHS = [0, 0, 1, 2, 61, 32_768, 70_000];
const COPIES = [2, 2, 2, 3, 40];
/** Sizes of very long lists: above the usual limits of handlers, and above the arguments that a call can have. */
const CROWDS = [1_001, 10_001, 130_000];
const CROWD_SHARE = 0.002;
const CROWD_VALUE_MAX = 100;

/** One value of a request. */
interface Place {
  readonly shape: Shape;
  readonly value: unknown;
  readonly set: (value: unknown) => void;
}

export function oneOf<T>(random: SimRandom, values: readonly T[]): T {
  return present(values[randomInteger(random, 0, values.length)], 'a value to draw');
}

/** Changes one value of the request to a boundary. */
export function pushToBoundary(random: SimRandom, shape: Shape, request: Message): void {
  const places = [...placesIn(shape, request)];
  if (places.length === 0) return;
  const place = oneOf(random, places);
  place.set(place.shape.isOptional && random.chance(0.2) ? null : boundaryOf(random, place.shape, place.value));
}

function* placesIn(shape: Shape, value: unknown): Generator<Place> {
  if (shape.kind === 'struct' && isMessage(value)) {
    for (const [name, field] of Object.entries(shape.fields)) {
      const set = (next: unknown): void => {
        value[name] = next;
      };
      if (field.kind !== 'struct' || field.isOptional) yield { shape: field, value: value[name], set };
      yield* placesIn(field, value[name]);
    }
  } else if (shape.kind === 'union' && isMessage(value)) {
    yield* placesIn(present(shape.cases[String(value['kind'])], 'the case of a union'), value['value']);
  } else if (shape.kind === 'list' && Array.isArray(value)) {
    // The first and the last element stand for all.
    for (const index of new Set(value.length === 0 ? [] : [0, value.length - 1])) {
      const set = (next: unknown): void => void value.splice(index, 1, next);
      if (shape.of.kind !== 'struct') yield { shape: shape.of, value: value[index], set };
      yield* placesIn(shape.of, value[index]);
    }
  }
}

function boundaryOf(random: SimRandom, shape: Shape, value: unknown): unknown {
  switch (shape.kind) {
    case 'int8':
    case 'int16':
    case 'uint16':
    case 'int32':
    case 'uint32':
    case 'int64':
      return clamp(shape.kind, boundaryInteger(random, typeof value === 'number' ? value : 0));
    case 'double':
      return oneOf(random, DOUBLES);
    case 'bool':
      return value !== true;
    case 'uuid':
      return random.chance(0.5) ? ZERO_UUID : randomUuid(random);
    case 'string':
      return boundaryText(random, typeof value === 'string' ? value : '');
    case 'bytes':
      return boundaryBytes(random, value instanceof Uint8Array ? value : new Uint8Array(0));
    case 'choice':
      return oneOf(random, shape.values);
    case 'union':
      return null;
    case 'map':
      return new Map([[boundaryText(random, ''), boundaryText(random, '')]]);
    case 'list': {
      const [first] = Array.isArray(value) ? value : [];
      if (first === undefined) return [boundaryOf(random, shape.of, undefined)];
      if (random.chance(CROWD_SHARE)) return crowdOf(random, shape.of, first);
      return random.chance(0.35) ? [] : Array.from({ length: oneOf(random, COPIES) }, () => copyOf(first));
    }
    case 'struct':
      return Object.fromEntries(
        Object.entries(shape.fields).map(([name, field]) => [name, boundaryOf(random, field, undefined)]),
      );
    default:
      return unreachable(shape);
  }
}

/** Returns a boundary of any integer type, or a neighbour of the value. */
export function boundaryInteger(random: SimRandom, value: number): number {
  return clamp('int64', random.chance(0.2) ? value + oneOf(random, [-1, 1]) : oneOf(random, INTEGERS));
}

export function clamp(kind: IntegerKind, value: number): number {
  const [min, max] = INTEGER_RANGES[kind];
  return Math.min(Math.max(value, min), max);
}

/** Most results begin with the value, so that an ACL for a prefix still allows them. */
export function boundaryText(random: SimRandom, value: string): string {
  if (random.chance(0.4)) return oneOf(random, ODD_TEXTS);
  if (random.chance(0.4)) return value + oneOf(random, ODD_TEXTS);
  return value.padEnd(oneOf(random, TEXT_LENGTHS), random.chance(0.8) ? 'a' : '€');
}

function boundaryBytes(random: SimRandom, value: Uint8Array): Uint8Array {
  if (value.length === 0 || random.chance(0.4))
    return new Uint8Array(oneOf(random, BYTES_LENGTHS)).fill(oneOf(random, [0, 0x7f, 0x80, 0xff]));
  const at = randomInteger(random, 0, value.length);
  return random.chance(0.3) ? value.slice(0, at) : value.slice().fill(oneOf(random, [0, 0x7f, 0x80, 0xff]), at, at + 4);
}

/** Returns many copies of an element. In half of the crowds, their partitions or their names differ. */
function crowdOf(random: SimRandom, shape: Shape, element: unknown): unknown[] {
  const varied = oneOf(random, ['int32', 'string', 'none', 'none']);
  const copy = (of: Shape, value: unknown, index: number): unknown => {
    if (of.kind === 'list' && Array.isArray(value)) return value.slice(0, 1).map((each) => copy(of.of, each, index));
    if (of.kind === 'struct' && isMessage(value))
      return Object.fromEntries(
        Object.entries(of.fields).map(([name, field]) => [name, copy(field, value[name], index)]),
      );
    if (value instanceof Uint8Array) return value.subarray(0, CROWD_VALUE_MAX);
    if (typeof value !== 'string') return of.kind === varied && value === 0 ? index : value;
    return value.slice(0, CROWD_VALUE_MAX) + (of.kind === varied && value.startsWith(NAME_PREFIX) ? `-${index}` : '');
  };
  return Array.from({ length: oneOf(random, CROWDS) }, (_, index) => copy(shape, element, index));
}

function copyOf(value: unknown): unknown {
  return mapLeaves(value, (leaf) => leaf);
}

/** Returns the request as its codec takes it: Kafka's strings are cut to their limit, and gRPC has no null. */
export function sendable(request: unknown, protocol: 'kafka' | 'grpc'): unknown {
  if (protocol === 'grpc') return mapLeaves(request, (leaf) => leaf ?? undefined);
  return mapLeaves(request, (leaf) => (typeof leaf === 'string' ? cut(leaf, 32_767) : leaf));
}

export function cut(text: string, bytesMax: number): string {
  if (text.length * 3 <= bytesMax) return text;
  const start = text.slice(0, bytesMax);
  return utf8Encode(start).length <= bytesMax ? start : text.slice(0, Math.floor(bytesMax / 3));
}

function mapLeaves(value: unknown, change: (leaf: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((each) => mapLeaves(each, change));
  if (!isMessage(value)) return change(value);
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, mapLeaves(each, change)]));
}
