import { readSettings } from '@moldau/settings';
import { expect, test } from 'vitest';
import { verifierOptions } from '../../../../packages/cluster/server/src/oauth-settings.ts';
import { oauthWarnings } from '../../../../packages/cluster/server/src/oauth-warnings.ts';
import { Recipe } from './recipe.ts';

test.each(['Keycloak', 'Microsoft Entra ID', 'Google'])('recipe: the settings of %s cause no warning', (provider) => {
  const sets = [...new Recipe(`sso-providers#${provider}`).settings, 'authorizer.class.name=StandardAuthorizer'];
  expect(oauthWarnings(verifierOptions(readSettings({ env: {}, sets }).settings, 'GRPC'))).toEqual([]);
});
