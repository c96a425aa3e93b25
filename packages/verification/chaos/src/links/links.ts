/**
 * All links between the nodes of a cluster, and from clients to brokers. A proxy listens at each node's advertised
 * port. It identifies the peer by the process that owns the other end of the connection, so one pair of nodes can be
 * cut and another not.
 */
import { existsSync } from 'node:fs';
import { DevError, findFreePorts, HOST, type NodePlan, type NodeProcess } from '@moldau/local-cluster';
import { ConnectionOwners } from './connection-owner.ts';
import { Link, type LinkState } from './link.ts';
import { NodeProxy } from './node-proxy.ts';

/** Name of the peer if no node owns the other end of a connection. */
export const CLIENTS = 'clients';

export class Links {
  readonly #ports: readonly number[];
  readonly #proxies = new Map<string, NodeProxy>();
  readonly #nodes = new Map<string, NodeProcess>();
  readonly #owners = new ConnectionOwners(() => [...this.#nodes.values()].flatMap(({ pid }) => pid ?? []));
  /** Links by the sorted names of both ends. */
  readonly #links = new Map<string, Link>();

  private constructor(ports: readonly number[]) {
    this.#ports = ports;
  }

  /** @throws DevError if the system does not tell which process owns a connection */
  static async open(nodeCount: number): Promise<Links> {
    if (!existsSync('/proc/self/net/tcp')) {
      throw new DevError('links between nodes can be cut and slowed only on Linux');
    }
    return new Links(await findFreePorts(nodeCount));
  }

  /** Returns the settings that make other nodes dial the proxy instead of the node. */
  settingsOf(node: NodePlan, plan: readonly NodePlan[]): ReadonlyMap<string, string> {
    const portOf = (each: NodePlan): number => this.#ports[plan.indexOf(each)] ?? 0;
    const { name, role, grpcPort } = node;
    if (!this.#proxies.has(name)) {
      const ports = { port: portOf(node), target: grpcPort };
      this.#proxies.set(name, new NodeProxy(ports, (from) => this.#linkOf(name, { from, to: ports.port })));
    }
    const voters = plan.filter((each) => each.role === 'controller');
    return new Map([
      ['controller.quorum.voters', voters.map((each) => `${each.id}@${HOST}:${portOf(each)}`).join(',')],
      ['advertised.listeners', `${role === 'controller' ? 'CONTROLLER' : 'GRPC'}://${HOST}:${portOf(node)}`],
    ]);
  }

  /** Updates the links of a node. Call it whenever the node starts or ends. */
  changed(node: NodeProcess): void {
    const { name } = node.plan;
    this.#nodes.set(name, node);
    const proxy = this.#proxies.get(name);
    if (node.state === 'running') proxy?.nodeStarted();
    else if (node.pid === undefined) proxy?.nodeEnded();
  }

  /** Sets the state of the links between this node and each of the peers, in both directions. */
  set(node: string, peers: readonly string[], state: LinkState): void {
    for (const peer of peers) if (peer !== node) this.#between(node, peer).set(state);
  }

  close(): void {
    for (const proxy of this.#proxies.values()) proxy.nodeEnded();
  }

  async #linkOf(node: string, ports: { readonly from: number; readonly to: number }): Promise<Link> {
    const pids = new Map([...this.#nodes].flatMap(([name, { pid }]) => (pid === undefined ? [] : [[pid, name]])));
    const owner = await this.#owners.ownerOf(ports);
    return this.#between(node, (owner !== undefined && pids.get(owner)) || CLIENTS);
  }

  #between(one: string, other: string): Link {
    const name = [one, other].sort().join(' ');
    const link = this.#links.get(name) ?? new Link();
    this.#links.set(name, link);
    return link;
  }
}
