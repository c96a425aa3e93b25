import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { allCommands } from '../../packages/tools/cli/test/all-commands.ts';
import { commandList, commandNames } from '../../site/lists/commands.ts';
import { CONNECTORS, connectorNames, testedFeatures } from '../../site/lists/connectors.ts';
import { gatewayRoutes } from '../../site/lists/gateway-routes.ts';
import { SETTINGS_PAGE, settingsPage } from '../../site/lists/settings.ts';

describe('public names', () => {
  const ADVICE = 'what a release has offered must stay; record additions with: npx vitest run site-lists -u';
  const routeNames = async () => (await gatewayRoutes()).map(({ name, query }) => [name, ...query].join(' ')).sort();

  test.for([
    ['commands', commandNames],
    ['connectors', connectorNames],
    ['gateway-routes', routeNames],
  ] as const)('those of the %s are as recorded', async ([subject, names]) => {
    await expect(`${(await names()).join('\n')}\n`).toMatchFileSnapshot(`public-names/${subject}.txt`, ADVICE);
  });
});

test('settings page: it has every setting as the source defines it', () => {
  expect(readFileSync(SETTINGS_PAGE, 'utf8'), 'write the page again with: npm run gen').toBe(settingsPage());
});

test('list of commands: each command that runs has a heading', () => {
  const lines = commandList().split('\n');
  const missing = allCommands().filter((words) => !lines.some((line) => line.endsWith(`## moldau ${words}`)));
  expect(missing).toEqual([]);
});

test('list of connectors: each connector has tests of the features that apply to all', () => {
  const tested = testedFeatures();
  const features = ['delivers', 'resumes', 'bad config'];
  const wanted = CONNECTORS.flatMap(({ name }) => features.map((feature) => `${name}: ${feature}`));
  expect(wanted.filter((name) => !tested.has(name))).toEqual([]);
});
