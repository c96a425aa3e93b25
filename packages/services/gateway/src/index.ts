export { resentGroupOf } from '@moldau/records';
export type * from './admin/admin-types.ts';
export { Gaps } from './admin/views/gaps.ts';
export { noteUnknownLag } from './admin/views/group-summaries.ts';
export { describeTarget, LetterReaders, type LetterTarget, readerNames } from './admin/views/letter-readers.ts';
export { queueConfigs } from './admin/views/queue-summaries.ts';
export { plumbingTopics } from './admin/views/topic-configs.ts';
export { hasRecord, jobIdOfLetter, type Letter, Letters } from './dead-letters/letters.ts';
export {
  checkMayDiscard,
  type Destination,
  discard,
  type LetterSender,
  openSender,
  partitionIn,
  resend,
} from './dead-letters/resend.ts';
export { type LetterFilter, readRanges } from './dead-letters/resent-ranges.ts';
export { ReusedIds } from './dead-letters/reused-ids.ts';
export { clearSettled, deletedQueues } from './dead-letters/settled-letters.ts';
export { Masking, type MaskRule, MaskRuleError } from './decode/masking.ts';
export { RecordDecoder } from './decode/record-decoder.ts';
export type { DecodedPart, DecodedRecord, Format } from './decode/shapes.ts';
export { type Gateway, type GatewayOptions, startGateway } from './gateway.ts';
export { type GatewayApp, type GatewayAppOptions, gatewayApp, type RouteCall } from './gateway-app.ts';
export type { KeyHistory, KeyRecord } from './keys/shapes.ts';
export type { SchemaSample } from './produce/sample-route.ts';
export { FilterFailure } from './scan/filter/filter-record.ts';
export type { FilterError, ScanEnd, ScanEvent, ScanProgress, ScanStart } from './scan/shapes.ts';
