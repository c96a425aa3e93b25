import { assert, MalformedBytesError } from '@moldau/base';
import { compileDecoder, type Decode } from '../codec/decoder.ts';
import { compileEncoder } from '../codec/encoder.ts';
import type { Encode } from '../codec/encoding.ts';
import { type DecodeLimits, REQUEST_LIMITS } from '../codec/limits.ts';
import { WireReader } from '../codec/wire-reader.ts';
import { WireWriter } from '../codec/wire-writer.ts';
import type { Fields } from '../definition/field.ts';
import type { InputOf, StructOf } from '../definition/types.ts';
import { consumerAssignment, consumerSubscription } from '../definitions/consumer-protocol.ts';
import { withErrorContext } from './compiled.ts';

/**
 * Highest version of the consumer protocol, which travels inside the bytes that JoinGroup and SyncGroup carry: a 16-bit
 * version, then the structure. The broker does not interpret these bytes. Clients read what other clients wrote, so
 * decoding is more lenient than for requests: a higher version is decoded as the highest known one, and extra bytes are
 * ignored.
 */
export const CONSUMER_PROTOCOL_VERSION_MAX = 3;

export type ConsumerSubscription = StructOf<typeof consumerSubscription>;
export type ConsumerSubscriptionInput = InputOf<typeof consumerSubscription>;
export type ConsumerAssignment = StructOf<typeof consumerAssignment>;
export type ConsumerAssignmentInput = InputOf<typeof consumerAssignment>;

interface Codec {
  readonly encode: Encode;
  readonly decode: Decode;
}

const SUBSCRIPTION = compileAll(consumerSubscription, 'ConsumerSubscription');
const ASSIGNMENT = compileAll(consumerAssignment, 'ConsumerAssignment');

function compileAll(fields: Fields, name: string): readonly Codec[] {
  return Array.from({ length: CONSUMER_PROTOCOL_VERSION_MAX + 1 }, (_, version) => {
    const wire = { version, flexible: false };
    return { encode: compileEncoder(fields, wire, name), decode: compileDecoder(fields, wire, name) };
  });
}

export function encodeConsumerSubscription(version: number, subscription: ConsumerSubscriptionInput): Uint8Array {
  return encode(SUBSCRIPTION, version, subscription);
}

/** @throws MalformedBytesError */
export function decodeConsumerSubscription(bytes: Uint8Array, limits?: DecodeLimits): ConsumerSubscription {
  return decode(SUBSCRIPTION, bytes, { limits, what: 'consumer subscription' }) as ConsumerSubscription;
}

export function encodeConsumerAssignment(version: number, assignment: ConsumerAssignmentInput): Uint8Array {
  return encode(ASSIGNMENT, version, assignment);
}

/** @throws MalformedBytesError */
export function decodeConsumerAssignment(bytes: Uint8Array, limits?: DecodeLimits): ConsumerAssignment {
  return decode(ASSIGNMENT, bytes, { limits, what: 'consumer assignment' }) as ConsumerAssignment;
}

function encode(codecs: readonly Codec[], version: number, value: object): Uint8Array {
  const writer = new WireWriter();
  writer.int16(version);
  codecAt(codecs, version).encode(writer, value);
  return writer.whole();
}

interface Reading {
  readonly limits: DecodeLimits | undefined;
  readonly what: string;
}

function decode(codecs: readonly Codec[], bytes: Uint8Array, { limits = REQUEST_LIMITS, what }: Reading): unknown {
  const reader = new WireReader(bytes, limits);
  return withErrorContext(reader, what, () => {
    const version = reader.int16();
    if (version < 0) throw new MalformedBytesError(`the version is negative: ${version}`);
    // Some clients write version 1 or higher and then the structure of version 0, which then uses up all bytes.
    const first = new WireReader(bytes.subarray(reader.position), limits);
    const oldest = codecAt(codecs, 0).decode(first);
    if (first.remaining === 0) return oldest;
    return codecAt(codecs, Math.min(version, CONSUMER_PROTOCOL_VERSION_MAX)).decode(reader);
  });
}

function codecAt(codecs: readonly Codec[], version: number): Codec {
  const codec = codecs[version];
  assert(codec !== undefined, 'the version must be one that the consumer protocol has', { version });
  return codec;
}
