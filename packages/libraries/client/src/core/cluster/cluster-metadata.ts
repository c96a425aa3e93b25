import {
  type AbortSignalLike,
  assert,
  errorCodeFromNumber,
  type LeaderEpoch,
  type MetadataOffset,
  NO_LEADER,
  type NodeId,
} from '@moldau/base';
import {
  ApiService,
  type CurrentLeader,
  type MetadataResponse,
  type PartitionInfo,
  type TopicInfo,
} from '@moldau/proto';
import { errorFromWire, MoldauError } from '../base/errors.ts';
import type { PartitionName } from '../base/partition-name.ts';
import { abortable, backoffMs, delay, within } from '../base/waiting.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { Avoided, BrokerCalls, CallOptions } from './broker-calls.ts';
import { Lookout } from './lookout.ts';

/** Leader of a partition, with its address. */
export interface Leader {
  readonly leaderId: NodeId;
  readonly leaderEpoch: LeaderEpoch;
  readonly address: string;
}

/** Topic as of the latest metadata. */
export interface KnownTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitionCount: number;
}

/** Options of {@link ClusterMetadata.awaitTopic}. */
export interface TopicOptions extends CallOptions {
  /** Minimum number of partitions. If the cached topic has fewer, it is looked up again. */
  readonly partitionsMin?: number;
  /** Time in ms for which the brokers' response that the topic does not exist is not trusted. */
  readonly missingMs?: number | undefined;
  /** A longer limit in ms, which applies while brokers reject logins that are tried again. Default: none. */
  readonly loginTimeoutMs?: number | undefined;
}

interface CachedTopic extends KnownTopic {
  readonly leaders: Leader[];
  readonly isrs: readonly (readonly NodeId[])[];
}

/** Topic that does not exist according to the brokers. */
interface MissingTopic {
  readonly error: MoldauError;
  /** Time of the first such response. No other response came since. */
  readonly sinceMs: number;
}

/** Timeout of one refresh. Callers retry with their own backoff. */
const REFRESH_TIMEOUT_MS = 5_000;
/**
 * Timeout of the first attempt. The broker may be the one that stopped answering. A healthy broker answers within some
 * ms, a busy one within the next attempt.
 */
const FIRST_ATTEMPT_MS = 1_000;
const REFRESH: CallOptions = {
  timeoutMs: REFRESH_TIMEOUT_MS,
  firstAttemptMs: FIRST_ATTEMPT_MS,
  followsFailover: true,
  isHedged: true,
};
/** Time for which refreshes are repeated for a caller that has no retries of its own. */
const PATIENT_MS = 30_000;
/** Maximum number of missing topics that are remembered, such as mistyped names. The oldest is removed first. */
const MISSING_MAX = 1_000;

/**
 * A broker whose metadata lags may not have a topic that was just created. So a topic counts as missing only after this
 * time and this number of responses, which come from other brokers too.
 */
const MISSING_MS = 800;
const MISSING_RESPONSES_MIN = 3;

/** Age of the last response from which a health probe asks the cluster again. */
const PROBE_AGE_MS = 1_000;
/** Age from which a producer asks again. No error tells it that a topic has more partitions. */
const OLD_MS = 30_000;

const UNKNOWN_LEADER: Leader = { leaderId: NO_LEADER, leaderEpoch: -1, address: '' };

/**
 * Cached metadata of the topics that this client uses: ids, partition counts, leaders. It never goes back to an older
 * state: a leader is replaced only by one with a later epoch. Over gRPC, every request contains the highest metadata
 * offset seen, so the client sees its own changes.
 */
export class ClusterMetadata {
  /** Refreshes the metadata while leaders keep the client waiting. */
  readonly lookout: Lookout;
  readonly #ports: ClientPorts;
  readonly #calls: BrokerCalls;
  readonly #topics = new Map<string, CachedTopic>();
  readonly #missing = new Map<string, MissingTopic>();
  /** Topics that this client uses. Each refresh requests them. */
  readonly #wanted = new Set<string>();
  readonly #listeners = new Set<() => void>();
  /** Brokers that are neither fenced nor demoted, by address. */
  #healthy: ReadonlyMap<string, NodeId> = new Map();
  #metadataOffset: MetadataOffset = 0;
  /** Offset of the cached metadata. Other responses may have shown a higher one. */
  #cachedOffset: MetadataOffset = 0;
  #clusterId = '';
  #refreshing: Promise<void> | undefined;
  #answeredMs = Number.NEGATIVE_INFINITY;
  #askedMs = Number.NEGATIVE_INFINITY;
  /** Error of the last refresh, if it has failed. */
  #failure: MoldauError | undefined;

  constructor(ports: ClientPorts, calls: BrokerCalls) {
    this.#ports = ports;
    this.#calls = calls;
    this.lookout = new Lookout(ports, (suspects) => this.#lookPast(suspects));
  }

  get metadataOffset(): MetadataOffset {
    return this.#metadataOffset;
  }

  /** Empty until a broker has answered. */
  get clusterId(): string {
    return this.#clusterId;
  }

  /** Records the metadata offset of a response. Metadata older than this is no longer accepted. */
  saw(metadataOffset: MetadataOffset): void {
    this.#metadataOffset = Math.max(this.#metadataOffset, metadataOffset);
  }

  /** Forgets all that is cached, and accepts only this cluster from now on. The same topics are wanted there. */
  enter(clusterId: string): void {
    this.#clusterId = clusterId;
    this.#metadataOffset = 0;
    this.#cachedOffset = 0;
    this.#topics.clear();
    this.#missing.clear();
  }

  topic(name: string): KnownTopic | undefined {
    return this.#topics.get(name);
  }

  /** Returns undefined if there is no leader, or if its address is unknown. */
  leader(topic: string, partition: number): Leader | undefined {
    const leader = this.#topics.get(topic)?.leaders[partition];
    return leader === undefined || leader.address === '' ? undefined : leader;
  }

  /** Whether the broker at this address is in the ISR, and neither fenced nor demoted. */
  isHealthyReplica({ topic, partition }: PartitionName, address: string): boolean {
    const brokerId = this.#healthy.get(address);
    return brokerId !== undefined && this.#topics.get(topic)?.isrs[partition]?.includes(brokerId) === true;
  }

  /** Number of partitions that a refresh describes. */
  get partitionCount(): number {
    return [...this.#topics.values()].reduce((sum, topic) => sum + topic.partitionCount, 0);
  }

  /** Calls the listener after each change of the metadata. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Returns the topic. Requests it until a broker has it, or until the brokers have answered for `missingMs` (default
   * 800) that it does not exist: a topic that was just created may not have reached every broker. A cached topic with
   * fewer partitions than `partitionsMin` is looked up again once, because topics grow. `Infinity` always looks it up.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION and the errors of {@link BrokerCalls.any}
   */
  async awaitTopic(name: string, options: TopicOptions): Promise<KnownTopic> {
    const known = this.#topics.get(name);
    if (known !== undefined && known.partitionCount >= (options.partitionsMin ?? 0)) return known;
    try {
      return await this.#lookUpPastLogins(name, options);
    } catch (error) {
      // The topic is not in use now. Other callers that still wait for it add it again.
      if (!this.#topics.has(name)) this.#wanted.delete(name);
      throw error;
    }
  }

  /** Returns the error for a missing topic, if the brokers have reported it as missing for at least `forMs`. */
  gone(name: string, forMs: number): MoldauError | undefined {
    const missing = this.#missing.get(name);
    const nowMs = this.#ports.clock.nowMs();
    return missing !== undefined && nowMs - missing.sinceMs >= forMs ? missing.error : undefined;
  }

  /** Returns the error for a topic that this client may not describe. Waiting does not help, so it is reported at once. */
  denied(name: string): MoldauError | undefined {
    const error = this.#missing.get(name)?.error;
    return error?.code === 'TOPIC_AUTHORIZATION_FAILED' ? error : undefined;
  }

  /** An earlier denial is forgotten: the right may have been granted since. */
  #want(name: string): void {
    this.#wanted.add(name);
    if (this.denied(name) !== undefined) this.#missing.delete(name);
  }

  async #lookUpPastLogins(name: string, options: TopicOptions): Promise<KnownTopic> {
    const { clock } = this.#ports;
    const deadlineMs = clock.nowMs() + (options.loginTimeoutMs ?? 0);
    for (let { timeoutMs } = options; ; ) {
      const startedMs = clock.nowMs();
      try {
        return await this.#lookUp(name, { ...options, timeoutMs });
      } catch (error) {
        timeoutMs = Math.min(timeoutMs, deadlineMs - clock.nowMs());
        if (timeoutMs <= 0 || !this.#calls.isDelayedByLogins(error, startedMs)) throw error;
      }
    }
  }

  async #lookUp(name: string, options: TopicOptions): Promise<KnownTopic> {
    const { clock, timers, random } = this.#ports;
    const { timeoutMs, signal, missingMs = MISSING_MS } = options;
    const startedMs = clock.nowMs();
    const deadlineMs = startedMs + timeoutMs;
    let missing: MoldauError | undefined;
    let missingResponses = 0;
    const late = (): MoldauError => missing ?? this.#calls.unanswered(timeoutMs);
    for (let attempts = 1; ; attempts++) {
      this.#want(name);
      const failure = await within(timers, this.#refreshed(), { timeoutMs: deadlineMs - clock.nowMs(), signal, late });
      const denial = this.denied(name);
      if (denial !== undefined) throw denial;
      const found = this.#topics.get(name);
      // A refresh that started before the topic was wanted did not request it.
      if (failure === undefined && found !== undefined) return found;
      if (failure === undefined) missing = this.#missing.get(name)?.error;
      missingResponses = failure === undefined && missing !== undefined ? missingResponses + 1 : 0;
      const waitMs = backoffMs(random, attempts);
      const nextMs = clock.nowMs() + waitMs;
      if (nextMs >= deadlineMs) throw failure ?? late();
      if (missing !== undefined && missingResponses >= MISSING_RESPONSES_MIN && nextMs >= startedMs + missingMs)
        throw missing;
      await delay(timers, waitMs, signal);
    }
  }

  /** Refreshes, and returns a retriable failure instead of throwing it. @throws MoldauError if it is not retriable */
  async #refreshed(): Promise<MoldauError | undefined> {
    try {
      await this.refresh();
      return undefined;
    } catch (error) {
      if (error instanceof MoldauError && error.retriable) return error;
      throw error;
    }
  }

  /** Requests metadata from a broker. Concurrent calls share one request. @throws MoldauError */
  refresh(avoided: Avoided = []): Promise<void> {
    this.#refreshing ??= this.#ask(avoided).finally(() => {
      this.#refreshing = undefined;
    });
    return this.#refreshing;
  }

  /** Refreshes at another broker. Over gRPC, a small request first shows whether anything has changed. */
  async #lookPast(suspects: readonly string[]): Promise<void> {
    const avoided = [suspects];
    if (this.#calls.protocol === 'grpc') {
      const request = { topics: [], brokersOnly: true, minMetadataOffset: 0 };
      const { metadataOffset, clusterId } = await this.#calls.any(
        (channel, options) => channel.call(ApiService.metadata, request, options),
        { ...REFRESH, avoided },
      );
      if (clusterId !== this.#clusterId || metadataOffset <= this.#cachedOffset) {
        this.#calls.passOn();
        return;
      }
      this.saw(metadataOffset);
    }
    await this.refresh(avoided);
  }

  /** Returns the error of the last refresh, if it has failed. Starts another one for the next probe. */
  probe(): MoldauError | undefined {
    if (this.#ports.clock.nowMs() - this.#answeredMs >= PROBE_AGE_MS) this.refreshSoon();
    return this.#failure;
  }

  /** Fetches metadata until each of these topics is either cached or known to be missing. @throws MoldauError */
  async ask(names: readonly string[]): Promise<void> {
    for (const name of names) this.#want(name);
    await this.refresh();
    // A refresh that was already running did not request all of them.
    if (!names.every((name) => this.#topics.has(name) || this.#missing.has(name))) await this.refresh();
  }

  /**
   * Repeats work that fetches metadata, for a caller that one failed refresh would end. The cluster may still be starting.
   *
   * @throws MoldauError
   */
  async patiently<T>(
    work: () => Promise<T>,
    limits: { readonly timeoutMs?: number | undefined; readonly signal?: AbortSignalLike | undefined },
  ): Promise<T> {
    const { clock, timers, random, logger } = this.#ports;
    const { timeoutMs = PATIENT_MS, signal } = limits;
    const deadlineMs = clock.nowMs() + timeoutMs;
    for (let attempts = 1; ; attempts++) {
      try {
        return await abortable(work(), signal);
      } catch (err) {
        const mayPass = err instanceof MoldauError && err.retriable;
        if (!mayPass || clock.nowMs() >= deadlineMs) throw err;
        logger.debug('client.metadata_refresh_failed', { err });
      }
      await delay(timers, backoffMs(random, attempts), signal);
    }
  }

  /** Like {@link refresh}, for callers that retry anyway: a failure is only logged. */
  refreshSoon(): void {
    this.refresh().catch((error: unknown) => {
      this.#ports.logger.debug('client.metadata_refresh_failed', { err: error });
    });
  }

  /** Like {@link refreshSoon}, unless there was a recent refresh. */
  refreshIfOld(nowMs: number): void {
    if (nowMs - this.#askedMs >= OLD_MS) this.refreshSoon();
  }

  /** Like {@link refreshSoon}, and makes sure that this topic is requested. */
  lookAgain(topic: string): void {
    this.#want(topic);
    this.refreshSoon();
  }

  /**
   * Applies the leader that a broker returned when it was not the leader itself (KIP-951). Returns whether that leader
   * is newer than the cached one.
   */
  learnLeader(topic: string, partition: number, hint: CurrentLeader | undefined): boolean {
    const cached = this.#topics.get(topic);
    const known = cached?.leaders[partition];
    if (hint === undefined || cached === undefined || known === undefined) return false;
    if (hint.leaderEpoch <= known.leaderEpoch || hint.grpcAddress === '' || hint.leaderId < 0) return false;
    cached.leaders[partition] = {
      leaderId: hint.leaderId,
      leaderEpoch: hint.leaderEpoch,
      address: hint.grpcAddress,
    };
    this.#changed();
    return true;
  }

  async #ask(avoided: Avoided): Promise<void> {
    this.#askedMs = this.#ports.clock.nowMs();
    try {
      this.#merge(await this.#request(avoided));
      this.#answeredMs = this.#ports.clock.nowMs();
      this.#failure = undefined;
    } catch (error) {
      if (error instanceof MoldauError) this.#failure = error;
      throw error;
    }
  }

  #request(avoided: Avoided): Promise<MetadataResponse> {
    const topics = [...this.#wanted];
    const request = { topics, brokersOnly: topics.length === 0 };
    return this.#calls.any(
      async (channel, options) => {
        const wantedOffset = this.#metadataOffset;
        const answer = await channel.call(
          ApiService.metadata,
          { ...request, minMetadataOffset: wantedOffset },
          options,
        );
        if (answer.metadataOffset >= wantedOffset) return answer;
        throw new MoldauError('TIMED_OUT', `broker ${channel.address} has old metadata: the latest change is missing`);
      },
      { ...REFRESH, avoided },
    );
  }

  #merge(response: MetadataResponse): void {
    if (this.#clusterId !== '' && response.clusterId !== this.#clusterId) {
      throw new MoldauError(
        'INCONSISTENT_CLUSTER_ID',
        `a broker of cluster ${response.clusterId} answered, but this client is connected to ${this.#clusterId}: the bootstrap list contains two clusters`,
      );
    }
    if (this.#clusterId === '') {
      const { clusterId, brokers } = response;
      this.#ports.logger.info('client.cluster_found', { clusterId, brokerCount: brokers.length });
    }
    this.#clusterId = response.clusterId;
    // The metadata did not change. The broker may be cut off from the others, and would not learn of a new leader while
    // that lasts. The next request goes to another broker.
    if (response.metadataOffset === this.#metadataOffset) this.#calls.passOn();
    this.saw(response.metadataOffset);
    const isNewest = response.metadataOffset > 0 && response.metadataOffset >= this.#cachedOffset;
    this.#cachedOffset = response.metadataOffset;
    const addresses = new Map(response.brokers.map((broker) => [broker.brokerId, broker.grpcAddress]));
    const healthy = response.brokers.filter(({ fenced, demotedFor }) => !fenced && demotedFor === undefined);
    this.#healthy = new Map(healthy.map((broker) => [broker.grpcAddress, broker.brokerId]));
    this.#calls.brokersAre(response.brokers);
    for (const topic of response.topics) this.#mergeTopic(topic, addresses, isNewest);
    this.#changed();
  }

  #mergeTopic(topic: TopicInfo, addresses: ReadonlyMap<NodeId, string>, isNewest: boolean): void {
    const { name, topicId } = topic;
    if (topic.errorCode !== 0 || topic.partitions.length === 0) {
      const sinceMs = this.#missing.get(name)?.sinceMs ?? this.#ports.clock.nowMs();
      this.#missing.set(name, { error: errorOfTopic(topic), sinceMs });
      const [oldest] = this.#missing.keys();
      if (oldest !== undefined && this.#missing.size > MISSING_MAX) this.#missing.delete(oldest);
      if (errorCodeFromNumber(topic.errorCode) === 'UNKNOWN_TOPIC_OR_PARTITION') this.#topics.delete(name);
      return;
    }
    this.#missing.delete(name);
    // Its lookup may have been given up meanwhile. A cached topic that no refresh requests would keep its leaders forever.
    this.#wanted.add(name);
    const before = this.#topics.get(name);
    // A topic shrinks only by the recovery of a quorum. A broker of Kafka tells no offset, and may not know yet that it has
    // grown. Where the name serves as id, it may be another topic.
    const leaders: Leader[] = !isNewest && before?.topicId === topicId && topicId !== name ? [...before.leaders] : [];
    for (const info of topic.partitions) leaders[info.partition] = leaderOf(info, addresses);
    for (let partition = 0; partition < leaders.length; partition++) {
      const known = before?.topicId === topicId ? before.leaders[partition] : undefined;
      const told = leaders[partition] ?? UNKNOWN_LEADER;
      leaders[partition] = known !== undefined && known.leaderEpoch > told.leaderEpoch ? known : told;
    }
    const isrs: (readonly NodeId[])[] = [];
    for (const { partition, isr } of topic.partitions) isrs[partition] = isr;
    this.#topics.set(name, { name, topicId, partitionCount: leaders.length, leaders, isrs });
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}

function leaderOf(info: PartitionInfo, addresses: ReadonlyMap<NodeId, string>): Leader {
  assert(info.partition >= 0, 'partition numbers are not negative', { partition: info.partition });
  const { leaderId, leaderEpoch } = info;
  return { leaderId, leaderEpoch, address: leaderId < 0 ? '' : (addresses.get(leaderId) ?? '') };
}

function errorOfTopic(topic: TopicInfo): MoldauError {
  const { name } = topic;
  if (topic.errorCode === 0)
    return new MoldauError('LEADER_NOT_AVAILABLE', `the brokers list no partition of topic ${name}`, { topic: name });
  const message = `topic ${name} does not exist: create it, or check its name`;
  if (errorCodeFromNumber(topic.errorCode) === 'UNKNOWN_TOPIC_OR_PARTITION') {
    // Kafka calls this error retriable, because the topic may have just been created. Callers use this error only after
    // they have waited for that.
    return new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', message, { topic: name, retriable: false });
  }
  return errorFromWire(topic.errorCode, topic.message, { topic: name });
}
