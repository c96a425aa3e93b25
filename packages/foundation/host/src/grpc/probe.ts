import { connect } from 'node:net';
import { dialAddress, type ProbeResult, parseAddress } from '@moldau/base';
import { lookup } from '../name-lookup.ts';

/** Time in which a proxy finds that nothing listens behind it. It must stay below the time that a listener gives a client. */
const HOLD_MS = 200;

/**
 * Opens a TCP connection, and sends nothing. A sidecar accepts it also for a process that has ended, and then closes it
 * without a byte, so that counts as a refusal. A listener keeps the connection open, or sends a sign of life.
 */
export function probeAddress(address: string, timeoutMs: number): Promise<ProbeResult> {
  return new Promise((resolve) => {
    const socket = connect({ ...parseAddress(dialAddress(address)), lookup });
    const settle = (result: ProbeResult): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(result);
    };
    let timer = setTimeout(() => settle('silent'), timeoutMs);
    socket.once('connect', () => {
      clearTimeout(timer);
      timer = setTimeout(() => settle('accepted'), Math.min(HOLD_MS, timeoutMs));
    });
    socket.once('data', () => settle('accepted'));
    socket.once('end', () => settle('refused'));
    socket.once('error', ({ code }: NodeJS.ErrnoException) =>
      settle(code === 'ECONNREFUSED' || code === 'ECONNRESET' ? 'refused' : 'silent'),
    );
  });
}
