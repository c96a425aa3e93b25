import { isIP, type Socket } from 'node:net';
import {
  checkServerIdentity,
  connect,
  createSecureContext,
  type PeerCertificate,
  type SecureContext,
  type TLSSocket,
} from 'node:tls';
import type { RpcCloseReason, TlsClientOptions } from '@moldau/base';
import { subjectName } from './subject-name.ts';

export interface DialerOptions extends Pick<TlsClientOptions, 'servername' | 'checkHostName'> {
  /** Called for each connection, so that a node uses its renewed certificate. */
  context(): SecureContext;
  /** Set by nodes, which connect only to other nodes. */
  readonly isNode?: ((subject: string) => boolean) | undefined;
}

/** The remedy for a failure, by the codes of Node and OpenSSL. The first match counts. */
const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/ALTNAME/, 'connect by a name that the certificate has, or issue it for this one'],
  [/SELF_SIGNED|UNABLE_TO_(GET|VERIFY)|SIGNATURE_FAILURE/, "add the server's authority to the trusted certificates"],
  [/EXPIRED|NOT_YET_VALID/, 'renew the certificate, or correct the clock'],
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/, 'the listener does not use TLS'],
  [/PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/, 'the two sides have no version of TLS in common'],
  [/ALERT_(.*CERTIFICATE|UNKNOWN_CA)/, 'the server requires a client certificate of an authority that it trusts'],
  [/ALERT_HANDSHAKE_FAILURE/, 'the server requires a client certificate or other ciphers'],
];

/** The client's side of TLS handshakes. */
export class TlsDialer {
  readonly #options: DialerOptions;

  constructor(options: DialerOptions) {
    this.#options = options;
  }

  /** @throws Error of OpenSSL if a key, a certificate or the passphrase is wrong */
  static of({ ca, cert, key, pfx, passphrase, minVersion, servername, checkHostName }: TlsClientOptions): TlsDialer {
    const context = createSecureContext({
      ca: ca === undefined ? undefined : [ca].flat().map((each) => Buffer.from(each)),
      allowPartialTrustChain: ca !== undefined,
      cert: cert && Buffer.from(cert),
      key: key && Buffer.from(key),
      pfx: pfx && Buffer.from(pfx),
      passphrase,
      minVersion: minVersion ?? 'TLSv1.2',
    });
    return new TlsDialer({ context: () => context, servername, checkHostName });
  }

  /** Starts the handshake. Written bytes are sent only after the server is verified. */
  secure(socket: Socket, host: string, protocols?: string[]): TLSSocket {
    const name = this.#options.servername ?? host;
    return connect({
      socket,
      secureContext: this.#options.context(),
      // Stated, so that NODE_TLS_REJECT_UNAUTHORIZED has no effect.
      rejectUnauthorized: true,
      // RFC 6066 allows no numeric address as a server name.
      ...(isIP(name) === 0 && { servername: name }),
      ALPNProtocols: protocols,
      checkServerIdentity: (_, certificate) => this.#mismatch(name, certificate),
    });
  }

  #mismatch(name: string, certificate: PeerCertificate): Error | undefined {
    const { isNode, checkHostName = true } = this.#options;
    if (isNode !== undefined) {
      const subject = subjectName(certificate) ?? '';
      if (!isNode(subject)) return new Error(`the server is User:${subject}, which node.principals does not name`);
    }
    return checkHostName ? checkServerIdentity(name, certificate) : undefined;
  }
}

/** Returns the reason if the error of a dialled socket is a rejection, which another attempt would only repeat. */
export function tlsRejection(socket: TLSSocket, error: NodeJS.ErrnoException): RpcCloseReason | undefined {
  // A server of TLS 1.3 rejects after the client's handshake, but before it sends any data.
  if (socket.authorized && socket.bytesRead > 0) return undefined;
  const reason = tlsErrorText(error);
  // An error that a write meets has the code EPROTO, and OpenSSL's name only in its text.
  const name = error.code === 'EPROTO' ? reason.toUpperCase().replaceAll(' ', '_') : (error.code ?? '');
  const advice = ADVICE.find(([codes]) => codes.test(name))?.[1];
  if (advice === undefined && !socket.authorizationError) return undefined;
  return { code: 'unauthenticated', message: `the TLS handshake failed (${reason})${advice ? `: ${advice}` : ''}` };
}

/** Returns the reason of an error without OpenSSL's source lines and Node's advice about its own flags. */
export function tlsErrorText({ message }: Error): string {
  return /:error:[\dA-F]+:[^:]*:[^:]*:([^:]+)/.exec(message)?.[1] ?? message.replace(/; if the root CA.*/s, '');
}
