import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** An OAuth server on loopback. The id of a client is its user. */
export interface IdentityProvider {
  /** Settings of a broker that accepts its tokens. */
  readonly settings: readonly (readonly [string, string])[];
  readonly clientSecret: string;
  /** A wrong token is signed with a key that the server does not publish. */
  token(user: string, isRight?: boolean): string;
  /** Returns the address that hands out such tokens. */
  endpoint(isRight?: boolean): string;
  close(): void;
}

const LIFETIME_SECONDS = 600;

export async function startIdentityProvider(): Promise<IdentityProvider> {
  const keyPair = (): { publicKey: KeyObject; privateKey: KeyObject } =>
    generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const [own, other] = [keyPair(), keyPair()];
  const clientSecret = 'client-secret';
  const server = createServer((request, response) => {
    const respond = (status: number, body: object): void =>
      void response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    if (request.url === '/keys')
      return respond(200, { keys: [{ ...own.publicKey.export({ format: 'jwk' }), kid: '1' }] });
    const [user = '', secret] = atob(request.headers.authorization?.slice('Basic '.length) ?? '').split(':');
    text(request).then(
      (form) => {
        if (secret !== clientSecret || !form.includes('grant_type=client_credentials'))
          respond(401, { error: 'invalid_client' });
        else respond(200, { access_token: token(user, request.url === '/token'), expires_in: LIFETIME_SECONDS });
      },
      () => response.destroy(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const token = (user: string, isRight = true): string => {
    const iat = Math.floor(Date.now() / 1000);
    const parts = [
      { alg: 'ES256', kid: '1' },
      { sub: user, iss: issuer, aud: 'moldau', iat, exp: iat + LIFETIME_SECONDS },
    ];
    const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
    const key = (isRight ? own : other).privateKey;
    return `${signed}.${sign('sha256', Buffer.from(signed), { key, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
  };
  return {
    settings: [
      ['sasl.oauthbearer.jwks.endpoint.url', `${issuer}/keys`],
      ['sasl.oauthbearer.expected.issuer', issuer],
      ['sasl.oauthbearer.expected.audience', 'moldau'],
    ],
    clientSecret,
    token,
    endpoint: (isRight = true) => `${issuer}/${isRight ? 'token' : 'wrong-token'}`,
    close: () => server.close().closeAllConnections(),
  };
}
