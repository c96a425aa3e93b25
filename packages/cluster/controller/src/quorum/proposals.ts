import { assert, type ControllerEpoch, type MetadataOffset, RequestError } from '@moldau/base';
import type { Entry } from '@moldau/raft';

interface Proposal {
  readonly index: MetadataOffset;
  readonly term: ControllerEpoch;
  readonly resolve: () => void;
  readonly reject: (reason: RequestError) => void;
}

/** Undecided proposals of this node as leader, in log order. The state machine limits their bytes. */
export class Proposals {
  #open: Proposal[] = [];

  add(index: MetadataOffset, term: ControllerEpoch): Promise<void> {
    assert(index > (this.#open.at(-1)?.index ?? 0), 'proposals are added in log order', { index });
    return new Promise((resolve, reject) => {
      this.#open.push({ index, term, resolve, reject });
    });
  }

  get count(): number {
    return this.#open.length;
  }

  /** Resolves the proposals of these entries. Call this after the state machine has applied them. */
  committed(entries: readonly Entry[]): void {
    let settled = 0;
    for (const entry of entries) {
      const proposal = this.#open[settled];
      if (proposal?.index !== entry.index) continue;
      settled += 1;
      if (proposal.term === entry.term) proposal.resolve();
      else proposal.reject(leadershipLost());
    }
    this.#open.splice(0, settled);
  }

  /** Rejects all proposals after leadership is lost. Only the next leader knows whether they will be committed. */
  abandon(): void {
    for (const { reject } of this.#open.splice(0)) reject(leadershipLost());
  }
}

/** Returns the error for an unknown outcome. NOT_CONTROLLER would mean that nothing was done. */
function leadershipLost(): RequestError {
  return new RequestError(
    'REQUEST_TIMED_OUT',
    'this node lost leadership of the quorum, so it is unknown whether the change was made',
  );
}
