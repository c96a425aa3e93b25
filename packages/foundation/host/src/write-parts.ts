import type { Socket } from 'node:net';

/** Writes the parts in one system call. `sent` is called when the socket has sent the last one, and not after an error. */
export function writeParts(socket: Socket, parts: readonly Uint8Array[], sent?: () => void): void {
  const last = parts.length - 1;
  const ended = (error?: Error | null): void => {
    if (!error) sent?.();
  };
  if (last > 0) socket.cork();
  for (const [index, part] of parts.entries()) socket.write(part, index === last ? ended : undefined);
  if (last > 0) socket.uncork();
}
