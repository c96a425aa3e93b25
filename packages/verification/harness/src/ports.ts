/**
 * Ports for processes that tests start. A port is unused while its process starts or is down, and a test file that runs
 * at the same time could then choose it too. So each port has a second one as its lock, on which the worker that chose it
 * listens until it ends. Both ranges lie below the one that `findFreePorts` of the product searches.
 */
import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';
import { HOST } from '@moldau/local-cluster';

const PORT_FIRST = 12_500;
const PORT_END = 15_000;
/** Distance from a port down to its lock. */
const LOCK_DISTANCE = PORT_END - PORT_FIRST;
/** Ranges of ports to try before the search fails. */
const ATTEMPTS_MAX = 1000;

/** Returns the first of `count` consecutive free ports, which no other test gets until this worker has ended. */
export async function freePort(count = 1): Promise<number> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const first = randomInt(PORT_FIRST, PORT_END - count);
    const ports = Array.from({ length: count }, (_, index) => first + index);
    const locks = await listenOnAll(ports.map((port) => port - LOCK_DISTANCE));
    if (locks === undefined) continue;
    const probes = await listenOnAll(ports);
    await closeAll(probes ?? locks);
    if (probes !== undefined) return first;
  }
  throw new Error(`there are no ${count} consecutive free ports from ${PORT_FIRST} to ${PORT_END}`);
}

/** Returns undefined, and listens on none, if one of the ports is in use. */
async function listenOnAll(ports: readonly number[]): Promise<Server[] | undefined> {
  const servers = (await Promise.all(ports.map(listen))).filter((server) => server !== undefined);
  if (servers.length === ports.length) return servers;
  await closeAll(servers);
  return undefined;
}

function listen(port: number): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer().unref();
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(undefined) : reject(error),
    );
    server.listen({ host: HOST, port }, () => resolve(server));
  });
}

async function closeAll(servers: readonly Server[]): Promise<void> {
  await Promise.all(servers.map((server) => server[Symbol.asyncDispose]()));
}
