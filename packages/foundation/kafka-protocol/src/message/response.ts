import { errorNumber, MalformedBytesError } from '@moldau/base';
import { type DecodeLimits, RESPONSE_LIMITS } from '../codec/limits.ts';
import { WireReader } from '../codec/wire-reader.ts';
import type { Api, ResponseInput, ResponseOf } from '../definition/api.ts';
import { isFlexible, parseVersions } from '../definition/versions.ts';
import { apiVersions } from '../definitions/18-api-versions.ts';
import { compiledCodec, withErrorContext } from './compiled.ts';
import { framed } from './framed.ts';

const UNSUPPORTED_VERSION = errorNumber('UNSUPPORTED_VERSION');

/** Identifies the request that a response answers. */
export interface ResponseHeader {
  readonly apiVersion: number;
  readonly correlationId: number;
}

/**
 * Encodes a response with its size in front. Returns parts to write one after the other. Large record batches are not
 * copied but become parts of their own, so they must not change until the parts are written.
 *
 * @throws RequestError UNSUPPORTED_VERSION when the version cannot carry one of the values, INVALID_REQUEST when a
 * string is too long
 */
export function encodeResponse<A extends Api>(
  api: A,
  header: ResponseHeader,
  response: ResponseInput<A>,
): Uint8Array[] {
  const { apiVersion, correlationId } = header;
  const { encode } = compiledCodec(api, 'response', apiVersion);
  return framed((writer) => {
    writer.int32(correlationId);
    if (hasHeaderTags(api, apiVersion)) writer.unsignedVarint(0);
    encode(writer, response);
  });
}

/**
 * Encodes the response to an ApiVersions request in an unserved version. A client that is newer than this broker begins
 * with the newest version it knows. It gets a response of version 0, which every client can decode, with
 * UNSUPPORTED_VERSION and the served versions of ApiVersions, and asks again in one of those (KIP-511).
 */
export function encodeApiVersionsFallback(correlationId: number): Uint8Array[] {
  const { min, max } = parseVersions(apiVersions.versions);
  return encodeResponse(
    apiVersions,
    { apiVersion: 0, correlationId },
    { errorCode: UNSUPPORTED_VERSION, apiKeys: [{ apiKey: apiVersions.key, minVersion: min, maxVersion: max }] },
  );
}

/** Returns the correlation id of a response. @throws MalformedBytesError */
export function responseCorrelationId(frame: Uint8Array): number {
  const reader = new WireReader(frame, RESPONSE_LIMITS);
  return withErrorContext(reader, 'response header', () => reader.int32());
}

/**
 * Decodes the response to a request of this API and version. Extra bytes at the end are an error: they mean that broker
 * and client disagree about the format. The ApiVersions fallback is decoded too; its error code is UNSUPPORTED_VERSION.
 *
 * @throws MalformedBytesError
 */
export function decodeResponse<A extends Api>(
  api: A,
  apiVersion: number,
  frame: Uint8Array,
  limits: DecodeLimits = RESPONSE_LIMITS,
): ResponseOf<A> {
  const header = new WireReader(frame, limits);
  withErrorContext(header, 'response header', () => {
    header.int32();
    if (hasHeaderTags(api, apiVersion)) header.tags();
  });
  const body = frame.subarray(header.position);
  const version = isFallback(api, body) ? 0 : apiVersion;
  const { decode } = compiledCodec(api, 'response', version);
  const reader = new WireReader(body, limits);
  return withErrorContext(reader, `${api.name} response version ${version}`, () => {
    const response = decode(reader);
    if (reader.remaining > 0) throw new MalformedBytesError(`${reader.remaining} extra bytes follow the response`);
    return response;
  }) as ResponseOf<A>;
}

/**
 * Returns whether the response header ends with tagged fields (header version 1). ApiVersions never has them, because
 * its client does not yet know which versions the broker supports.
 */
function hasHeaderTags(api: Api, version: number): boolean {
  return isFlexible(api, version) && api.key !== apiVersions.key;
}

/** Recognizes the fallback by its error code, which is the first field in every version of ApiVersions. */
function isFallback(api: Api, body: Uint8Array): boolean {
  return api.key === apiVersions.key && body[0] === 0 && body[1] === UNSUPPORTED_VERSION;
}
