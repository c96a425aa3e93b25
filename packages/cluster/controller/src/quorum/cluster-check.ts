import { type ClusterId, type NodeId, type Ports, RequestError, type Timer } from '@moldau/base';
import { RECOVERY_ADVICE, recoveryEpochOf } from '@moldau/metadata';
import type { MessageRejection } from '@moldau/raft';
import type { Introduction, VoterAddress } from './formation.ts';
import { fetchIntroduction } from './introduce.ts';

/**
 * Checks whether this node's directory belongs to the cluster of its configured voters. A node with an empty directory
 * asks before it joins (formation.ts). A directory that was moved, restored or mounted by mistake already belongs to
 * another cluster. Both sides then drop each other's messages, and Raft alone would look for a leader for ever.
 *
 * Without a leader, the node asks the configured voters. When more than half of them belong to one other cluster, this
 * node has the wrong directory and stops. With fewer it cannot tell which side is wrong. One misconfigured node must
 * not stop the others, so they only warn.
 *
 * A node that finds a later recovery of its cluster retires: with other old voters it could still serve a broker that has
 * missed the recovery. No node stops because of a recovered quorum, or in one, since the command must reach it.
 */
export type ClusterVerdict =
  | { readonly kind: 'same' }
  | { readonly kind: 'strangers'; readonly strangers: readonly Introduction[] }
  | { readonly kind: 'foreign'; readonly clusterId: ClusterId };

/** @param responses of the voters that answered, without this node's own */
export function judgeCluster(
  ownClusterId: ClusterId,
  voters: readonly VoterAddress[],
  responses: readonly Introduction[],
  ownRecoveryId = '',
): ClusterVerdict {
  const strangers = responses.filter(({ clusterId }) => clusterId !== undefined && clusterId !== ownClusterId);
  if (strangers.length === 0) return { kind: 'same' };
  if (ownRecoveryId !== '' || strangers.some(({ recoveryId }) => recoveryId !== undefined))
    return { kind: 'strangers', strangers };
  for (const { clusterId } of strangers) {
    const count = strangers.filter((each) => each.clusterId === clusterId).length;
    if (clusterId !== undefined && count * 2 > voters.length) return { kind: 'foreign', clusterId };
  }
  return { kind: 'strangers', strangers };
}

/** Time between two checks of the other nodes. A check is cheap, and an operator is waiting. */
const ASK_EVERY_MS = 2000;
/** Interval between warnings of one kind. */
const WARN_EVERY_MS = 10_000;

const REJECTED: Readonly<Record<Exclude<MessageRejection, 'wrong-directory'>, string>> = {
  'wrong-cluster': 'belongs to another cluster, or to another quorum of this one',
  'wrong-version': 'uses another version of the quorum protocol',
  impossible: 'sends invalid messages',
};

interface CheckedNode {
  readonly nodeId: NodeId;
  readonly directory: string;
  readonly hasLeader: () => boolean;
  /** Whether this node leads, and a voter is silent. That voter may be in a recovered quorum. */
  readonly missesVoter: () => boolean;
  readonly recoveryId: () => string;
  readonly retire: () => void;
}

export class ClusterCheck {
  readonly #ports: Pick<Ports, 'clock' | 'timers' | 'rpc' | 'logger' | 'stopProcess'>;
  readonly #self: CheckedNode;
  readonly #warnedMs = new Map<string, number>();
  #complaint: { readonly text: string; readonly atMs: number } | undefined;
  #rejections = 0;
  #timer: Timer | undefined;
  #closed = false;

  constructor(ports: Pick<Ports, 'clock' | 'timers' | 'rpc' | 'logger' | 'stopProcess'>, of: CheckedNode) {
    this.#ports = ports;
    this.#self = of;
  }

  /** Problems of the other nodes that were found recently. */
  get complaint(): string | undefined {
    const complaint = this.#complaint;
    const isRecent = complaint !== undefined && this.#ports.clock.nowMs() - complaint.atMs < WARN_EVERY_MS;
    return isRecent ? complaint.text : undefined;
  }

  /** Quorum messages dropped since the start, except those meant for another directory. */
  get rejections(): number {
    return this.#rejections;
  }

  start(clusterId: ClusterId, voters: readonly VoterAddress[]): void {
    const others = voters.filter(({ nodeId }) => nodeId !== this.#self.nodeId);
    if (others.length === 0 || this.#closed) return;
    this.#ask(clusterId, voters, others).catch((error: unknown) => this.#ports.stopProcess(error));
  }

  /** Reports a rejected message. One meant for this node's previous directory is harmless. */
  rejected(reason: MessageRejection, fromNodeId: NodeId): void {
    if (reason === 'wrong-directory') {
      this.#ports.logger.debug('quorum message rejected', { reason, fromNodeId });
      return;
    }
    this.#rejections++;
    const text = `node ${fromNodeId} ${REJECTED[reason]}`;
    this.#reportProblem(reason, text, { fromNodeId, reason, rejections: this.#rejections });
  }

  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
  }

  async #ask(clusterId: ClusterId, voters: readonly VoterAddress[], others: readonly VoterAddress[]): Promise<void> {
    if (!this.#self.hasLeader() || this.#self.missesVoter()) {
      const responses = await Promise.all(others.map((voter) => this.#askOne(clusterId, voter)));
      if (this.#closed) return;
      this.#judge(
        clusterId,
        voters,
        responses.filter((response) => response !== undefined),
      );
    }
    this.#timer = this.#ports.timers.after(ASK_EVERY_MS, () => this.start(clusterId, voters));
  }

  async #askOne(clusterId: ClusterId, voter: VoterAddress): Promise<Introduction | undefined> {
    const other = await fetchIntroduction(this.#ports, this.#self, voter);
    const isLater = recoveryEpochOf(other?.recoveryId ?? '') > recoveryEpochOf(this.#self.recoveryId());
    if (this.#closed || !isLater || other?.clusterId !== clusterId) return other;
    this.#self.retire();
    const text = `a recovery has replaced the quorum of this node. Let it join that of node ${voter.nodeId} with \`moldau cluster quorum recover --config FILE\``;
    this.#reportProblem('recovery', text, { recoveryId: other.recoveryId });
    return other;
  }

  #judge(clusterId: ClusterId, voters: readonly VoterAddress[], responses: readonly Introduction[]): void {
    const verdict = judgeCluster(clusterId, voters, responses, this.#self.recoveryId());
    if (verdict.kind === 'same' || this.#self.hasLeader()) return;
    if (verdict.kind === 'foreign') {
      const { directory } = this.#self;
      const message = `${directory} belongs to cluster ${clusterId}, the configured voters form cluster ${verdict.clusterId}: correct controller.quorum.voters or the directory. Keep it, since it may have the newest metadata; ${RECOVERY_ADVICE}`;
      this.#ports.stopProcess(new RequestError('INCONSISTENT_CLUSTER_ID', message));
      return;
    }
    const names = verdict.strangers.map((each) => `node ${each.nodeId} belongs to cluster ${each.clusterId ?? ''}`);
    this.#reportProblem('voters', `this node belongs to cluster ${clusterId}, but ${names.join(', ')}`, { clusterId });
  }

  #reportProblem(kind: string, text: string, fields: Readonly<Record<string, unknown>>): void {
    const atMs = this.#ports.clock.nowMs();
    this.#complaint = { text, atMs };
    if (atMs - (this.#warnedMs.get(kind) ?? Number.NEGATIVE_INFINITY) < WARN_EVERY_MS) return;
    this.#warnedMs.set(kind, atMs);
    this.#ports.logger.warn('quorum nodes are incompatible', { ...fields, complaint: text });
  }
}
