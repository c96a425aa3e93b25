/** Decides who makes a call, and whether it is served. The production and the simulated Rpc both use it. */
import { ANONYMOUS_PRINCIPAL } from '../principal.ts';
import { type Login, type NodeIdentity, type RpcCloseReason, RpcError, type RpcListenOptions } from './rpc.ts';

/** Services for clients. Any other service, also a new one, is only for nodes. */
const CLIENT_SERVICES = '/moldau.api.';

/** The facts that are known of a call before its first message. */
export interface ArrivingCall {
  readonly path: string;
  readonly peer: string;
  readonly authorization: string | undefined;
  /** Undefined on a connection without TLS. */
  readonly tls: { readonly principal: string | undefined; readonly isNode: boolean } | undefined;
}

export interface Caller extends Login {
  readonly isNode: boolean;
}

/** Ends a stream whose login has expired or was revoked. Its code is not `unauthenticated`, which is final: the caller opens the stream again, with its current credentials. */
export const LOGIN_EXPIRED: RpcCloseReason = { code: 'broken', message: 'the login has expired' };

/** Returns the reason to reject a call that is meant for another node. It tells nothing that needs a login. */
export function misdirection({
  expected = {},
  actual = {},
}: {
  readonly expected: NodeIdentity | undefined;
  readonly actual: NodeIdentity | undefined;
}): RpcCloseReason | undefined {
  const differs = (part: keyof NodeIdentity): boolean =>
    expected[part] !== undefined && actual[part] !== undefined && expected[part] !== actual[part];
  if (differs('clusterId')) return misdirected({ clusterId: expected.clusterId });
  return differs('nodeId') ? misdirected(expected) : undefined;
}

export function misdirected({ clusterId, nodeId }: NodeIdentity): RpcCloseReason {
  const other = nodeId === undefined ? 'cluster than' : `node than broker ${nodeId} of cluster`;
  return { code: 'misdirected', message: `it leads to another ${other} ${clusterId}` };
}

/** Returns the caller on a listener without TLS and logins. */
export function anonymousCaller(path: string): Caller {
  // Without TLS a node cannot prove what it is. The server allows that only on loopback, or with insecure.listeners.
  return { principal: ANONYMOUS_PRINCIPAL, isNode: !path.startsWith(CLIENT_SERVICES) };
}

/** Returns the caller, at once unless a login must be checked. A rejection is a promise that rejects with RpcError. */
export function admitCall(
  { path, peer, authorization, tls }: ArrivingCall,
  { authenticate, onDenied }: Pick<RpcListenOptions, 'authenticate' | 'onDenied'>,
): Caller | Promise<Caller> {
  const principal = tls?.principal ?? ANONYMOUS_PRINCIPAL;
  if (tls?.isNode) return { principal, isNode: true };
  if (path.startsWith(CLIENT_SERVICES)) {
    if (authenticate === undefined) return { principal, isNode: false };
    const login = authenticate({ authorization, certificatePrincipal: tls?.principal, peer });
    return login.then((accepted) => ({ ...accepted, isNode: false }));
  }
  if (tls === undefined) return anonymousCaller(path);
  onDenied?.({ path, peer, principal });
  const message = `${path} is only for nodes, and the caller has no certificate that node.principals names`;
  return Promise.reject(new RpcError({ code: 'unauthenticated', message }));
}
