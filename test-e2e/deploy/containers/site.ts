import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { fileURLToPath } from 'node:url';

export const ROOT: string = fileURLToPath(new URL('../../..', import.meta.url));

/** In the order of an upgrade. */
export const NODES = ['controller-11', 'controller-12', 'controller-13', 'broker-1', 'broker-2', 'broker-3'] as const;
type NodeName = (typeof NODES)[number];

/**
 * Three datacenters with a controller and a broker each, in containers or in network namespaces. All nodes begin with
 * the old version, if one is given.
 */
export interface Site {
  /** Addresses for clients on the host, which use the Kafka protocol, and for clients inside, which use gRPC. */
  readonly bootstrap: { readonly outside: string; readonly inside: string };
  /** Runs Node with these arguments in the network between the datacenters. It sees the checkout. */
  spawnInside(argv: readonly string[]): ChildProcessWithoutNullStreams;
  /** Starts `moldau` with these arguments in the host's network and in a new directory. It runs until the end. */
  startOnHost(argv: readonly string[]): Promise<void>;
  /** Stops a node, starts it with this version, and waits until it is ready. */
  upgrade(name: NodeName): Promise<void>;
  /** Runs a scenario from the host, and writes its history into the directory. @throws StepError */
  runChaos(run: { readonly scenarioFile: string; readonly directory: string }): Promise<void>;
  /** Ends all nodes with kill -9. */
  killAll(): Promise<void>;
  /** Returns the last lines that the nodes have logged. */
  logs(): Promise<string>;
  close(): Promise<void>;
}
