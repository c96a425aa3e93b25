import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { freePort } from '@moldau/harness';

/** Stands between a client and its server. While it is cut, the server is lost. */
export interface Relay extends AsyncDisposable {
  readonly address: string;
  cut(): Promise<void>;
  mend(): Promise<void>;
  /** Ends all connections, and leads new ones to this port. */
  switchTo(target: number): void;
}

export async function startRelay(firstTarget: number): Promise<Relay> {
  let target = firstTarget;
  const port = await freePort();
  const sockets = new Set<Socket>();
  const server = createServer((near) => {
    const far = connect(target, '127.0.0.1');
    sockets.add(near);
    near.pipe(far).pipe(near);
    near.on('error', () => far.destroy()).on('close', () => far.destroy());
    far.on('error', () => near.destroy());
  });
  const mend = async (): Promise<void> => void (await once(server.listen(port, '127.0.0.1'), 'listening'));
  const cut = async (): Promise<void> => {
    for (const socket of sockets) socket.destroy();
    await new Promise((resolve) => server.close(resolve));
  };
  const switchTo = (next: number): void => {
    target = next;
    for (const socket of sockets) socket.destroy();
  };
  await mend();
  return { address: `127.0.0.1:${port}`, cut, mend, switchTo, [Symbol.asyncDispose]: cut };
}
