import { INT32_MAX } from '@moldau/base';
import { checkChoice, checkList, checkText } from '../../base/checks.ts';
import { MoldauError } from '../../base/errors.ts';
import { checkTopicName } from '../../base/topic-name.ts';
import type { OffsetReset } from '../fetch/start-position.ts';
import type { AssignorName } from './assignor.ts';
import { cooperativeStickyAssignor } from './cooperative-sticky-assignor.ts';
import { asCustom, type CustomAssignor } from './custom-assignor.ts';
import type { GroupProtocolName, MembershipOptions, RebalanceListener } from './membership-options.ts';
import { rangeAssignor } from './range-assignor.ts';

const ASSIGNORS: Readonly<Record<AssignorName, CustomAssignor>> = {
  range: asCustom(rangeAssignor),
  'cooperative-sticky': asCustom(cooperativeStickyAssignor),
};

const DEFAULT_ASSIGNORS: readonly AssignorName[] = ['cooperative-sticky'];

/** Options with their defaults. */
export interface ClientGroupSettings {
  readonly groupProtocol: GroupProtocolName;
  readonly groupId: string;
  readonly topics: MembershipOptions['topics'];
  /** Empty if it is not a static member. */
  readonly instanceId: string;
  readonly leavesOnClose: boolean;
  readonly assignors: readonly CustomAssignor[];
  /** Assignors to offer if the group supports none of `assignors`. Empty if there is no such fallback. */
  readonly assignorsElse: readonly CustomAssignor[];
  readonly isCooperative: boolean;
  readonly autoOffsetReset: OffsetReset;
  readonly autoCommit: boolean;
  readonly autoCommitIntervalMs: number;
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly maxPollIntervalMs: number;
  readonly metadataMaxAgeMs: number;
  readonly listener: RebalanceListener;
}

/** Largest timeout. Requests have 32 bits for it. */
const TIMEOUT_MS_MAX = INT32_MAX;

/** @throws MoldauError INVALID_ARGUMENT */
export function groupSettings(options: MembershipOptions): ClientGroupSettings {
  const { group, topics, assignors = DEFAULT_ASSIGNORS, instanceId = '', autoOffsetReset = 'earliest' } = options;
  checkText('the name of a group', group);
  checkText('instanceId', instanceId);
  if (group === '') throw invalid('the name of a group must not be empty');
  if (!(topics instanceof RegExp || typeof topics === 'function')) {
    checkList('topics', topics);
    if (topics.length === 0) throw invalid('a group member needs at least one topic');
    for (const topic of topics) checkTopicName(topic);
  }
  if (options.instanceId === '') throw invalid('instanceId must not be empty');
  const groupProtocol = options.groupProtocol ?? 'classic';
  if (groupProtocol !== 'classic' && groupProtocol !== 'consumer')
    throw invalid(`groupProtocol must be classic or consumer, not ${String(groupProtocol)}`);
  for (const name of ['assignors', 'sessionTimeoutMs', 'heartbeatIntervalMs'] as const) {
    if (groupProtocol === 'consumer' && options[name] !== undefined)
      throw invalid(`${name} is a setting of the brokers with groupProtocol 'consumer': leave it out`);
  }
  checkList('assignors', assignors);
  if (assignors.length === 0) throw invalid('assignors must not be empty');
  const ways = assignors.map(assignorOf);
  if (typeof autoOffsetReset === 'object')
    checkTime('autoOffsetReset.durationMs', autoOffsetReset.durationMs, Infinity);
  else checkChoice('autoOffsetReset', autoOffsetReset, ['earliest', 'latest', 'none']);
  checkChoice('autoCommit', options.autoCommit, [true, false]);
  const settings = {
    groupProtocol,
    groupId: group,
    topics,
    instanceId,
    leavesOnClose: options.leavesOnClose === true,
    assignors: ways,
    assignorsElse: options.assignors === undefined ? [ASSIGNORS['cooperative-sticky'], ASSIGNORS.range] : [],
    isCooperative: ways.every(({ isCooperative }) => isCooperative),
    autoOffsetReset,
    autoCommit: options.autoCommit ?? true,
    autoCommitIntervalMs: options.autoCommitIntervalMs ?? 5_000,
    sessionTimeoutMs: options.sessionTimeoutMs ?? 45_000,
    heartbeatIntervalMs: options.heartbeatIntervalMs ?? 3_000,
    maxPollIntervalMs: options.maxPollIntervalMs ?? 300_000,
    metadataMaxAgeMs: options.metadataMaxAgeMs ?? 30_000,
    listener: options.listener ?? {},
  };
  for (const name of ['autoCommitIntervalMs', 'sessionTimeoutMs', 'maxPollIntervalMs', 'metadataMaxAgeMs'] as const) {
    checkTime(name, settings[name], TIMEOUT_MS_MAX);
  }
  // Two heartbeats may be lost without a session timeout.
  checkTime('heartbeatIntervalMs', settings.heartbeatIntervalMs, Math.floor(settings.sessionTimeoutMs / 3));
  return settings;
}

function assignorOf(wanted: AssignorName | CustomAssignor): CustomAssignor {
  if (typeof wanted !== 'object' || wanted === null) {
    const assignor = ASSIGNORS[wanted];
    if (assignor !== undefined) return assignor;
    throw invalid(`there is no assignor ${wanted}: choose from ${Object.keys(ASSIGNORS).join(', ')}`);
  }
  const hasName = typeof wanted.name === 'string' && wanted.name !== '';
  if (hasName && typeof wanted.userData === 'function' && typeof wanted.assign === 'function') return wanted;
  throw invalid('an assignor needs a name, and the functions userData and assign');
}

function checkTime(name: string, timeMs: number, most: number): void {
  if (Number.isSafeInteger(timeMs) && timeMs >= 1 && timeMs <= most) return;
  const bound = most === Infinity ? '' : `, at most ${most}`;
  throw invalid(`${name} is in whole ms from 1${bound}, not ${timeMs}`);
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
