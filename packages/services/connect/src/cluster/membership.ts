/**
 * A worker in its group. It is a consumer that gets no partitions: claims and shares are the user data of its assignor.
 *
 *     outside -> member    an assignment arrives
 *     member  -> outside   the group has removed the worker, or has not confirmed it for a session: its tasks stop
 */
import { type Logger, present, sleep } from '@moldau/base';
import { type Client, type Consumer, type CustomAssignor, json, MoldauError } from '@moldau/client';
import { NodeTimers, systemClock } from '@moldau/host';
import { assignTasks, type Claim, type TaskShare } from './task-assignment.ts';

/** Workers learn of a rebalance from a heartbeat, and a new connector waits for that. */
const HEARTBEAT_MS = 500;
const REBALANCE_MS_MAX = 60_000;
const CHECKS_PER_SESSION = 5;

const timers = new NodeTimers(systemClock);

interface Share extends TaskShare {
  readonly workers: readonly string[];
  /** Address of the leader. */
  readonly leader: string;
}

export interface MembershipParts {
  readonly client: Client;
  readonly logger: Logger;
  readonly groupId: string;
  /** A topic to subscribe to, which the protocol of consumers requires. */
  readonly topic: string;
  readonly sessionTimeoutMs: number;
  readonly worker: string;
  readonly address: string;
  /** Returns the tasks of all connectors. */
  tasks(): readonly string[];
  /** Returns the tasks that this worker has started and not finished stopping. */
  started(): readonly string[];
  onChange(): void;
}

export class Membership {
  /** Tasks that this worker may run. */
  assigned: ReadonlySet<string> = new Set();
  /** The members of the last generation that this worker knows. */
  workers: ReadonlySet<string> = new Set();
  leader = '';
  isMember = false;
  isLeader = false;
  generation = -1;
  readonly #parts: MembershipParts;
  readonly #consumer: Consumer;
  #memberId = '';
  #confirmedAtMs = 0;
  #moving: readonly string[] = [];
  /** The tasks that this worker last distributed as the leader. */
  #distributed = '';

  constructor(parts: MembershipParts) {
    this.#parts = parts;
    this.#consumer = parts.client.consumer({
      group: parts.groupId,
      topics: [parts.topic],
      assignors: [this.#assignor()],
      autoCommit: false,
      sessionTimeoutMs: parts.sessionTimeoutMs,
      heartbeatIntervalMs: HEARTBEAT_MS,
      maxPollIntervalMs: REBALANCE_MS_MAX,
    });
  }

  /** Resolves with the first assignment. @throws MoldauError */
  join(): Promise<void> {
    return this.#consumer.start();
  }

  /** Stays in the group until {@link leave}. @throws MoldauError if the group rejects this worker */
  async stay(): Promise<void> {
    await this.#consumer.batches().next();
  }

  leave(): Promise<void> {
    return this.#consumer.close();
  }

  /** Starts a rebalance if one is due. Must be called when the tasks of connectors change, and when a task has stopped. */
  review(): void {
    const { tasks, started } = this.#parts;
    if (this.#moving.length > 0 && !started().some((task) => this.#moving.includes(task))) {
      this.#moving = [];
      this.#consumer.rejoin();
    } else if (this.isLeader && this.#distributed !== tasks().join('\n')) this.#consumer.rejoin();
  }

  /**
   * Asks the coordinator whether this worker is a member, until the signal aborts. Heartbeats cannot tell: they pause
   * during a rebalance, which may wait a whole session for a dead worker.
   *
   * The requests overlap, and each may take a session. So a slow answer still counts, and a lost one delays neither the
   * next request nor the stop of the tasks.
   */
  async watch(signal: AbortSignal): Promise<void> {
    const { sessionTimeoutMs } = this.#parts;
    const failed = new AbortController();
    const ended = AbortSignal.any([signal, failed.signal]);
    const leftMs = (): number => Math.max(0, this.#confirmedAtMs + sessionTimeoutMs - performance.now());
    for (;;) {
      await sleep(timers, Math.min(sessionTimeoutMs / CHECKS_PER_SESSION, this.isMember ? leftMs() : Infinity), ended);
      if (signal.aborted) return;
      failed.signal.throwIfAborted();
      if (leftMs() === 0) this.#lose();
      this.#confirm(ended).catch((error: unknown) => failed.abort(error));
    }
  }

  async #confirm(signal: AbortSignal): Promise<void> {
    const { client, groupId, sessionTimeoutMs: timeoutMs, logger } = this.#parts;
    const askedAtMs = performance.now();
    try {
      const { members } = await client.admin().describeGroup(groupId, { timeoutMs, signal });
      if (askedAtMs < this.#confirmedAtMs || !members.some(({ memberId }) => memberId === this.#memberId)) return;
      this.#confirmedAtMs = askedAtMs;
      if (!this.isMember) this.#consumer.rejoin();
    } catch (error) {
      if (!(error instanceof MoldauError) || signal.aborted) throw error;
      logger.warn('connect.group_unanswered', { reason: error.message });
    }
  }

  #lose(): void {
    if (!this.isMember) return;
    this.#parts.logger.warn('connect.group_lost', { tasks: this.assigned.size });
    this.isMember = false;
    this.isLeader = false;
    this.assigned = new Set();
    this.#parts.onChange();
  }

  #assignor(): CustomAssignor {
    const { worker, address, tasks, started, logger, onChange } = this.#parts;
    const claimCodec = json<Claim>();
    const shareCodec = json<Share>();
    return {
      name: 'moldau-connect-1',
      isCooperative: true,
      userData: (generation) => {
        if (generation < 0) this.#lose();
        return claimCodec.encode({ worker, generation, owned: [...new Set([...this.assigned, ...started()])] });
      },
      assign: (members) => {
        const claims = members.map(({ memberId, userData }) => ({
          memberId,
          ...claimCodec.decode(present(userData, 'the claim of a worker')),
        }));
        // A worker whose first join was not answered is a member twice, until its old session ends.
        const shares = assignTasks(
          tasks(),
          claims.map((claim) => ({ ...claim, worker: claim.memberId })),
        );
        const common = { workers: claims.map((claim) => claim.worker), leader: address };
        this.#distributed = tasks().join('\n');
        return new Map(
          [...shares].map(([id, share]) => [
            id,
            { partitions: [], userData: shareCodec.encode({ ...share, ...common }) },
          ]),
        );
      },
      onAssignment: ({ userData, memberId, isLeader, generation }) => {
        const share = shareCodec.decode(present(userData, 'the share of a worker'));
        this.#memberId = memberId;
        this.#confirmedAtMs = performance.now();
        this.#moving = share.moving;
        this.assigned = new Set(share.tasks);
        this.workers = new Set(share.workers);
        this.leader = share.leader;
        this.isMember = true;
        this.isLeader = isLeader;
        this.generation = generation;
        logger.info('connect.assigned', { generation, workers: this.workers.size, tasks: this.assigned.size });
        onChange();
      },
    };
  }
}
