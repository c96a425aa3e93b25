import type { SourceBatch } from '@moldau/connect';

/** Registers a connection for closing. Returns it. */
export type CloseOnStop = <T extends { close(): void }>(connection: T) => T;

/**
 * Runs the loop of a source, and closes its connections when it ends. A stop closes them at once, which interrupts the
 * query or the wait of the loop. The error that this causes is no failure.
 */
export async function* untilStopped(
  signal: AbortSignal,
  loop: (own: CloseOnStop) => AsyncIterable<SourceBatch>,
): AsyncIterable<SourceBatch> {
  const connections: { close(): void }[] = [];
  const closeAll = (): void => {
    for (const connection of connections.splice(0)) connection.close();
  };
  signal.addEventListener('abort', closeAll);
  try {
    yield* loop((connection) => {
      connections.push(connection);
      signal.throwIfAborted();
      return connection;
    });
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    signal.removeEventListener('abort', closeAll);
    closeAll();
  }
}
