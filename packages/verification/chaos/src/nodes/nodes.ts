/** A broker or controller. A node with both roles counts as a broker. */
export interface ClusterNode {
  /** Role and id, for example `broker-1`. */
  readonly name: string;
  readonly role: 'broker' | 'controller';
  readonly id: number;
  /** Undefined if it is not known. */
  readonly zone: string | undefined;
}

/**
 * The nodes of a cluster as processes, containers or pods, and what can be done to them. Each method takes the name of
 * a node, resolves when it is done, and throws DevError. An optional method is absent where it cannot be done.
 */
export interface Nodes {
  /** Controllers first. */
  readonly all: readonly ClusterNode[];
  /** Returns where the node runs, for example `pid 4711`. */
  readonly whereIs: (name: string) => string;
  /** Ends the node with kill -9. */
  readonly kill: (name: string) => Promise<void>;
  /** Stops the node cleanly. */
  readonly stop: (name: string) => Promise<void>;
  /** Starts a node that was killed or stopped. */
  readonly start: (name: string) => Promise<void>;
  readonly untilReady: (name: string) => Promise<void>;
  /** Suspends the node, which keeps its connections open. */
  readonly freeze: (name: string) => Promise<void>;
  readonly thaw: (name: string) => Promise<void>;
  /** Deletes the records and the metadata of a broker that does not run. */
  readonly wipe?: ((name: string) => Promise<void>) | undefined;
  /** Takes these nodes out of the networks that they share with other nodes. */
  readonly disconnect?: ((names: readonly string[]) => Promise<void>) | undefined;
  /** Reverts `disconnect`, also one that has failed halfway. */
  readonly reconnect?: (() => Promise<void>) | undefined;
}

/** Sorts nodes as {@link Nodes.all} has them. */
export function controllersFirst<Node extends ClusterNode>(nodes: readonly Node[]): readonly Node[] {
  const rank = ({ role }: ClusterNode): number => (role === 'controller' ? 0 : 1);
  return nodes.toSorted((one, other) => rank(one) - rank(other) || one.id - other.id);
}
