/** Limits of one listener. */
export interface ConnectionLimits {
  readonly connectionsMax: number;
  /** Maximum per address, so that one client with a connection leak does not lock out the nodes of the cluster. */
  readonly connectionsPerAddressMax: number;
}

/**
 * A connection may hold megabytes of unread data. Without a limit, a client that connects in a loop would exhaust the
 * memory.
 */
export const CONNECTION_LIMITS: ConnectionLimits = { connectionsMax: 10_000, connectionsPerAddressMax: 1_000 };

/** Counts the connections of one listener. */
export class ConnectionCount {
  readonly #limits: ConnectionLimits;
  readonly #byAddress = new Map<string, number>();
  #count = 0;

  constructor(limits: ConnectionLimits) {
    this.#limits = limits;
  }

  isFull(address: string): boolean {
    const { connectionsMax, connectionsPerAddressMax } = this.#limits;
    return this.#count >= connectionsMax || (this.#byAddress.get(address) ?? 0) >= connectionsPerAddressMax;
  }

  /** Returns whether another connection from this address is allowed. If so, it is counted until {@link leave}. */
  enter(address: string): boolean {
    if (this.isFull(address)) return false;
    this.#count++;
    this.#byAddress.set(address, (this.#byAddress.get(address) ?? 0) + 1);
    return true;
  }

  leave(address: string): void {
    const left = (this.#byAddress.get(address) ?? 0) - 1;
    this.#count--;
    if (left > 0) this.#byAddress.set(address, left);
    else this.#byAddress.delete(address);
  }
}
