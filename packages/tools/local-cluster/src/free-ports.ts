import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';
import { HOST, type NodePlan } from './cluster-plan.ts';
import { DevError } from './dev-error.ts';

/**
 * Range to search. It lies below the ports that systems use for outgoing connections (Linux: 32768 and up). Such a port
 * could be taken while its node is down, even by a client that tries to reach that node and connects to itself.
 */
const PORT_FIRST = 15_000;
const PORT_END = 32_000;
/** Ranges of ports to try before the search fails. */
const ATTEMPTS_MAX = 1000;

/** Returns consecutive ports without a listener. Another process may still take one before it is used. */
export async function findFreePorts(count: number): Promise<number[]> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const first = randomInt(PORT_FIRST, PORT_END - count);
    const ports = Array.from({ length: count }, (_, index) => first + index);
    const servers = await Promise.all(ports.map(listen));
    const open = servers.filter((server) => server !== undefined);
    await Promise.all(open.map(close));
    if (open.length === count) return ports;
  }
  throw new DevError('this machine has no free ports left');
}

/** Returns the ports of the plan that have a listener, and what they are for. */
export async function takenPorts(plan: readonly NodePlan[]): Promise<{ port: number; use: string }[]> {
  const wanted = plan.flatMap(({ name, grpcPort, adminPort, kafkaPort }) => [
    { port: grpcPort, use: `gRPC of ${name}` },
    { port: adminPort, use: `admin of ${name}` },
    ...(kafkaPort === undefined ? [] : [{ port: kafkaPort, use: `Kafka of ${name}` }]),
  ]);
  const taken = await Promise.all(
    wanted.map(async (one) => {
      const server = await listen(one.port);
      if (server) await close(server);
      return server ? [] : [one];
    }),
  );
  return taken.flat();
}

function listen(port: number): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error) => {
      if ('code' in error && error.code === 'EADDRINUSE') resolve(undefined);
      else reject(new DevError(`cannot listen on port ${port}: ${error.message}`, { cause: error }));
    });
    // Without "exclusive", a port in TIME_WAIT counts as free, as it does for the nodes.
    server.listen({ host: HOST, port }, () => resolve(server));
  });
}

function close(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
  });
}
