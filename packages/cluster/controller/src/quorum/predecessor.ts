import type { ControllerEpoch, NodeId } from '@moldau/base';
import { secondsText } from '@moldau/metadata';
import type { Message } from '@moldau/raft';
import type { ElectionCause } from '../quorum-node.ts';

/** The last leader of the quorum that this node has seen. It explains the election if this node is elected next. */
export class Predecessor {
  readonly #nodeId: NodeId;
  #last: { readonly nodeId: NodeId; readonly heardMs: number; readonly end?: string } | undefined;

  constructor(nodeId: NodeId) {
    this.#nodeId = nodeId;
  }

  /** @param term the term of this node before the message */
  heard({ from: { nodeId }, body: { kind }, ...message }: Message, term: ControllerEpoch, nowMs: number): void {
    if (message.term < term) return;
    if (kind === 'append' || kind === 'snapshotChunk') this.#last = { nodeId, heardMs: nowMs };
    if (kind === 'timeoutNow') this.#last = { nodeId, heardMs: nowMs, end: `controller ${nodeId} handed over` };
  }

  gone(nodeId: NodeId, nowMs: number): void {
    this.#last = { nodeId, heardMs: nowMs, end: `the address of controller ${nodeId} refuses connections` };
  }

  /** Returns why this node was elected. */
  succeed(nowMs: number): ElectionCause {
    const last = this.#last;
    const nodeId = this.#nodeId;
    this.#last = { nodeId, heardMs: nowMs, end: 'it had stopped leading, and has heard of no other leader since' };
    if (last === undefined) return { text: 'it has heard of no leader since it started' };
    const text = last.end ?? `no message from controller ${last.nodeId} for ${secondsText(nowMs - last.heardMs)}`;
    return { text, predecessorId: last.nodeId };
  }
}
