import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http, { type IncomingMessage, type ServerResponse } from 'node:http';
import https from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import path from 'node:path';
import { initAuthority } from '@moldau/cli/authority';
import Provider from 'oidc-provider';

export const CLIENT = { clientId: 'console', clientSecret: 'planted secret+/%' };
export const RESOURCE = 'urn:moldau';
export const BRIEF_SECONDS = 3;
const FORM = '<link rel="icon" href="data:,"><form><label>Name<input name="user"></label><button>Go</button></form>';

/**
 * Runs `oidc-provider` with a private authority at `localhost`, which for a browser is another site than 127.0.0.1. It
 * rotates refresh tokens, and revokes the grant at a second use. The name of a user decides the rest: `brief` gets tokens of
 * three seconds, `once` no refresh token, and `large9` a claim of 9,000 bytes.
 */
export async function startOpenIdProvider(directory: string) {
  await initAuthority({ directory });
  const store = readFileSync(path.join(directory, 'nodes/localhost/keystore.pem'));
  const [server, forBrokers] = [https.createServer({ cert: store, key: store }), http.createServer()];
  const issuer = `https://localhost:${await portOf(server)}`;
  const state = {
    isDown: false,
    disabled: new Set<string>(),
    grants: [] as { user: string; used: unknown; body: Record<string, string> }[],
    revoked: [] as unknown[],
  };
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: CLIENT.clientId,
        client_secret: CLIENT.clientSecret,
        grant_types: ['authorization_code', 'refresh_token'],
        // A native client may use any port of loopback.
        application_type: 'native',
        redirect_uris: ['http://127.0.0.1/api/sso-callback', 'https://console.example/below/api/sso-callback'],
      },
    ],
    jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
    pkce: { required: () => true },
    features: {
      devInteractions: { enabled: false },
      revocation: { enabled: true, allowedPolicy: () => true },
      resourceIndicators: {
        getResourceServerInfo: (_, audience) => ({ scope: '', audience, accessTokenFormat: 'jwt' }),
      },
    },
    ttl: {
      ...Object.fromEntries(['IdToken', 'RefreshToken', 'Grant', 'Session', 'Interaction'].map((kind) => [kind, 600])),
      AccessToken: (_, { accountId }) => (accountId.includes('brief') ? BRIEF_SECONDS : 600),
    },
    findAccount: (_, sub) => (state.disabled.has(sub) ? undefined : { accountId: sub, claims: () => ({ sub }) }),
    extraTokenClaims: (_, token) => ({
      groups: 'g'.repeat(1000 * Number(/large(\d+)/.exec(Object(token).accountId)?.[1] ?? 0)),
    }),
    issueRefreshToken: (_, _client, { accountId }) => !accountId?.includes('once'),
    rotateRefreshToken: true,
    // The default page loads fonts from the internet.
    renderError: (context, out) => {
      context.body = out;
    },
  });
  provider.on('grant.success', ({ oidc, body }) =>
    state.grants.push({
      user: oidc.account?.accountId ?? '',
      used: oidc.params?.['refresh_token'],
      body: Object(body),
    }),
  );
  provider.on('refresh_token.destroyed', ({ accountId }) => state.revoked.push(accountId));
  const serve = provider.callback();
  forBrokers.on('request', (request, response) => {
    serve(request, response).catch((error: unknown) => response.writeHead(500).end(String(error)));
  });
  server.on('request', (request, response) => {
    const fail = (error: unknown): unknown => response.writeHead(500).end(String(error));
    if (state.isDown) response.destroy();
    else if (request.url?.startsWith('/interaction/')) interact(provider, request, response).catch(fail);
    else serve(request, response).catch(fail);
  });
  return Object.assign(state, {
    issuer,
    ca: readFileSync(path.join(directory, 'ca.pem')),
    jwksUrl: `http://127.0.0.1:${await portOf(forBrokers)}/jwks`,
    [Symbol.dispose]() {
      for (const each of [server, forBrokers]) each.close().closeAllConnections();
    },
  });
}

async function interact(provider: Provider, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const accountId = new URL(request.url ?? '', provider.issuer).searchParams.get('user');
  if (accountId === null) return void response.setHeader('content-type', 'text/html').end(FORM);
  const grant = new provider.Grant({ accountId, clientId: CLIENT.clientId });
  grant.addOIDCScope('openid');
  const result =
    accountId === 'stranger'
      ? { error: 'access_denied', error_description: 'not in the team' }
      : { login: { accountId }, consent: { grantId: await grant.save() } };
  await provider.interactionFinished(request, response, result);
}

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}
