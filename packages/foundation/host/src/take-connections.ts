import type { Server, Socket } from 'node:net';

/**
 * Makes `accept` receive the new connections of a listening server. Returns the function that passes a socket on to the
 * server's earlier handling of connections.
 */
export function takeConnections(server: Server, accept: (socket: Socket) => void): (socket: Socket) => void {
  const handlers = server.listeners('connection');
  server.removeAllListeners('connection');
  server.on('connection', accept);
  return (socket) => {
    const hasBytesPutBack = socket.isPaused();
    for (const handler of handlers) handler.call(server, socket);
    // HTTP/2 takes the bytes that were put back in the next tick. A flowing socket would have dropped them.
    if (hasBytesPutBack) process.nextTick(() => socket.resume());
  };
}
