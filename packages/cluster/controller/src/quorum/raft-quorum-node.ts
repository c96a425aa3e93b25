import {
  assert,
  type ClusterId,
  MalformedBytesError,
  type MetadataOffset,
  type MetricsSource,
  NO_LEADER,
  type NodeId,
  type Ports,
  RequestError,
  type RpcHandler,
  randomUuid,
} from '@moldau/base';
import { type SpaceReserve, SpaceWaits } from '@moldau/log';
import { PATIENCE_MS_MAX, VOTER_SILENT_MS } from '@moldau/metadata';
import type { FeatureRange, QuorumMessage } from '@moldau/proto';
import {
  ANY_DIRECTORY,
  type Entry,
  foundingEntry,
  type Input,
  type Output,
  RAFT_LIMITS,
  Raft,
  type RaftLimits,
  type RecoveredState,
  type Replica,
  type ReplicaKey,
  type SnapshotMeta,
} from '@moldau/raft';
import type { QuorumListener, QuorumNode, QuorumState, VoterFeatures, VoterState } from '../quorum-node.ts';
import { ClusterCheck } from './cluster-check.ts';
import { Confirmations } from './confirmations.ts';
import { ElectionTimer } from './election-timer.ts';
import { describeVoters, type Introduction, type VoterAddress } from './formation.ts';
import { FormationRunner } from './formation-runner.ts';
import { fetchIntroduction, SLOW_ASK_TIMEOUT_MS } from './introduce.ts';
import { fromWire } from './message-codec.ts';
import { fullDiskProblem, OwnDiskWatch, ownDiskProblems } from './own-disk-watch.ts';
import { PeerLinks } from './peer-links.ts';
import { Predecessor } from './predecessor.ts';
import { Proposals } from './proposals.ts';
import { quorumHandlers } from './quorum-handlers.ts';
import { quorumMetrics } from './quorum-metrics.ts';
import { QuorumStorage } from './quorum-storage.ts';
import { proposedOrThrow } from './rejections.ts';
import { SnapshotPacer } from './snapshot-pacer.ts';
import { StorageQueue } from './storage-queue.ts';

export type QuorumPorts = Pick<
  Ports,
  'clock' | 'timers' | 'random' | 'disk' | 'rpc' | 'checksum' | 'logger' | 'stopProcess'
>;

export interface RaftQuorumConfig {
  readonly nodeId: NodeId;
  /** Parent directory. The quorum stores its files in `quorum/` below it. */
  readonly directory: string;
  /** Cluster id of a new quorum; generated if undefined. A directory of another cluster is rejected. */
  readonly clusterId: ClusterId | undefined;
  /** Features that the state machine above supports. Other nodes ask for them. */
  readonly features: readonly FeatureRange[];
  /** The zone of the node, if it names one. */
  readonly rack?: string | undefined;
  /** Gives space to the writes while the disk is full. Default: they wait. */
  readonly reserve?: SpaceReserve | undefined;
  readonly limits?: Partial<RaftLimits>;
  /** Approximate size of a log file. The log is trimmed by whole files. Default 16 MiB. */
  readonly logFileBytes?: number;
  /** Maximum number of entries applied between two snapshots. Default 20,000. */
  readonly snapshotEntries?: number;
  /** Maximum payload of these entries. Default 64 MiB. */
  readonly snapshotBytes?: number;
}

/**
 * One node of the quorum: performs the outputs of the {@link Raft} state machine on the ports.
 *
 *   opened -> forming -> running -> closed     (closed from each state)
 */
export class RaftQuorumNode implements QuorumNode {
  readonly handlers: readonly RpcHandler[];
  readonly metrics: MetricsSource = {
    samples: () =>
      quorumMetrics(this.state, {
        votedFor: this.#raft?.status.votedFor?.nodeId,
        appliedIndex: this.#appliedIndex,
        snapshotIndex: this.#snapshotIndex,
        proposals: this.#proposals.count,
        logBytes: this.#storage.logBytes,
        droppedCount: this.#links.droppedCount,
        rejectedCount: this.#clusterCheck.rejections,
      }),
  };
  readonly #ports: QuorumPorts;
  readonly #config: RaftQuorumConfig;
  readonly #limits: RaftLimits;
  readonly #listener: QuorumListener;
  readonly #storage: QuorumStorage;
  readonly #spaceWaits: SpaceWaits;
  readonly #storageQueue: StorageQueue;
  readonly #timer: ElectionTimer;
  readonly #links: PeerLinks;
  readonly #proposals = new Proposals();
  readonly #confirmations = new Confirmations();
  readonly #formation: FormationRunner;
  readonly #clusterCheck: ClusterCheck;
  readonly #predecessor: Predecessor;
  readonly #ownDisk: OwnDiskWatch;
  /** Voters that did not answer the last question, although they follow this node. */
  readonly #slowVoters = new Set<NodeId>();
  #recovered: RecoveredState;
  #forming: Promise<void> | undefined;
  #raft: Raft | undefined;
  #leading = false;
  #ledCommitIndex: MetadataOffset = 0;
  #flushScheduled = false;
  #askScheduled = false;
  #appliedIndex: MetadataOffset;
  #snapshotIndex: MetadataOffset;
  readonly #snapshotPacer: SnapshotPacer;
  #takingSnapshot = false;
  #handoverWaiters: (() => void)[] = [];
  /** Whether a recovery has replaced this quorum. The node then only answers questions. */
  #isRetired = false;
  #closed = false;

  private constructor(
    ports: QuorumPorts,
    config: RaftQuorumConfig,
    listener: QuorumListener,
    disk: { readonly storage: QuorumStorage; readonly recovered: RecoveredState; readonly waits: SpaceWaits },
  ) {
    this.#spaceWaits = disk.waits;
    this.#ports = ports;
    this.#config = config;
    this.#limits = { ...RAFT_LIMITS, ...config.limits };
    this.#listener = listener;
    this.#predecessor = new Predecessor(config.nodeId);
    this.#ownDisk = new OwnDiskWatch(this.#limits);
    this.#storage = disk.storage;
    this.#recovered = disk.recovered;
    this.#snapshotIndex = disk.recovered.snapshot?.index ?? 0;
    this.#appliedIndex = this.#snapshotIndex;
    this.#storageQueue = new StorageQueue(disk.storage, ports, {
      answer: (input) => this.#step(input),
      onInstalled: ({ state, index }) => this.#load(state, index),
    });
    this.#timer = new ElectionTimer(ports.clock, ports.timers, (lagMs) => this.#onDeadline(lagMs));
    this.#links = new PeerLinks(ports, {
      nodeId: config.nodeId,
      onGone: (address) => this.#onGone(address),
      patienceMs: () => listener.patienceMs,
    });
    this.#snapshotPacer = new SnapshotPacer(ports.random, {
      entries: config.snapshotEntries,
      bytes: config.snapshotBytes,
    });
    this.#formation = new FormationRunner(ports, disk.storage.meta, config);
    this.#clusterCheck = new ClusterCheck(ports, {
      nodeId: config.nodeId,
      directory: `${config.directory}/quorum`,
      hasLeader: () => this.state.leaderId !== NO_LEADER,
      missesVoter: () => this.state.followers.some(({ voter, silentMs }) => voter && silentMs > VOTER_SILENT_MS),
      recoveryId: () => this.recoveryId,
      retire: () => {
        this.#isRetired = true;
        this.#lead(false);
      },
    });
    this.handlers = quorumHandlers(ports.timers, {
      nodeId: config.nodeId,
      introduce: () => this.#formation.introduce(this.#storage.meta.clusterId, this.#storage.meta.recoveryId),
      deliver: (message) => this.#deliver(message),
    });
  }

  /**
   * Opens the directory and passes its newest snapshot to the state machine. The node takes part after {@link start}.
   *
   * @throws QuorumDirectoryError, DiskError
   */
  static async open(ports: QuorumPorts, config: RaftQuorumConfig, listener: QuorumListener): Promise<RaftQuorumNode> {
    const { nodeId, clusterId, logFileBytes } = config;
    const directory = `${config.directory}/quorum`;
    const waits = new SpaceWaits(ports, directory, { reserve: config.reserve });
    const { snapshot, ...disk } = await QuorumStorage.open(
      { ...ports, disk: waits.disk() },
      { directory, nodeId, clusterId, logFileBytes },
    );
    if (snapshot !== undefined) listener.onSnapshot(snapshot.state);
    return new RaftQuorumNode(waits.losingAtStop(ports), config, listener, { ...disk, waits });
  }

  /**
   * Founds or joins the quorum when the directory is new, which waits for other nodes. Then takes part in it. The
   * handlers must be served before this call.
   *
   * @param options.address where the others reach this node
   * @param options.voters voters of a new quorum, and nodes to ask for the leader; the log and addresses announced by
   *   the nodes take precedence
   */
  async start(options: { readonly address: string; readonly voters: readonly VoterAddress[] }): Promise<void> {
    assert(this.#raft === undefined && !this.#closed, 'a node is started once');
    const { voters } = options;
    this.#links.configure(voters);
    this.#formation.configure(describeVoters(voters));
    if (this.#storage.meta.clusterId === undefined) {
      this.#forming = this.#form(voters);
      await this.#forming;
    }
    if (this.#closed) return;
    const { nodeId, directoryId, clusterId } = this.#storage.meta;
    assert(clusterId !== undefined, 'a formed node belongs to a cluster');
    const contacts = voters.map((voter) => ({ ...voter, directoryId: ANY_DIRECTORY }));
    const self: Replica = { nodeId, directoryId, address: options.address };
    const config = { clusterId: this.#quorumName, self, contacts, limits: this.#limits };
    this.#raft = new Raft(config, this.#ports.random, this.#recovered, this.#ports.clock.nowMs());
    this.#recovered = { ...this.#recovered, entries: [] };
    this.#clusterCheck.start(clusterId, voters);
    this.#step({ kind: 'flush' });
  }

  get problems(): QuorumNode['problems'] {
    const { waitedMs } = this.#storageQueue;
    const { patienceMs } = this.#listener;
    if (this.#spaceWaits.isShort) return [fullDiskProblem(this.#config, this.#spaceWaits.isWaiting)];
    return ownDiskProblems(this.#config, { waitedMs, patienceMs, wallMs: this.#ports.clock.wallMs() });
  }

  get state(): QuorumState {
    const status = this.#raft?.status;
    if (status === undefined) {
      const { snapshot, hardState } = this.#recovered;
      return {
        role: 'observer',
        leaderId: NO_LEADER,
        term: hardState.term,
        commitIndex: snapshot?.index ?? 0,
        voters: snapshot?.voters ?? [],
        logEnd: snapshot?.index ?? 0,
        followers: [],
      };
    }
    const { term, commitIndex, voters, lastIndex } = status;
    const { role, leader } = this.#isRetired ? ({ role: 'observer', leader: undefined } as const) : status;
    return {
      role,
      leaderId: leader?.nodeId ?? NO_LEADER,
      ...(leader === undefined ? {} : { leaderAddress: this.#links.addressOf(leader) }),
      term,
      commitIndex,
      voters,
      logEnd: lastIndex,
      followers: this.#raft?.followers() ?? [],
    };
  }

  get clusterId(): ClusterId | undefined {
    return this.#storage.meta.clusterId;
  }

  /** Empty unless a recovery has founded this quorum. */
  get recoveryId(): string {
    return this.#storage.meta.recoveryId ?? '';
  }

  /** What Raft takes for the cluster id. A recovered quorum and the replaced one thus drop each other's messages. */
  get #quorumName(): string {
    const { clusterId = '', recoveryId } = this.#storage.meta;
    return recoveryId === undefined ? clusterId : `${clusterId}/${recoveryId}`;
  }

  get directoryId(): string {
    return this.#storage.meta.directoryId;
  }

  get isCaughtUp(): boolean {
    return this.#raft?.isCaughtUp ?? false;
  }

  get complaint(): string | undefined {
    return this.#clusterCheck.complaint;
  }

  /**
   * The Raft state machine, for checkers and descriptions of the quorum. Only this class steps it. Undefined until it
   * runs.
   */
  get machine(): QuorumNode['machine'] {
    return this.#raft;
  }

  propose(payload: Uint8Array): { readonly index: MetadataOffset; readonly committed: Promise<void> } {
    if (!this.#leading) throw new RequestError('NOT_CONTROLLER', 'this node does not lead the quorum');
    return this.#proposed({ kind: 'propose', payload });
  }

  confirmLeadership(): Promise<void> {
    if (!this.#leading) return Promise.reject(new RequestError('NOT_CONTROLLER', 'this node does not lead the quorum'));
    const confirmed = this.#confirmations.add();
    this.#askAtEndOfTurn();
    return confirmed;
  }

  async addVoter(voter: Replica): Promise<void> {
    await this.#proposed({ kind: 'addVoter', voter }).committed;
  }

  async removeVoter(voter: ReplicaKey): Promise<void> {
    const { index, committed } = this.#proposed({ kind: 'removeVoter', voter });
    const { term } = this.state;
    await committed.catch((error: unknown) => {
      // A leader that removes itself resigns in the step that commits the change, which abandons its proposals.
      if (this.state.term !== term || this.state.commitIndex < index) throw error;
    });
  }

  voterFeatures(): Promise<readonly VoterFeatures[]> {
    return Promise.all(
      this.state.voters.map(async (voter) => ({ nodeId: voter.nodeId, features: (await this.#ask(voter))?.features })),
    );
  }

  async voterStates(): Promise<readonly VoterState[]> {
    const { voters } = this.state;
    const responses = await Promise.all(voters.map((voter) => this.#ask(voter)));
    const { followers } = this.state;
    return voters.map(({ nodeId, directoryId }, index) => {
      const startedMs = responses[index]?.startedMs;
      const follower = followers.find(({ replica }) => replica.directoryId === directoryId);
      const behindMs = directoryId === this.directoryId ? 0 : (follower?.behindMs ?? Infinity);
      return {
        nodeId,
        rack: responses[index]?.rack,
        startedMs,
        isCaughtUp: startedMs !== undefined && behindMs <= this.#limits.electionTimeoutMsMin,
      };
    });
  }

  async transferLeadership(to?: NodeId, options?: { readonly orStepDown: boolean }): Promise<void> {
    try {
      const outputs = this.#stepForOutputs({ kind: 'transferLeadership', ...(to !== undefined && { to }) });
      if (outputs.some(({ kind }) => kind === 'refused')) proposedOrThrow(outputs);
      await this.#leadershipLeft();
      if (this.#leading)
        throw new RequestError('REQUEST_TIMED_OUT', 'no other voter took over leadership: try again later');
    } catch (error) {
      if (options?.orStepDown && this.#leading) this.#step({ kind: 'stepDown' });
      throw error;
    }
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    if (this.#raft !== undefined) {
      const leads = this.#raft.status.role === 'leader';
      this.#step({ kind: 'resign' });
      if (leads) await this.#leadershipLeft();
    }
    this.#closed = true;
    this.#formation.close();
    this.#clusterCheck.close();
    this.#timer.close();
    this.#lead(false);
    this.#links.close();
    this.#spaceWaits.stop();
    // A formation must not write into the directory that takes the place of this one. `start` reports its failure.
    await Promise.allSettled([this.#forming]);
    await this.#storageQueue.close();
    await this.#storage.close();
  }

  /** Returns undefined when the voter does not answer, or when its node has another directory now. */
  async #ask(voter: Replica): Promise<Pick<Introduction, 'features' | 'rack' | 'startedMs'> | undefined> {
    const { nodeId, directoryId } = voter;
    if (directoryId === this.directoryId)
      return { features: this.#config.features, rack: this.#config.rack, startedMs: this.#formation.startedMs };
    const timeoutMs = this.#slowVoters.delete(nodeId) ? SLOW_ASK_TIMEOUT_MS : undefined;
    const address = this.#links.addressOf(voter);
    const response = await fetchIntroduction(this.#ports, this.#config, { nodeId, address }, timeoutMs);
    const follows = this.state.followers.some(
      ({ replica, silentMs }) => replica.nodeId === nodeId && silentMs < this.#limits.checkQuorumMs,
    );
    if (response === undefined && follows) this.#slowVoters.add(nodeId);
    return response?.directoryId === directoryId ? response : undefined;
  }

  async #form(voters: readonly VoterAddress[]): Promise<void> {
    // An earlier attempt ended before the directory joined a cluster, so it has made no promise to other nodes.
    if (this.#recovered.entries.length > 0) {
      this.#storage.persist({ truncateFrom: 1, append: [], hardState: undefined });
      this.#recovered = { ...this.#recovered, entries: [] };
    }
    const step = await this.#formation.run(voters);
    if (step === undefined) return;
    const configured = this.#config.clusterId;
    if (step.kind === 'join') {
      if (configured !== undefined && configured !== step.clusterId) {
        throw new RequestError(
          'INCONSISTENT_CLUSTER_ID',
          `the configured voters form cluster ${step.clusterId}, this node is configured for cluster ${configured}`,
        );
      }
      await this.#storage.flush();
      await this.#storage.joinCluster(step.clusterId, step.recoveryId);
      return;
    }
    const entries = [foundingEntry(step.voters)];
    this.#storage.persist({ truncateFrom: undefined, append: entries, hardState: undefined });
    await this.#storage.flush();
    await this.#storage.joinCluster(configured ?? randomUuid(this.#ports.random));
    this.#recovered = { ...this.#recovered, entries };
    this.#ports.logger.info('quorum founded', { voters: describeVoters(step.voters), clusterId: this.clusterId });
  }

  #proposed(input: Input): { readonly index: MetadataOffset; readonly committed: Promise<void> } {
    const { index, term } = proposedOrThrow(this.#stepForOutputs(input));
    const committed = this.#proposals.add(index, term);
    this.#flushAtEndOfTurn();
    return { index, committed };
  }

  /** Sends everything proposed in one turn as one message per follower. */
  #flushAtEndOfTurn(): void {
    if (this.#flushScheduled) return;
    this.#flushScheduled = true;
    this.#ports.timers.endOfTurn(() => {
      this.#flushScheduled = false;
      this.#step({ kind: 'flush' });
    });
  }

  #askAtEndOfTurn(): void {
    if (this.#askScheduled || !this.#confirmations.isDue) return;
    this.#askScheduled = true;
    this.#ports.timers.endOfTurn(() => {
      this.#askScheduled = false;
      if (this.#confirmations.isDue) this.#step({ kind: 'confirmLeadership' });
    });
  }

  #step(input: Input): void {
    this.#stepForOutputs(input);
  }

  #stepForOutputs(input: Input): readonly Output[] {
    const raft = this.#raft;
    if (raft === undefined || this.#closed || this.#isRetired) return [];
    try {
      const { stallMsMax, patienceMs } = this.#listener;
      raft.setPatience(stallMsMax);
      // A leader that stays prevents no election, but one that resigns forces it.
      raft.setOverload(this.#leading && patienceMs > 0 ? PATIENCE_MS_MAX : patienceMs);
      // Taken before the step, in which a new leader may replace entries and commit its own.
      if (this.#leading) this.#ledCommitIndex = raft.status.commitIndex;
      const outputs = raft.step(input, this.#ports.clock.nowMs());
      // Do this first: no caller may continue as leader while the other outputs of the new term are performed.
      if (this.#leading && raft.status.role !== 'leader') this.#lead(false);
      for (const output of outputs) this.#perform(output);
      // The overload may end before the deadline that it has moved.
      const reviewMs = patienceMs > 0 ? this.#ports.clock.nowMs() + this.#limits.electionTimeoutMsMin : Infinity;
      this.#timer.arm(Math.min(raft.nextDeadlineMs, reviewMs));
      return outputs;
    } catch (error) {
      this.#ports.stopProcess(error);
      return [];
    }
  }

  #perform(output: Output): void {
    switch (output.kind) {
      case 'persist':
      case 'trimLog':
      case 'writeSnapshot':
      case 'installSnapshot':
        this.#storageQueue.add(output);
        return;
      case 'send':
        this.#links.send(output.address, output.message);
        return;
      case 'committed':
        this.#apply(output.entries);
        return;
      case 'leadership':
        this.#onLeadership(output);
        return;
      case 'readSnapshot':
        this.#readSnapshot(output);
        return;
      case 'messageRejected':
        this.#clusterCheck.rejected(output.reason, output.from.nodeId);
        return;
      case 'confirming':
        this.#confirmations.asked(output.round);
        return;
      case 'confirmed':
        this.#confirmations.confirmed(output.round);
        this.#askAtEndOfTurn();
        return;
      case 'proposed':
      case 'refused':
        return;
      default:
        output satisfies never;
    }
  }

  #apply(entries: readonly Entry[]): void {
    this.#listener.onCommitted(entries);
    this.#appliedIndex = entries.at(-1)?.index ?? this.#appliedIndex;
    this.#snapshotPacer.applied(entries);
    this.#proposals.committed(entries);
    const status = this.#raft?.status;
    // The first entry of this term: everything committed before it has been applied.
    const ready = entries.some(({ kind, term }) => kind === 'noop' && term === status?.term);
    if (ready && status?.role === 'leader') this.#lead(true);
    this.#maybeTakeSnapshot();
  }

  #load(state: Uint8Array, index: MetadataOffset): void {
    this.#listener.onSnapshot(state);
    this.#appliedIndex = index;
    this.#snapshotIndex = index;
    this.#snapshotPacer.restart();
  }

  #onLeadership({ role, term, leader }: Extract<Output, { kind: 'leadership' }>): void {
    this.#ports.logger.info('quorum role', { role, term, leaderId: leader?.nodeId ?? NO_LEADER });
    if (role !== 'leader') {
      for (const wake of this.#handoverWaiters.splice(0)) wake();
    }
  }

  #lead(leader: boolean): void {
    if (this.#leading === leader) return;
    this.#leading = leader;
    if (!leader) {
      this.#confirmations.abandon();
      this.#proposals.abandon();
    }
    const term = this.#raft?.status.term ?? 0;
    if (leader)
      this.#listener.onLeadership({ leader, term, cause: this.#predecessor.succeed(this.#ports.clock.nowMs()) });
    else this.#listener.onLeadership({ leader, term, commitIndex: this.#ledCommitIndex });
  }

  /** Resolves when this node no longer leads, or after the time in which a successor should have taken over. */
  #leadershipLeft(): Promise<void> {
    if (this.#raft?.status.role !== 'leader') return Promise.resolve();
    return new Promise((resolve) => {
      const timer = this.#ports.timers.after(this.#limits.electionTimeoutMsMin, resolve);
      this.#handoverWaiters.push(() => {
        timer.cancel();
        resolve();
      });
    });
  }

  #onDeadline(lagMs: number): void {
    // The patience covers shorter stalls. If they counted too, an overloaded leader would never resign.
    if (lagMs > this.#listener.patienceMs) this.#step({ kind: 'stalled', durationMs: lagMs });
    this.#step({ kind: 'tick' });
    this.#checkOwnDisk();
  }

  #checkOwnDisk(): void {
    const status = this.#raft?.status;
    if (status?.role !== 'leader') return;
    const indexes = { commitIndex: status.commitIndex, appliedIndex: this.#appliedIndex };
    const { patienceMs } = this.#listener;
    if (!this.#ownDisk.isStalled({ ...indexes, patienceMs, nowMs: this.#ports.clock.nowMs() })) return;
    const fields = { ...indexes, directory: this.#config.directory };
    this.#ports.logger.warn('the disk of the active controller stalls, so it hands over', fields);
    this.#step({ kind: 'transferLeadership' });
  }

  #onGone(address: string): void {
    const leader = this.#raft?.status.leader;
    if (leader === undefined || this.#links.addressOf(leader) !== address) return;
    this.#predecessor.gone(leader.nodeId, this.#ports.clock.nowMs());
    this.#step({ kind: 'peerGone', nodeId: leader.nodeId });
  }

  #deliver(message: QuorumMessage): void {
    try {
      const received = fromWire(message);
      if (received.clusterId === this.#quorumName) {
        this.#links.heard(received.from);
        this.#predecessor.heard(received, this.#raft?.status.term ?? 0, this.#ports.clock.nowMs());
      }
      this.#step({ kind: 'message', message: received });
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      this.#ports.logger.warn('malformed quorum message dropped', { err: error });
    }
  }

  #readSnapshot(read: Extract<Output, { kind: 'readSnapshot' }>): void {
    const { to, snapshot, positionBytes, bytesMax } = read;
    this.#storage.snapshots.read(snapshot, positionBytes, bytesMax).then(
      (read) => {
        const bytes = read === 'damaged' ? undefined : read;
        if (read === 'damaged') this.#replaceSnapshot(snapshot);
        this.#step({ kind: 'snapshotRead', to, snapshot, positionBytes, bytes });
      },
      (error: unknown) => this.#ports.stopProcess(error),
    );
  }

  #maybeTakeSnapshot(): void {
    if (this.#snapshotPacer.isDue) this.#takeSnapshot();
  }

  /**
   * Replaces a damaged snapshot. This node has the state in memory, so it writes the snapshot again, or a newer one.
   */
  #replaceSnapshot({ index, sizeBytes }: SnapshotMeta): void {
    this.#ports.logger.error('damaged snapshot is written again', { index, sizeBytes });
    this.#takeSnapshot();
  }

  #takeSnapshot(): void {
    if (this.#raft === undefined || this.#takingSnapshot) return;
    this.#snapshotPacer.restart();
    const { bytes, index } = this.#listener.takeSnapshot();
    assert(index <= this.#appliedIndex && index >= this.#snapshotIndex, 'a snapshot covers applied entries only', {
      index,
    });
    const isNew = index > this.#snapshotIndex;
    this.#takingSnapshot = true;
    this.#storage.snapshots.save({ index, ...this.#raft.snapshotPoint(index) }, bytes).then(
      (snapshot) => {
        this.#takingSnapshot = false;
        if (!isNew) return;
        this.#snapshotIndex = Math.max(this.#snapshotIndex, index);
        this.#step({ kind: 'snapshotTaken', snapshot });
      },
      (error: unknown) => this.#ports.stopProcess(error),
    );
  }
}
