/**
 * Finds out whether the last hop to an address refuses connections. A sidecar accepts them also for a process that has
 * ended, and then passes the refusal on: a proxy of TCP closes without a byte, and one of HTTP/2 fails a call with it.
 *
 * The status of that call proves nothing. A proxy gives the same one when it is overloaded, or when the node is full or
 * fails its health checks. So only the reason counts.
 */
import { connect } from 'node:net';
import { dialAddress, type ProbeResult, parseAddress, RpcError, type UnaryMethod } from '@moldau/base';
import { lookup } from '../name-lookup.ts';
import { stopForBug } from '../stop-for-bug.ts';
import { GrpcChannel } from './grpc-channel.ts';

/** Time in which a proxy finds that nothing listens behind it. It must stay below the time that a listener gives a client. */
const HOLD_MS = 200;
/** The words of the system, and those of Envoy, which hides them. */
const REFUSAL = /connection refused|remote connection failure/i;
const NOTHING = { encode: () => new Uint8Array(), decode: () => undefined };
/** No node serves it, so all versions answer alike. It is not a call of clients, so it gets a place of the reserve. */
const REACH: UnaryMethod<undefined, undefined> = {
  kind: 'unary',
  path: '/moldau.Probe/Reach',
  request: NOTHING,
  response: NOTHING,
};

interface ProbeOptions {
  readonly timeoutMs: number;
  /** A sidecar cannot read calls with TLS, and passes them as TCP. So none is made. */
  readonly hasTls: boolean;
}

/** The first connection sends nothing, because a close with unread bytes is a reset, which may lose the sign of life. */
export function probeAddress(address: string, { timeoutMs, hasTls }: ProbeOptions): Promise<ProbeResult> {
  return new Promise((resolve) => {
    const socket = connect({ ...parseAddress(dialAddress(address)), lookup }).resume();
    const settled = new AbortController();
    const settle = (result: ProbeResult): void => {
      clearTimeout(timer);
      socket.destroy();
      settled.abort();
      resolve(result);
    };
    let timer = setTimeout(() => settle('silent'), timeoutMs);
    socket.once('connect', () => {
      clearTimeout(timer);
      timer = setTimeout(() => settle('accepted'), Math.min(HOLD_MS, timeoutMs));
      if (hasTls) return;
      isCallRefused(address, { timeoutMs, signal: settled.signal }).then(
        (isRefused) => isRefused && settle('refused'),
        stopForBug,
      );
    });
    const ended = (result: ProbeResult): void => settle(socket.bytesRead > 0 ? 'accepted' : result);
    socket.once('end', () => ended('refused'));
    socket.once('error', ({ code }: NodeJS.ErrnoException) =>
      ended(code === 'ECONNREFUSED' || code === 'ECONNRESET' ? 'refused' : 'silent'),
    );
  });
}

async function isCallRefused(address: string, options: Parameters<GrpcChannel['call']>[2]): Promise<boolean> {
  const channel = new GrpcChannel(address, { clientId: 'probe' });
  try {
    await channel.call(REACH, undefined, options);
    return false;
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    return REFUSAL.test(error.message);
  } finally {
    channel.close();
  }
}
