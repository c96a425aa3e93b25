import { type KnownOptions, type Logger, warnOfUnknownOptions } from '@moldau/base';
import {
  type Assignment,
  type AssignmentOptions,
  type ConsumerOptions,
  type GroupOptions,
  isOfGroup,
  type ReadOptions,
} from './consumer-options.ts';
import type { MembershipOptions, RebalanceListener } from './group/membership-options.ts';

const FROM_BEGINNING = "use autoOffsetReset: 'earliest', which is the default, or 'latest'";
const FETCH_WAITS = 'records are delivered as they arrive; prefetchBytes limits how many are read ahead';

const READ_OPTIONS: KnownOptions<keyof ReadOptions> = {
  names: {
    key: true,
    value: true,
    prefetchBytes: true,
    onBadRecord: true,
    onOffsetOutOfRange: true,
    isolation: true,
    rack: true,
    history: true,
    signal: true,
  },
  renamed: {
    rackId: 'rack',
    isolationLevel: 'isolation',
    maxBytes: 'prefetchBytes',
    maxBytesPerPartition: 'prefetchBytes',
  },
  advice: {
    readUncommitted: "use isolation: 'read-uncommitted'",
    minBytes: FETCH_WAITS,
    maxWaitTimeInMs: FETCH_WAITS,
    maxInFlightRequests: FETCH_WAITS,
    allowAutoTopicCreation: 'create topics with admin.createTopics',
    retry: 'the consumer repeats its requests by itself; for a handler use retries of run',
    eachMessage: 'pass the handler to consumer.run',
    eachBatch: 'loop over consumer.batches()',
    concurrency: 'it is an option of consumer.run',
  },
};

const MEMBERSHIP_NAMES: KnownOptions<keyof MembershipOptions>['names'] = {
  group: true,
  topics: true,
  groupProtocol: true,
  autoOffsetReset: true,
  assignors: true,
  instanceId: true,
  leavesOnClose: true,
  autoCommit: true,
  autoCommitIntervalMs: true,
  sessionTimeoutMs: true,
  heartbeatIntervalMs: true,
  maxPollIntervalMs: true,
  metadataMaxAgeMs: true,
  listener: true,
};

const GROUP_OPTIONS: KnownOptions<keyof GroupOptions> = {
  names: { ...READ_OPTIONS.names, ...MEMBERSHIP_NAMES },
  renamed: {
    ...READ_OPTIONS.renamed,
    groupId: 'group',
    groupInstanceId: 'instanceId',
    enableAutoCommit: 'autoCommit',
    autoCommitThreshold: 'autoCommitIntervalMs',
    partitionAssigners: 'assignors',
    rebalanceTimeout: 'maxPollIntervalMs',
    from: 'autoOffsetReset',
  },
  advice: {
    ...READ_OPTIONS.advice,
    fromBeginning: FROM_BEGINNING,
    assignments: 'a consumer has either group and topics, or assignments',
    topicTimeoutMs: 'a member of a group waits for its topics without a limit',
  },
};

const ASSIGNMENTS_OPTIONS: KnownOptions<keyof AssignmentOptions> = {
  names: { ...READ_OPTIONS.names, assignments: true, until: true, topicTimeoutMs: true },
  renamed: { ...READ_OPTIONS.renamed },
  advice: {
    ...READ_OPTIONS.advice,
    ...Object.fromEntries(Object.keys(MEMBERSHIP_NAMES).map((name) => [name, 'it needs the option group'])),
    fromBeginning: "use from: 'earliest' in each assignment",
    from: 'it is a field of each assignment',
  },
};

const ASSIGNMENT_OPTIONS: KnownOptions<keyof Assignment> = {
  names: { topic: true, partition: true, from: true, leaderEpoch: true },
  advice: { offset: 'use from: OFFSET', fromBeginning: "use from: 'earliest'" },
};

const LISTENER_OPTIONS: KnownOptions<keyof RebalanceListener> = {
  names: { onAssigned: true, onRevoked: true, onLost: true },
  renamed: { onPartitionsAssigned: 'onAssigned', onPartitionsRevoked: 'onRevoked', onPartitionsLost: 'onLost' },
};

/** Logs the unknown options of a consumer. Those of the other kind of consumer count as unknown. */
export function warnOfConsumerOptions<K, V>(logger: Logger, options: ConsumerOptions<K, V>): void {
  // Without both, the program probably has another name for `group`.
  if (isOfGroup(options) || options.assignments === undefined) {
    warnOfUnknownOptions<Partial<GroupOptions<K, V>>>(logger, 'consumer', options, GROUP_OPTIONS);
  } else {
    warnOfUnknownOptions(logger, 'consumer', options, ASSIGNMENTS_OPTIONS);
    for (const each of [options.assignments].flat())
      warnOfUnknownOptions(logger, 'assignments', each, ASSIGNMENT_OPTIONS);
  }
  if (!isOfGroup(options)) return;
  // A listener may have state of its own.
  const callbacks = Object.entries(options.listener ?? {}).filter(([name]) => name.startsWith('on'));
  warnOfUnknownOptions<RebalanceListener>(logger, 'listener', Object.fromEntries(callbacks), LISTENER_OPTIONS);
}
