import type { NodeId, Ports, RpcCloseReason } from '@moldau/base';
import { type Message, type Replica, type ReplicaKey, replicaName } from '@moldau/raft';
import type { VoterAddress } from './formation.ts';
import { PeerLink } from './peer-link.ts';

/** Maximum number of links to voters and observers. Beyond it the least recently used link is closed. */
const LINKS_MAX = 128;
/** Replicas whose address is remembered. Beyond it the address that was announced first is removed. */
const ANNOUNCED_MAX = 128;
const PROBE_TIMEOUT_MS = 200;
/**
 * The system closes the sockets of a killed process one by one: its port accepts for about 20 ms after its streams
 * broke.
 */
const PROBES_MAX = 6;
const PROBE_EVERY_MS = 10;
/** Refused connections that show a peer as gone. A single one may come from a process that does not listen yet. */
const REFUSALS_NEEDED = 2;

type LinkPorts = Pick<Ports, 'clock' | 'timers' | 'rpc' | 'logger' | 'stopProcess'>;

/** Links to all other nodes by address, and the address of each replica. */
export class PeerLinks {
  readonly #ports: LinkPorts;
  readonly #nodeId: NodeId;
  readonly #onGone: (address: string) => void;
  readonly #patienceMs: () => number;
  readonly #links = new Map<string, PeerLink>();
  /** Addresses that replicas last announced for themselves, by replica name. */
  readonly #announced = new Map<string, string>();
  readonly #configured = new Map<NodeId, string>();
  /** Addresses being probed. */
  readonly #probing = new Set<string>();
  #closed = false;
  #droppedByClosed = 0;

  /** @param options.onGone called when no process listens at this address any longer */
  constructor(
    ports: LinkPorts,
    options: { readonly nodeId: NodeId; readonly onGone: (address: string) => void; readonly patienceMs: () => number },
  ) {
    this.#ports = ports;
    this.#nodeId = options.nodeId;
    this.#onGone = options.onGone;
    this.#patienceMs = options.patienceMs;
  }

  configure(voters: readonly VoterAddress[]): void {
    for (const { nodeId, address } of voters) this.#configured.set(nodeId, address);
  }

  /** Records the address in a message from this replica, which knows best how it can be reached. */
  heard(from: Replica): void {
    const name = replicaName(from);
    if (this.#announced.get(name) === from.address) return;
    this.#announced.set(name, from.address);
    for (const oldest of this.#announced.keys()) {
      if (this.#announced.size <= ANNOUNCED_MAX) break;
      this.#announced.delete(oldest);
    }
  }

  addressOf(replica: Replica): string {
    return this.#announced.get(replicaName(replica)) ?? replica.address;
  }

  get droppedCount(): number {
    return [...this.#links.values()].reduce((sum, link) => sum + link.droppedCount, this.#droppedByClosed);
  }

  send(address: string, message: Message): void {
    if (this.#closed) return;
    for (const target of this.#targets(message.to, address)) {
      const link = this.#links.get(target) ?? this.#connect(target);
      link.send(message);
    }
  }

  /**
   * Returns the address that the replica announced, once a link to it is confirmed. Until then it also returns the
   * address in the log and the configured one: only the log knows a replaced node, only the configuration knows a
   * quorum that was moved as a whole, and another node may listen at either address. A node drops messages that are
   * meant for another, or that arrive twice.
   */
  #targets(to: ReplicaKey, loggedAddress: string): Iterable<string> {
    const announced = this.#announced.get(replicaName(to));
    if (announced !== undefined && this.#links.get(announced)?.isConfirmed === true) return [announced];
    const configured = this.#configured.get(to.nodeId);
    return new Set([announced, loggedAddress, configured].filter((address) => address !== undefined));
  }

  close(): void {
    this.#closed = true;
    for (const link of this.#links.values()) link.close();
    this.#links.clear();
  }

  #connect(address: string): PeerLink {
    if (this.#links.size >= LINKS_MAX) this.#closeOldest();
    const link = new PeerLink(this.#ports.clock, this.#ports.rpc, address, {
      clientId: `controller-${this.#nodeId}`,
      patienceMs: this.#patienceMs,
      onLost: (reason) => this.#lost(address, reason),
    });
    this.#links.set(address, link);
    return link;
  }

  #closeOldest(): void {
    const oldest = [...this.#links.values()].reduce((left, right) => (right.usedAtMs < left.usedAtMs ? right : left));
    this.#droppedByClosed += oldest.droppedCount;
    this.#links.delete(oldest.address);
    oldest.close();
  }

  #lost(address: string, reason: RpcCloseReason): void {
    this.#ports.logger.debug('quorum stream lost', { address, code: reason.code, message: reason.message });
    if (reason.code !== 'broken' && reason.code !== 'refused') return;
    // A refused redial is another sign of the same loss.
    if (this.#probing.has(address) || this.#links.get(address)?.beginProbes() !== true) return;
    this.#probing.add(address);
    this.#probe(address)
      .catch((error: unknown) => this.#ports.stopProcess(error))
      .finally(() => this.#probing.delete(address));
  }

  /** An accepted probe proves nothing: the socket of a dead process may accept for a moment. */
  async #probe(address: string): Promise<void> {
    let refusals = 0;
    for (let count = 0; count < PROBES_MAX && !this.#closed; count++) {
      const result = await this.#ports.rpc.probe(address, { timeoutMs: PROBE_TIMEOUT_MS });
      refusals = result === 'refused' ? refusals + 1 : 0;
      if (refusals === REFUSALS_NEEDED) break;
      await new Promise<void>((resolve) => {
        this.#ports.timers.after(PROBE_EVERY_MS, resolve);
      });
    }
    if (refusals === REFUSALS_NEEDED && !this.#closed) this.#onGone(address);
  }
}
