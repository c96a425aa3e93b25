import { errorCodeFromNumber, NO_ERROR, randomUuid } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import { backoffMs, delay, LinkedAbortController } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { KnownTopic } from '../../core/cluster/cluster-metadata.ts';
import { Coordinator, type CoordinatorOptions } from '../../core/cluster/coordinator/coordinator.ts';
import { groupError } from '../../core/cluster/coordinator/group-errors.ts';
import { SHARE_HEARTBEAT, type ShareHeartbeatResponse } from '../../core/kafka/calls/share-calls.ts';
import { shareGroupsUnsupported } from './share-stream.ts';
import type { WorkerOptions, WorkerSettings } from './worker-options.ts';
import type { GroupOfTopic, WorkerProtocol } from './worker-protocol.ts';

const JOIN_EPOCH = 0;
const LEAVE_EPOCH = -1;
const HEARTBEAT_TIMEOUT_MS = 10_000;
/** Timeout of leaving the group. A member that cannot leave is removed when its session ends. */
const LEAVE_TIMEOUT_MS = 2_000;
/**
 * Heartbeat interval of a member without partitions. Kafka prepares the state of a new group after its first heartbeat.
 */
const UNASSIGNED_INTERVAL_MS = 500;

/**
 * A worker over the Kafka protocol (KIP-932). It joins its share group, whose coordinator assigns partitions. They need
 * no handover, because several members may read the same one.
 */
export class KafkaProtocol implements WorkerProtocol {
  readonly memberId: string;
  readonly hasOffers = false;
  readonly #source: ClientParts;
  readonly #topic: string;
  readonly #coordinator: Coordinator;
  readonly #aborter = new LinkedAbortController();
  #epoch = JOIN_EPOCH;
  /** Partitions by topic id. */
  #assigned: ReadonlyMap<string, ReadonlySet<number>> = new Map();

  constructor(source: ClientParts, { group, topic }: GroupOfTopic) {
    this.memberId = randomUuid(source.ports.random);
    this.#source = source;
    this.#topic = topic;
    this.#coordinator = new Coordinator(source, group);
  }

  adapt(settings: WorkerSettings, given: Pick<WorkerOptions, 'backoff' | 'from'>): WorkerSettings {
    const { firstMs, maxMs } = settings.backoff;
    if (given.backoff !== undefined && Math.min(firstMs, maxMs) > 0)
      throw needsGrpc('backoff', 'delay a failed record');
    if (given.from === 'latest') throw needsGrpc("from: 'latest'", 'start a group at the end without missing jobs');
    if (settings.orderBy !== undefined) throw needsGrpc('orderBy', 'declare an order');
    return { ...settings, backoff: { firstMs: 0, maxMs } };
  }

  /** The setup changes only the group and its dead-letter topic, so it binds no topic. */
  checkRights(): Promise<void> {
    return Promise.resolve();
  }

  /** The configs of the group decide its start, in every partition. */
  start({ partitionCount }: KnownTopic, onStarted: (partitions: readonly number[]) => void): Promise<boolean> {
    onStarted(Array.from({ length: partitionCount }, (_, partition) => partition));
    return Promise.resolve(false);
  }

  isAssigned({ topicId, partition }: { readonly topicId: string; readonly partition: number }): boolean {
    return this.#assigned.get(topicId)?.has(partition) === true;
  }

  get coordinatorFailure(): string | undefined {
    return this.#coordinator.failure;
  }

  async join(onAssigned: () => void): Promise<void> {
    const { timers, random, logger } = this.#source.ports;
    let failedAttempts = 0;
    for (let waitMs = 0; ; ) {
      try {
        await delay(timers, waitMs, this.#aborter);
        waitMs = await this.#heartbeat(onAssigned);
        failedAttempts = 0;
      } catch (err) {
        if (!(err instanceof MoldauError)) throw err;
        if (this.#aborter.aborted) return;
        if (err.code === 'UNKNOWN_MEMBER_ID' || err.code === 'FENCED_MEMBER_EPOCH') this.#epoch = JOIN_EPOCH;
        else if (!err.retriable) throw err.code === 'UNSUPPORTED_VERSION' ? shareGroupsUnsupported(err.message) : err;
        logger.debug('worker.heartbeat_failed', { group: this.#coordinator.groupId, err });
        waitMs = backoffMs(random, ++failedAttempts);
      }
    }
  }

  async leave(): Promise<void> {
    this.#aborter.abort(new MoldauError('CLOSED', 'the worker is closed'));
    try {
      await this.#ask(LEAVE_EPOCH, { timeoutMs: LEAVE_TIMEOUT_MS });
    } catch (err) {
      if (!(err instanceof MoldauError)) throw err;
      this.#source.ports.logger.debug('worker.leave_failed', { group: this.#coordinator.groupId, err });
    }
  }

  /** Returns the time until the next heartbeat, in ms. */
  async #heartbeat(onAssigned: () => void): Promise<number> {
    const options = { timeoutMs: HEARTBEAT_TIMEOUT_MS, signal: this.#aborter };
    const { memberEpoch, assignment, heartbeatIntervalMs } = await this.#ask(this.#epoch, options);
    this.#epoch = memberEpoch;
    if (assignment !== null) {
      this.#assigned = new Map(assignment.topicPartitions.map((each) => [each.topicId, new Set(each.partitions)]));
      onAssigned();
    }
    return this.#assigned.size > 0 ? heartbeatIntervalMs : Math.min(heartbeatIntervalMs, UNASSIGNED_INTERVAL_MS);
  }

  async #ask(memberEpoch: number, options: CoordinatorOptions): Promise<ShareHeartbeatResponse> {
    const { groupId } = this.#coordinator;
    const request = { groupId, memberId: this.memberId, memberEpoch, subscribedTopicNames: [this.#topic] };
    const ask = memberEpoch === LEAVE_EPOCH ? 'askLast' : 'ask';
    const response = await this.#coordinator[ask](SHARE_HEARTBEAT, request, ({ errorCode }) => errorCode, options);
    if (response.errorCode === NO_ERROR) return response;
    const code = errorCodeFromNumber(response.errorCode);
    const { errorMessage } = response;
    throw errorMessage ? new MoldauError(code, `group ${groupId}: ${errorMessage}`) : groupError(code, groupId);
  }
}

function needsGrpc(option: string, purpose: string): MoldauError {
  const advice = `leave ${option} out, or use the gRPC addresses of a Moldau cluster`;
  return new MoldauError('UNSUPPORTED_VERSION', `the Kafka protocol cannot ${purpose}: ${advice}`);
}
