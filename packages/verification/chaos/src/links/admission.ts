import type { Socket } from 'node:net';
import type { Link } from './link.ts';

/** More than a client sends before it needs a response. Above it, the sender waits. */
const EARLY_BYTES_MAX = 256 * 1024;

/**
 * Holds a new connection until its link is known and not cut. If the client gives up before that, closes it and resolves
 * with undefined. On a real network the node would never see such a connection. Here their handshakes would delay
 * those of the clients that still wait, until these give up too.
 */
export async function admit(socket: Socket, lookup: Promise<Link>): Promise<Link | undefined> {
  // The end of a stream shows only after its data has been read.
  const early: Buffer[] = [];
  const keep = (chunk: Buffer): void => {
    early.push(chunk);
    if (socket.bytesRead >= EARLY_BYTES_MAX) socket.pause();
  };
  const drop = (): void => void socket.destroy();
  socket.on('data', keep).once('end', drop).resume();
  const link = await lookup;
  while (link.state.isCut && !socket.destroyed) await nextChange(link, socket);
  if (socket.destroyed) return undefined;
  socket.pause().off('data', keep).off('end', drop).unshift(Buffer.concat(early));
  return link;
}

function nextChange(link: Link, socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    const changed = (): void => {
      unwatch();
      socket.off('close', changed);
      resolve();
    };
    const unwatch = link.watch(changed);
    socket.once('close', changed);
  });
}
