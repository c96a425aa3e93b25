import { type DirectoryId, type NodeId, type Ports, RequestError } from '@moldau/base';
import { problemOf } from '@moldau/metadata';
import type { ClusterProblem, RemoveVoterRequest, VoterSeatRecord } from '@moldau/proto';
import type { Replica } from '@moldau/raft';
import { AUTO_REPAIR } from '@moldau/settings';
import type { ControllerConfig } from '../config.ts';
import type { MetadataWriter } from '../metadata-writer.ts';
import { fetchIntroduction, SLOW_ASK_TIMEOUT_MS } from '../quorum/introduce.ts';
import type { RepairPart, RepairTurn } from './repair-loop.ts';
import { BY_ITSELF, RUNNING_SILENT_MS_MAX, retire, type VoterStep, type VoterWait, voterStep } from './voter-step.ts';

/** Those of one replacement, and the look that finds it complete. */
const STEPS_MAX = 5;
const HOLDS = { on: undefined, off: `${AUTO_REPAIR} is off`, paused: 'the repair is paused' } as const;
/** A process that has just died counts as running for a moment, and is no duplicate of its successor. */
const UNDECIDED: VoterWait = {
  kind: 'voter-emptied',
  cause: 'it has two directories, and it is not known yet whether both are in use',
  nextStep: 'wait a few seconds',
};

type VoterPorts = Pick<Ports, 'clock' | 'rpc' | 'logger' | 'stopProcess'>;
type VoterConfig = Pick<ControllerConfig, 'nodeId' | 'initialVoters'>;

/**
 * Changes the voters during one term: by the steps of voter-step.ts, and for operators.
 *
 * The listener admits only nodes to the quorum, but a node may claim any id. So the leader also dials the address that it
 * knows for this id. With TLS that checks the certificate of the node that answers.
 */
export class VoterRepair implements RepairPart {
  readonly #ports: VoterPorts;
  readonly #config: VoterConfig;
  readonly #writer: MetadataWriter;
  readonly #onReplaced: (voter: Replica) => void;
  readonly #waits = new Map<NodeId, VoterWait & { readonly sinceMs: number }>();
  /** Ids whose steps are in progress. */
  readonly #busy = new Set<NodeId>();
  /** The step that is not committed yet. */
  #performing: Promise<boolean> | undefined;
  #hold: string | undefined;
  #isEnded = false;

  constructor(ports: VoterPorts, config: VoterConfig, writer: MetadataWriter, onReplaced: (voter: Replica) => void) {
    this.#ports = ports;
    this.#config = config;
    this.#writer = writer;
    this.#onReplaced = onReplaced;
  }

  turn({ mode, wallMs }: RepairTurn): ClusterProblem[] {
    this.#hold = HOLDS[mode];
    const voterIds = this.#writer.quorum.state.voters.map(({ nodeId }) => nodeId);
    for (const nodeId of new Set([...voterIds, ...this.returningIds, ...this.#waits.keys()])) {
      if (this.#next(nodeId, undefined) === undefined) this.#waits.delete(nodeId);
      else if (!this.#busy.has(nodeId)) this.#repair(nodeId).catch((error: unknown) => this.#ports.stopProcess(error));
    }
    return [...this.#waits].map(([nodeId, wait]) => {
      const ageMs = this.#ports.clock.nowMs() - wait.sinceMs;
      const isUndecided = wait.kind === 'voter-duplicated' && ageMs < 2 * RUNNING_SILENT_MS_MAX;
      const { kind, cause, nextStep } = isUndecided ? UNDECIDED : wait;
      const what = kind === 'voter-emptied' ? 'waits for its vote' : 'exists twice';
      const sinceMs = Math.round(wallMs - ageMs);
      return problemOf(kind, { summary: `controller ${nodeId} ${what}`, cause, nextStep, sinceMs, nodeIds: [nodeId] });
    });
  }

  end(): void {
    this.#isEnded = true;
  }

  /** The controllers whose vote is passing to a new directory. */
  get returningIds(): NodeId[] {
    const seats = [...this.#writer.projected.voterSeats.values()];
    return seats.filter(({ openAddress }) => openAddress !== '').map(({ nodeId }) => nodeId);
  }

  /** Adds a voter for an operator. @throws RequestError */
  async add(voter: Replica): Promise<void> {
    while (this.#performing !== undefined) await this.#performing;
    await this.#writer.quorum.addVoter(voter);
  }

  /** Removes a voter for an operator. Unless it is replaced, the repair adds no other in its place. @throws RequestError */
  async remove({ nodeId, directoryId, isReplaced }: RemoveVoterRequest): Promise<void> {
    while (this.#performing !== undefined) await this.#performing;
    if (this.#isEnded) throw this.#writer.notController();
    const [seat, voter] = [this.#seat(nodeId), this.#voter(nodeId)];
    const votes = voter?.directoryId === directoryId;
    const hasBegun = seat.openAddress !== '' && seat.retired.at(-1)?.directoryId === directoryId;
    const openAddress = isReplaced ? (voter?.address ?? seat.openAddress) : '';
    // Both are proposed in one turn and in this order, so a leader that finds the voter gone knows why.
    await Promise.all([
      votes || hasBegun
        ? this.#write({ ...retire(seat, directoryId, this.#ports.clock.wallMs()), openAddress })
        : undefined,
      votes || !hasBegun ? this.#writer.quorum.removeVoter({ nodeId, directoryId }) : undefined,
    ]);
  }

  async #repair(nodeId: NodeId): Promise<void> {
    this.#busy.add(nodeId);
    const answeringId = await this.#askDirectory(nodeId);
    for (let count = 0; count < STEPS_MAX && !this.#isEnded && this.#performing === undefined; count++) {
      const step = this.#next(nodeId, answeringId);
      if (step === undefined) break;
      this.#performing = this.#perform(nodeId, step);
      const continues = await this.#performing;
      this.#performing = undefined;
      if (!continues) break;
    }
    this.#busy.delete(nodeId);
  }

  #next(nodeId: NodeId, answeringId: DirectoryId | undefined): VoterStep | undefined {
    return voterStep({
      seat: this.#seat(nodeId),
      voter: this.#voter(nodeId),
      leaderId: this.#config.nodeId,
      followers: this.#writer.quorum.state.followers.filter(({ replica }) => replica.nodeId === nodeId),
      answeringId,
      hold: this.#hold,
      wallMs: this.#ports.clock.wallMs(),
    });
  }

  /** Returns whether the next step may follow at once. */
  async #perform(nodeId: NodeId, step: VoterStep): Promise<boolean> {
    const { quorum } = this.#writer;
    try {
      if (step.kind === 'wait') this.#wait(nodeId, step.wait);
      else if (step.kind === 'write') await this.#write(step.seat);
      else if (step.kind === 'remove') await quorum.removeVoter(step.replica);
      else {
        await quorum.addVoter(step.replica);
        this.#ports.logger.info('an emptied controller is a voter again', { voter: step.replica });
        this.#onReplaced(step.replica);
      }
      return step.kind !== 'wait';
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      const cause = `the change of voters has failed, and is tried again: ${error.message}`;
      this.#wait(nodeId, { kind: 'voter-emptied', cause, nextStep: BY_ITSELF });
      return false;
    }
  }

  #wait(nodeId: NodeId, wait: VoterWait): void {
    const before = this.#waits.get(nodeId);
    const sinceMs = before?.kind === wait.kind ? before.sinceMs : this.#ports.clock.nowMs();
    this.#waits.set(nodeId, { ...wait, sinceMs });
  }

  /** Asks at the address in the log, and then at the configured one: only that knows a quorum that has moved. */
  async #askDirectory(nodeId: NodeId): Promise<DirectoryId | undefined> {
    const logged = this.#voter(nodeId)?.address ?? this.#seat(nodeId).openAddress;
    const configured = this.#config.initialVoters.find((voter) => voter.nodeId === nodeId)?.address;
    for (const address of new Set([logged, configured ?? logged])) {
      if (this.#isEnded) break;
      const response = await fetchIntroduction(this.#ports, this.#config, { nodeId, address }, SLOW_ASK_TIMEOUT_MS);
      if (response !== undefined && response.clusterId === this.#writer.clusterId) return response.directoryId;
    }
    return undefined;
  }

  async #write(value: VoterSeatRecord): Promise<void> {
    await this.#writer.write([{ record: { kind: 'voterSeat', value } }]).settled;
  }

  #seat(nodeId: NodeId): VoterSeatRecord {
    const seat = this.#writer.projected.voterSeats.get(nodeId);
    return seat ?? { nodeId, openAddress: '', retired: [] };
  }

  #voter(nodeId: NodeId): Replica | undefined {
    return this.#writer.quorum.state.voters.find((voter) => voter.nodeId === nodeId);
  }
}
