import { type ClusterId, type MetadataOffset, RequestError, type Timers } from '@moldau/base';
import type { QuorumListener, QuorumNode, QuorumState, VoterFeatures, VoterState } from '@moldau/controller/parts';
import { SUPPORTED_FEATURES } from '@moldau/metadata';

const TERM = 1;

/** A quorum of one voter without Raft and without a disk. It commits at the end of the turn, or when it is told to. */
export class InstantQuorum implements QuorumNode {
  readonly problems: QuorumNode['problems'] = [];
  readonly clusterId: ClusterId;
  readonly directoryId = 'QQQQQQQQQQQQQQQQQQQQQA';
  readonly complaint = undefined;
  readonly machine = undefined;
  readonly isCaughtUp = true;
  readonly handlers = [];
  readonly metrics = { samples: () => [] };
  readonly #timers: Timers;
  readonly #listener: QuorumListener;
  readonly #voter: { readonly nodeId: number; readonly address: string };
  #proposed: { readonly payload: Uint8Array; readonly committed: () => void }[] = [];
  #commitIndex = 0;

  constructor(timers: Timers, listener: QuorumListener, of: { clusterId: ClusterId; nodeId: number; address: string }) {
    this.#timers = timers;
    this.#listener = listener;
    this.clusterId = of.clusterId;
    this.#voter = { nodeId: of.nodeId, address: of.address };
  }

  get state(): QuorumState {
    return {
      role: 'leader',
      leaderId: this.#voter.nodeId,
      term: TERM,
      commitIndex: this.#commitIndex,
      logEnd: this.#commitIndex + this.#proposed.length,
      voters: [{ ...this.#voter, directoryId: this.directoryId }],
      followers: [],
    };
  }

  async start(): Promise<void> {
    this.#listener.onLeadership({ leader: true, term: TERM, cause: { text: 'it is the only voter' } });
  }

  propose(payload: Uint8Array): { readonly index: MetadataOffset; readonly committed: Promise<void> } {
    const committed = new Promise<void>((resolve) => this.#proposed.push({ payload, committed: resolve }));
    this.#timers.endOfTurn(() => this.commit());
    return { index: this.state.logEnd, committed };
  }

  /** Commits everything that is proposed. */
  commit(): void {
    for (let next = this.#proposed.shift(); next !== undefined; next = this.#proposed.shift()) {
      this.#listener.onCommitted([{ index: ++this.#commitIndex, term: TERM, kind: 'data', payload: next.payload }]);
      next.committed();
    }
  }

  async voterFeatures(): Promise<readonly VoterFeatures[]> {
    return [{ nodeId: this.#voter.nodeId, features: SUPPORTED_FEATURES }];
  }

  async voterStates(): Promise<readonly VoterState[]> {
    return [{ nodeId: this.#voter.nodeId, startedMs: 0, isCaughtUp: true }];
  }

  readonly confirmLeadership = (): Promise<void> => Promise.resolve();
  readonly close = (): Promise<void> => Promise.resolve();
  readonly addVoter = keepsItsVoter;
  readonly removeVoter = keepsItsVoter;
  readonly transferLeadership = keepsItsVoter;
}

function keepsItsVoter(): Promise<never> {
  return Promise.reject(new RequestError('INVALID_REQUEST', 'the quorum of the tests keeps its only voter'));
}
