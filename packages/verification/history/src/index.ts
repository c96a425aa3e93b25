export {
  type CompactionVerdict,
  type CompactionViolationKind,
  checkCompaction,
  type SentValue,
} from './check-compaction.ts';
export { checkGroup, type GroupEvent, type GroupVerdict, type GroupViolationKind } from './check-group.ts';
export {
  checkHistory,
  type HistoryVerdict,
  type ReadRecord,
  type SendOutcome,
  type SentRecord,
  type Violation,
  type ViolationKind,
} from './check-history.ts';
export { checkTopics, type TopicChange, type TopicVerdict, type TopicViolationKind } from './check-topics.ts';
export { type Finding, Findings } from './findings.ts';
export { checkKeys, type KeyViolationKind, type KeyWrite } from './keys/check-keys.ts';
export { type KeyOperation, OPERATION_HEADER } from './keys/key-operation.ts';
export { keyInPartition, type Race, type RacedKey, Racer } from './keys/racer.ts';
