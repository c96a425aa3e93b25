import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { groupBy } from '@moldau/base';
import { expect, test } from 'vitest';
import { HEALTH, METRICS } from '../src/app/service-definitions.ts';
import { gatewayApp } from '../src/gateway-app.ts';

const PAGE = fileURLToPath(new URL('../../../../docs/reference/routes.md', import.meta.url));
/** From the first subsection, which is one of the gateway, to the next server. */
const GENERATED = /^### .*?(?=^## )/ms;
const CLUSTER = '/v3/clusters/{cluster_id}';

interface Operation {
  readonly tags: readonly [string];
  readonly summary: string;
  readonly parameters?: readonly { readonly name: string; readonly in: string }[];
}

test('routes page: it has every route of the gateway as OpenAPI describes it', async () => {
  const callerOf = () => Promise.reject(new Error('the document needs no login'));
  const gateway = gatewayApp({ callerOf, alsoServed: [HEALTH, METRICS] });
  const response = await gateway.app.request('/openapi.json');
  const { paths } = (await response.json()) as { paths: Record<string, Record<string, Operation>> };
  await gateway.close();
  const routes = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ method, path, ...operation })),
  );
  const sections = [...groupBy(routes, ({ tags }) => tags[0])].map(([tag, group]) => {
    const rows = group.map(({ method, path, summary, parameters = [] }) => {
      const query = parameters.filter((each) => each.in === 'query').map(({ name }) => `\`${name}\``);
      return `| \`${method.toUpperCase()} ${path.replace(CLUSTER, 'CLUSTER')}\` | ${summary} | ${query.join(', ')} |\n`;
    });
    return `### ${tag}\n\n| route | what it does | query parameters |\n|---|---|---|\n${rows.join('')}\n`;
  });
  const page = readFileSync(PAGE, 'utf8');
  expect(page).toMatch(GENERATED);
  await expect(page.replace(GENERATED, () => sections.join(''))).toMatchFileSnapshot(
    PAGE,
    'the page is out of date; write it again with: npx vitest run gateway/test/routes-page -u',
  );
});
