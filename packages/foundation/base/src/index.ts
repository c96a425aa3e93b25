export { type AbortSignalLike, PureAbortController } from './abort.ts';
export { hostIncludes, hostKey, isSubnet } from './acl-host.ts';
export {
  dialAddress,
  formatAddress,
  type HostAndPort,
  isDialable,
  isIpAddress,
  isLoopback,
  parseAddress,
} from './address.ts';
export { bytesText, counted, durationText } from './amounts.ts';
export { assert, InvariantError, present, unreachable } from './assert.ts';
export { Backoff, type BackoffBounds, DoublingDelay, exponentialBackoffMs, withJitter } from './backoff.ts';
export { base64Decode, base64Encode } from './bytes/base64.ts';
export { checkedText, encodeChecked, isBytes, textProblem } from './bytes/checked.ts';
export { byteLength, bytesEqual, concatBytes, ownBytes } from './bytes/concat.ts';
export { crc32c, joinCrc32c } from './bytes/crc32c.ts';
export { pooledBytes } from './bytes/pooled-bytes.ts';
export { readUpTo } from './bytes/read-up-to.ts';
export { ByteReader, MalformedBytesError } from './bytes/reader.ts';
export { release } from './bytes/release.ts';
export { chunkedUtf8Encoder, utf8Decode, utf8DecodeLossy, utf8Encode } from './bytes/utf8.ts';
export { ByteWriter, varlongSize } from './bytes/writer.ts';
export { canonicalIp, peerHost } from './canonical-ip.ts';
export { parseByteRate, unitExamples, withoutUnit } from './config-units.ts';
export {
  configConflict,
  conflictText,
  offsetConflict,
  quotaConflict,
  replicasConflict,
  topicConflict,
  userConflict,
  userVersion,
  userVersionConflict,
} from './conflicts.ts';
export { CONNECTION_LIMITS, ConnectionCount, type ConnectionLimits } from './connection-limit.ts';
export * from './decimal.ts';
export { DAY_MS, HOUR_MS, parseDurationMs } from './duration.ts';
export * from './errors.ts';
export { Fifo } from './fifo.ts';
export { getOrCreate } from './get-or-create.ts';
export * from './ids.ts';
export { ENCODINGS, type Encoding, inUtf8, textChunks, textIn, utf8Text } from './input/encodings.ts';
export { InputError } from './input/input-error.ts';
export { type JsonPart, jsonPartBytes, jsonRecordOf } from './input/json-record.ts';
export { lines, linesByChunk } from './input/lines.ts';
export { quoted, shortened } from './input/shortened.ts';
export { bytesOfString } from './input/string-bytes.ts';
export { unixMsProblem } from './input/unix-ms.ts';
export { INT32_MAX } from './int32.ts';
export { isError } from './is-error.ts';
export { parseIsoTime, parsePrintedTime } from './iso-time.ts';
export { indentJson } from './json/indent-json.ts';
export { checkedJsonText, jsonPathText, jsonTextOrLoss } from './json/json-loss.ts';
export { childTexts, memberTexts, stringEnd, tokenAt, valueEnd, withoutComments } from './json/json-tokens.ts';
export { type JsonReadings, parseJsonReadings } from './json/large-integers.ts';
export { isOpaque } from './json/opaque.ts';
export { setOwnProperty } from './json/own-property.ts';
export {
  isShallow,
  JSON_DEPTH_MAX,
  type Json,
  JsonError,
  type JsonNumbers,
  lineAndColumn,
  parseJson,
  parsePlainJson,
} from './json/parse-json.ts';
export { bigintsAsText, deeplyStringifiable, isStringifiable, stringifiable } from './json/stringifiable.ts';
export { classOf, kindOf, numberOrKind } from './kind-of.ts';
export { letterTopicsOf } from './letter-topics.ts';
export { LogThrottle } from './log-throttle.ts';
export { counter, gauge, type MetricSample, type MetricsSource } from './metrics.ts';
export { aclSlip, nameSlip, quotaSlip, userSlip } from './name-slips.ts';
export { nearestName } from './nearest-name.ts';
export {
  type IdentityProvider,
  issuerSpellings,
  ownAudienceAdvice,
  providerAt,
  providerWithDefaultAudience,
} from './oauth/identity-providers.ts';
export { type ClaimRules, type Claims, claimAt, judgeClaims } from './oauth/token-claims.ts';
export * from './object-storage.ts';
export { SINK_OFFSET_PREFIX, STREAMS_OFFSET_PREFIX } from './offset-marks.ts';
export { partitionPoint } from './partition-point.ts';
export { hasPlumbingSuffix, PLUMBING_SEGMENT_BYTES, plumbingOwner } from './plumbing-topics.ts';
export type {
  ByteListener,
  ByteListenOptions,
  ByteStream,
  ByteStreamEvents,
  ByteStreams,
} from './ports/byte-streams.ts';
export { type Checksum, pureChecksum } from './ports/checksum.ts';
export type { Clock } from './ports/clock.ts';
export { type Compression, ExpansionError, type Lz4BlockDecoder, type NativeCodec } from './ports/compression.ts';
export { type Crypto, ENCRYPTION_TAG_BYTES, type HashName, type LoginCrypto } from './ports/crypto.ts';
export * from './ports/disk.ts';
export type { KeyValueChange, KeyValueStore } from './ports/key-value-store.ts';
export { ListenError } from './ports/listen-error.ts';
export type { LogFields, Logger, LogLevel, LogThreshold } from './ports/logger.ts';
export * from './ports/object-store.ts';
export type { Ports } from './ports/ports.ts';
export type { ProcessNote, ProcessNotes } from './ports/process-notes.ts';
export { type Random, randomFraction, randomInteger } from './ports/random.ts';
export type * from './ports/record-validator.ts';
export * from './ports/rpc.ts';
export * from './ports/rpc-admission.ts';
export { boundedDelayMs, type Timer, type Timers, yieldToIo } from './ports/timers.ts';
export type { TlsClientOptions, TlsVersion } from './ports/tls.ts';
export type { TokenVerdict, TokenVerifier } from './ports/token-verifier.ts';
export { ANONYMOUS_PRINCIPAL, userPrincipal } from './principal.ts';
export { printable, printableLines } from './printable.ts';
export { listValue, type Property, readProperties } from './properties.ts';
export { letterBytesMax, QUEUE_RULE_RANGES } from './queue-limits.ts';
export { parseQuota } from './quota-values.ts';
export { RecentlyUsed } from './recently-used.ts';
export { checkCount, type Denial, enforce } from './request-checks.ts';
export { RAISE_LEVEL_COMMAND, requiredLevel } from './required-level.ts';
export { SCRAM_ITERATIONS_MAX, SCRAM_ITERATIONS_MIN, type ScramKeys, scramKeys } from './scram-keys.ts';
export { Semaphore } from './semaphore.ts';
export * from './series/cells.ts';
export { type LagTrend, lagTrend, TREND_STEPS } from './series/lag-trend.ts';
export * from './series/series.ts';
export { splitBySize } from './split-by-size.ts';
export {
  clockText,
  dateText,
  fractionText,
  type Instant,
  parseTimestamp,
  timestampText,
  utcText,
} from './time-text.ts';
export { TokenBucket } from './token-bucket.ts';
export { type TopicCompaction, topicCompaction } from './topic-compaction.ts';
export { topicNameProblem } from './topic-name.ts';
export { TransientSet } from './transient-set.ts';
export { findUnknownOption, type KnownOptions, type OptionName, warnOfUnknownOptions } from './unknown-options.ts';
export { isUuid, randomUuid, uuidFromBytes, uuidToBytes } from './uuid.ts';
export { abortable, sleep, withTimeout } from './waiting.ts';
export { WorkQueues } from './work-queues.ts';
export { WrappingNumbers } from './wrapping-numbers.ts';
