import { connect } from 'node:net';
import { dialAddress, type ProbeResult, parseAddress } from '@moldau/base';
import { lookup } from '../name-lookup.ts';

/** Opens a TCP connection and closes it at once. */
export function probeAddress(address: string, timeoutMs: number): Promise<ProbeResult> {
  return new Promise((resolve) => {
    const socket = connect({ ...parseAddress(dialAddress(address)), lookup });
    const settle = (result: ProbeResult): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(result);
    };
    const timer = setTimeout(() => settle('silent'), timeoutMs);
    socket.once('connect', () => settle('accepted'));
    socket.once('error', (error: NodeJS.ErrnoException) =>
      settle(error.code === 'ECONNREFUSED' ? 'refused' : 'silent'),
    );
  });
}
