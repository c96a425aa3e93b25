import { assert, MalformedBytesError, utf8Encode } from '@moldau/base';
import { CLIENT_ID_BYTES_MAX, type DecodeLimits, REQUEST_LIMITS } from '../codec/limits.ts';
import { WireReader } from '../codec/wire-reader.ts';
import type { WireWriter } from '../codec/wire-writer.ts';
import type { Api, RequestInput, RequestOf } from '../definition/api.ts';
import { inVersions, isFlexible } from '../definition/versions.ts';
import { apiVersions } from '../definitions/18-api-versions.ts';
import type { ApiTable } from './api-table.ts';
import { compiledCodec, withErrorContext } from './compiled.ts';
import { framed } from './framed.ts';

/**
 * The header of every request. Version 1 has the fields below; version 2, for flexible requests, adds tagged fields,
 * none of which is known.
 *
 *     i16  API key
 *     i16  API version
 *     i32  correlation id
 *     i16  length of the client id (-1: null), client id
 *     tagged fields
 */
export interface RequestHeader {
  readonly apiKey: number;
  readonly apiVersion: number;
  /** Chosen by the client and repeated in the response. */
  readonly correlationId: number;
  readonly clientId: string | null;
}

/** A request with a decoded header. */
export type OpenedRequest =
  | {
      readonly kind: 'request';
      readonly header: RequestHeader;
      readonly api: Api;
      /** Input of {@link decodeRequest}. */
      readonly body: Uint8Array;
    }
  /** ApiVersions in an unserved version. It gets a response, see `encodeApiVersionsFallback`. */
  | { readonly kind: 'unserved-api-versions'; readonly header: RequestHeader }
  /**
   * Another unserved API or version. The broker closes the connection, as it has no response that the client could
   * decode.
   */
  | { readonly kind: 'unserved'; readonly header: RequestHeader };

/**
 * Decodes the header of a request and determines whether its body can be decoded.
 *
 * @param frame a frame from the frame splitter
 * @param apis the served APIs
 * @throws MalformedBytesError
 */
export function openRequest(frame: Uint8Array, apis: ApiTable): OpenedRequest {
  const reader = new WireReader(frame, REQUEST_LIMITS);
  const header = withErrorContext(reader, 'request header', () => readHeader(reader));
  const api = apis.find(header.apiKey);
  if (api === undefined || !inVersions(api.versions, header.apiVersion)) {
    return { kind: api === apiVersions ? 'unserved-api-versions' : 'unserved', header };
  }
  if (isFlexible(api, header.apiVersion)) withErrorContext(reader, 'request header', () => reader.tags());
  return { kind: 'request', header, api, body: frame.subarray(reader.position) };
}

function readHeader(reader: WireReader): RequestHeader {
  const apiKey = reader.int16();
  const apiVersion = reader.int16();
  const correlationId = reader.int32();
  const length = reader.int16();
  if (length < -1) throw new MalformedBytesError(`the client id has the length ${length}`);
  return {
    apiKey,
    apiVersion,
    correlationId,
    clientId: length === -1 ? null : reader.text(length, CLIENT_ID_BYTES_MAX),
  };
}

/**
 * Decodes the body of a request whose API and version {@link openRequest} returned. Ignores extra bytes at the end, as
 * Kafka does: librdkafka 2.16 appends one to AlterUserScramCredentials.
 *
 * @throws MalformedBytesError
 */
export function decodeRequest<A extends Api>(
  api: A,
  version: number,
  body: Uint8Array,
  limits: DecodeLimits = REQUEST_LIMITS,
): RequestOf<A> {
  const { decode } = compiledCodec(api, 'request', version);
  const reader = new WireReader(body, limits);
  return withErrorContext(reader, `${api.name} request version ${version}`, () => decode(reader)) as RequestOf<A>;
}

/**
 * Encodes a request with its size in front. Returns parts to write one after the other.
 *
 * @throws RequestError UNSUPPORTED_VERSION when the version cannot carry one of the values, INVALID_REQUEST when a
 * string is too long
 */
export function encodeRequest<A extends Api>(
  api: A,
  header: Omit<RequestHeader, 'apiKey'>,
  request: RequestInput<A>,
): Uint8Array[] {
  const { apiVersion, correlationId, clientId } = header;
  const { encode } = compiledCodec(api, 'request', apiVersion);
  return framed((writer) => {
    writer.int16(api.key).int16(apiVersion).int32(correlationId);
    writeClientId(writer, clientId);
    if (isFlexible(api, apiVersion)) writer.unsignedVarint(0);
    encode(writer, request);
  });
}

function writeClientId(writer: WireWriter, clientId: string | null): void {
  if (clientId === null) {
    writer.int16(-1);
    return;
  }
  const bytes = utf8Encode(clientId);
  assert(bytes.length <= CLIENT_ID_BYTES_MAX, 'a client id must not exceed the limit', { bytes: bytes.length });
  writer.int16(bytes.length).bytes(bytes);
}
