import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { DevError, findFreePorts } from '@moldau/local-cluster';
import { NoSuchLoadError } from '../clients/load-client.ts';
import { FloorClient } from '../floor/floor-client.ts';
import { type Contestant, READY_DEADLINE_MS, READY_POLL_MS } from './contestant.ts';
import { NodeProcess } from './node-process.ts';

const PROGRAM = fileURLToPath(new URL('../floor/floor-node.ts', import.meta.url));

/** Three Node processes that only receive, check, forward and sync bytes. They show what is left to gain. */
export const floor: Contestant = {
  name: 'floor, grpc-js',
  system: 'floor',
  validatesBatches: false,
  start: async (directory, signal) => {
    const client = new FloorClient(signal);
    const listener = createServer({ noDelay: true }, (socket) => client.attach(socket));
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    const [leaderPort] = await findFreePorts(1);
    const node = (name: string, ...more: number[]): NodeProcess =>
      new NodeProcess({
        name,
        program: process.execPath,
        argv: [...process.execArgv, PROGRAM, path.join(directory, name), ...[leaderPort, ...more].map(String)],
        logFile: path.join(directory, `${name}.log`),
      });
    const nodes = [node('leader', (listener.address() as AddressInfo).port), node('follower-1'), node('follower-2')];
    for (const each of nodes) each.start();
    const pids = (): number[] => nodes.map(({ pid }) => pid);
    return {
      client,
      brokerPids: pids,
      pids,
      untilReady: async () => {
        const deadlineMs = performance.now() + READY_DEADLINE_MS;
        while (!client.isConnected) {
          // Throws if a node has ended.
          pids();
          if (performance.now() > deadlineMs) throw new DevError('the floor was not ready in time');
          await delay(READY_POLL_MS, undefined, { signal });
        }
      },
      restartBroker: () => Promise.reject(new NoSuchLoadError()),
      close: async () => {
        await Promise.all(nodes.map((each) => each.kill()));
        listener.close();
      },
    };
  },
};
