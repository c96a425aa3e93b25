import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { auditRoutes } from '../src/access/audit-routes.ts';
import { sessionListRoutes } from '../src/access/session-list-routes.ts';
import { sessionRoutes } from '../src/access/session-routes.ts';
import { flowRoutes } from '../src/flow/flow-routes.ts';
import { mirrorRoutes } from '../src/services/mirror-routes.ts';
import { streamsRoutes } from '../src/services/streams-routes.ts';

test('routes page: it lists every route of the console itself', () => {
  // No request is served, so no route needs its parts.
  const parts = { sso: { options: { sessionKey: 'key' } } } as never;
  const apps = {
    '/api': sessionRoutes(parts),
    '/api/sessions': sessionListRoutes(parts),
    '/api/audit': auditRoutes(parts, parts),
    '/api/streams': streamsRoutes(parts),
    '/api/flow': flowRoutes(parts),
    '/api/mirrors': mirrorRoutes(parts),
  };
  const served = Object.entries(apps).flatMap(([prefix, { routes }]) =>
    routes.map(({ method, path }) => `${method} ${prefix}${path === '/' ? '' : path}`),
  );
  const page = readFileSync(new URL('../../../../docs/reference/routes.md', import.meta.url), 'utf8');
  const section = page.split('\n## ').find((each) => each.startsWith('Console\n')) ?? '';
  const listed = [...section.matchAll(/(?<=^\|[^|\n]*)`([A-Z]+ \S+)`/gm)].map(([, route = '']) =>
    route.replaceAll(/{(\w+)}/g, ':$1'),
  );
  expect(listed.toSorted()).toEqual(served.toSorted());
});
