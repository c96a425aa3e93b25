import { needsSystem } from '@moldau/sim-host/test-platform';
import { expect, test } from 'vitest';
import { PASSWORD, PUBLIC } from '../visitor.ts';
import { startKeycloak } from './keycloak.ts';
import { Recipe } from './recipe.ts';
import { followRecipe } from './recipe-cluster.ts';

/** Includes the download and the first start of Keycloak. */
const TIMEOUT_MS = 900_000;
const secret = 'client-secret';

const person = (username: string, group: string) => ({
  id: `id-of-${username}`,
  username,
  firstName: username,
  lastName: 'Tester',
  email: `${username}@example.com`,
  enabled: true,
  credentials: [{ type: 'password', value: PASSWORD }],
  realmRoles: ['default-roles-main'],
  groups: [group],
});

const REALM = {
  realm: 'main',
  enabled: true,
  accessTokenLifespan: 10,
  groups: ['teams', 'guests'].map((name) => ({
    name,
    subGroups: ['billing', 'platform'].map((child) => ({ id: `${name}-${child}`, name: child })),
  })),
  users: [person('ann', '/teams/billing'), person('eve', '/guests/billing')],
};

test('recipe: the groups of a real Keycloak decide who enters and what they see', {
  timeout: TIMEOUT_MS,
}, async (context) => {
  needsSystem(context, 'POSIX', 'a shell script starts Keycloak');
  const { origin, admin, token } = await startKeycloak(context.signal);
  const recipe = new Recipe('sso-providers#Keycloak', {
    'https://login.example.com': origin,
    'https://console.example.com/': PUBLIC.href,
  });
  const client = { ...JSON.parse(recipe.block('json')), secret };
  await admin('POST', '', REALM);
  await admin('POST', '/main/clients', client);
  await admin('POST', '/main/clients', {
    ...client,
    clientId: 'other',
    protocolMappers: [],
    serviceAccountsEnabled: true,
  });
  await admin('POST', '/main/clients', { ...client, id: 'program', clientId: 'program', serviceAccountsEnabled: true });
  const site = await followRecipe(recipe, secret);

  const ann = await site.signIn('ann');
  await ann.untilSees(['invoices']);
  expect(ann.user).toBe('id-of-ann');
  await admin('PUT', '/main/users/id-of-ann/groups/teams-platform');
  await admin('DELETE', '/main/users/id-of-ann/groups/teams-billing');
  await ann.untilSees([]);
  await admin('DELETE', '/main/users/id-of-ann/groups/teams-platform');
  await ann.untilTold('its claim "groups" is missing');

  expect(await (await site.signIn('eve')).reason()).toContain(recipe.block('text'));
  expect(await site.reasonWith({ clientId: 'other' }, 'ann')).toMatch(/default audience of Keycloak.*Audience mapper/);

  const tokenOf = (client_id: string) =>
    token('main', { grant_type: 'client_credentials', client_id, client_secret: secret });
  const { id } = await admin('GET', '/main/clients/program/service-account-user');
  await admin('PUT', `/main/users/${id}/groups/teams-billing`);
  await site.expectAccepted(await tokenOf('program'), id);
  await site.expectRejected(await tokenOf('other'), 'its claim "aud"');
});
