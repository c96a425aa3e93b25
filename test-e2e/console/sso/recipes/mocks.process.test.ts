/** Runs the recipes for Entra ID and Google against mocks, whose tokens have the claims that these providers document. */
import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { NIGHTLY } from '../../../support/tier.ts';
import { type MockProvider, startMockProvider } from './mock-provider.ts';
import { Recipe } from './recipe.ts';
import { followRecipe } from './recipe-cluster.ts';

const GRAPH = '00000003-0000-0000-c000-000000000000';
/** The expiry of a token that the console must refresh within the test. */
const soon = (): number => Math.floor(Date.now() / 1000) + 6;

test('recipe: Entra ID names users by oid, makes teams of app roles, and its mistakes are explained', async () => {
  const oid = randomUUID();
  const v1 = { ver: '1.0', iss: 'https://sts.windows.net/TENANT_ID/' };
  const base = {
    ver: '2.0',
    aud: 'API_ID',
    azp: 'CLIENT_ID',
    tid: 'TENANT_ID',
    sub: 'Xk3-pairwise',
    oid,
    scp: 'access',
  };
  const people = new Map<string, object>([
    ['ann', { roles: ['billing'], groups: Array.from({ length: 200 }, () => randomUUID()) }],
    ['old', { roles: ['billing'], ...v1, aud: 'api://API_ID' }],
  ]);
  const provider: MockProvider = await startMockProvider({
    issuerPath: '/TENANT_ID/v2.0',
    keysPath: '/TENANT_ID/discovery/v2.0/keys',
    scopes: ['openid', 'profile', 'email', 'offline_access'],
    grant: ({ user, query, refresh }) => {
      const scopes = (refresh ?? query).get('scope')?.split(' ') ?? [];
      const claims = { ...base, ...people.get(user), exp: soon(), oid: scopes.includes('profile') ? oid : undefined };
      // For everybody but Graph, the signature of its tokens is wrong.
      const forGraph = provider.token({ ...claims, ...v1, aud: GRAPH }).replace(/\.[\w-]{8}([\w-]+)$/, '.AAAAAAAA$1');
      const access = scopes.includes('api://API_ID/access') ? provider.token(claims) : forGraph;
      return { access, idClaims: { sub: 'Qp7-pairwise' }, hasRefresh: scopes.includes('offline_access') };
    },
  });
  const recipe = new Recipe('sso-providers#Microsoft Entra ID', {
    'https://login.microsoftonline.com': provider.origin,
  });
  const site = await followRecipe(recipe, 'secret');

  const ann = await site.signIn('ann');
  await ann.untilSees(['invoices']);
  expect(ann.user).toBe(oid);
  await site.expectAccepted(provider.token({ ...base, ...people.get('ann') }), oid);
  people.set('ann', { roles: ['platform'] });
  await ann.untilSees([]);
  people.delete('ann');
  await ann.untilTold(recipe.block('text'));

  await site.expectRejected(provider.token({ ...base, _claim_names: { groups: 'src1' } }), 'overage');
  expect(await (await site.signIn('guest')).reason()).toContain(recipe.block('text'));
  expect(await (await site.signIn('old')).reason()).toContain('requestedAccessTokenVersion');
  expect(await site.reasonWith({}, 'ann')).toMatch(/signature.*Microsoft Graph.*audience of its own/);
});

test('recipe: Google admits only verified accounts of the domain, also after a refresh', NIGHTLY, async () => {
  const base = { aud: 'CLIENT_ID.apps.googleusercontent.com', sub: '107691503500061507151' };
  const address = { email: 'ann@example.com', email_verified: true };
  const domains = new Map([['ann', 'example.com']]);
  let refreshes = 0;
  const provider = await startMockProvider({
    issuerPath: '',
    keysPath: '/oauth2/v3/certs',
    scopes: ['openid', 'email', 'profile'],
    grant: ({ user, query, refresh }) => {
      expect(query.get('scope')).toBe('openid profile email');
      // Google sends a refresh token only once, so the second refresh needs the same one.
      if (refresh && ++refreshes === 2) domains.delete(user);
      const hasRefresh = !refresh && query.get('access_type') === 'offline' && query.get('prompt') === 'consent';
      return {
        access: 'ya29.opaque',
        idClaims: { ...base, ...address, hd: domains.get(user), exp: soon() },
        hasRefresh,
      };
    },
  });
  const { origin } = provider;
  const recipe = new Recipe('sso-providers#Google', {
    'https://accounts.google.com': origin,
    'https://www.googleapis.com': origin,
  });
  const site = await followRecipe(recipe, 'secret');

  const ann = await site.signIn('ann');
  await ann.untilSees(['invoices']);
  expect(ann.user).toBe(address.email);
  await ann.untilTold(recipe.block('text'));

  const tokenWith = (claims: object) => provider.token({ ...base, ...address, hd: 'example.com', ...claims });
  await site.expectAccepted(tokenWith({ email_verified: 'true' }), address.email);
  await site.expectRejected(tokenWith({ hd: 'example.org' }), 'its claim "hd" has no value');
  await site.expectRejected(tokenWith({ email_verified: false }), 'its claim "email_verified" has no value');
  expect(await (await site.signIn('private')).reason()).toContain(recipe.block('text'));
  expect(await site.reasonWith({}, 'ann')).toMatch(/opaque.*--oidc-token id/);
});
