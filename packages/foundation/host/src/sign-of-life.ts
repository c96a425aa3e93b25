import type { Socket } from 'node:net';

/** Too short to mean anything in HTTP/2 or TLS, and the first byte of the opening that a lean client expects. */
const SIGN = Uint8Array.of(0);

/** A gRPC listener calls this before it closes a new connection. Otherwise a probe would take the process for dead. */
export function sendSignOfLife(socket: Socket): void {
  socket.on('error', () => socket.destroy()).write(SIGN);
}
