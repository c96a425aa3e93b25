import path from 'node:path';
import { type Client, createClient } from '@moldau/client';
import { expect, onTestFinished } from 'vitest';
import { type CommandProcess, moldau } from '../../support/command.ts';
import { combined, type LoneNodes } from '../../support/lone-nodes.ts';

/** A cluster of one node has a port for Kafka's protocol, then one for gRPC, then one for its controller. */
export const PORTS = 3;

export interface Site {
  readonly port: number;
  readonly grpc: string;
  readonly node: CommandProcess;
  readonly client: Client;
}

export async function startSite(nodes: LoneNodes, port: number, advertised = `127.0.0.1:${port}`): Promise<Site> {
  const [name, grpc] = [String(port), `127.0.0.1:${port + 1}`];
  const node = nodes.start(name, {
    ...combined(port + 2, path.join(nodes.root, name)),
    listeners: `KAFKA://127.0.0.1:${port},GRPC://${grpc},CONTROLLER://127.0.0.1:${port + 2}`,
    'advertised.listeners': `KAFKA://${advertised}`,
    'admin.listener': '127.0.0.1:0',
    'group.initial.rebalance.delay.ms': '0',
  });
  await nodes.untilReady(name, node);
  const client = createClient({ bootstrap: [grpc] });
  onTestFinished(() => client.close({ drain: false }));
  return { port, grpc, node, client };
}

export async function mirror({ grpc }: Site, command: string, ...options: string[]): Promise<void> {
  const { code, err } = await moldau(['-b', grpc, 'mirror', command, 'dr', ...options]);
  expect(code, err).toBe(0);
}
