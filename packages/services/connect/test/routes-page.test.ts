import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connectorRoutes } from '../src/rest/connector-routes.ts';
import { offsetRoutes } from '../src/rest/offset-routes.ts';
import { pluginRoutes } from '../src/rest/plugin-routes.ts';
import { workerRoutes } from '../src/rest/worker-routes.ts';

test('routes page: it lists every route of a worker', () => {
  // No request is served, so no route needs its parts.
  const parts = {} as never;
  const routes = [workerRoutes(parts, parts), connectorRoutes(parts), offsetRoutes(parts), pluginRoutes(parts)].flat();
  const served = routes.map(([method, path]) => `${method} ${path}`);
  const page = readFileSync(new URL('../../../../docs/reference/routes.md', import.meta.url), 'utf8');
  const section = page.split('\n## ').find((each) => each.startsWith('Connect\n')) ?? '';
  const listed = [...section.matchAll(/(?<=^\|[^|\n]*)`([A-Z]+ \S+)`/gm)].map(([, route = '']) =>
    route.replaceAll(/{(\w+)}/g, ':$1'),
  );
  expect(listed.toSorted()).toEqual(served.toSorted());
});
