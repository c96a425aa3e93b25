import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { registryApp } from '../src/rest/registry-app.ts';

test('routes page: it lists every route of the registry', () => {
  // No request is served, so no route needs its parts.
  const { routes } = registryApp({} as Parameters<typeof registryApp>[0]);
  const served = routes
    .filter(({ path }) => !path.startsWith('/contexts/:context/'))
    .map(({ method, path }) => `${method} ${path}`);
  const page = readFileSync(new URL('../../../../docs/reference/routes.md', import.meta.url), 'utf8');
  const section = page.split('\n## ').find((each) => each.startsWith('Schema registry\n')) ?? '';
  const listed = [...section.matchAll(/(?<=^\|[^|\n]*)`([A-Z]+ \S+)`/gm)].map(([, route = '']) =>
    route.replaceAll(/{(\w+)}/g, ':$1'),
  );
  expect(listed.toSorted()).toEqual(served.toSorted());
});
