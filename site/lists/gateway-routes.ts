import { HEALTH, METRICS } from '../../packages/services/gateway/src/app/service-definitions.ts';
import { gatewayApp } from '../../packages/services/gateway/src/gateway-app.ts';
import { quoted, table } from './table.ts';

const CLUSTER = '/v3/clusters/{cluster_id}';

interface Operation {
  readonly tags: readonly [string];
  readonly summary: string;
  readonly parameters?: readonly { readonly name: string; readonly in: string }[];
}

interface Route {
  /** The method and the path. */
  readonly name: string;
  readonly tag: string;
  readonly summary: string;
  /** The names of the query parameters. */
  readonly query: readonly string[];
}

/** Returns a section with a table for each tag of the gateway's routes. */
export async function gatewayRouteList(): Promise<string> {
  const sections = [...Map.groupBy(await gatewayRoutes(), ({ tag }) => tag)].flatMap(([tag, routes]) => [
    `### ${tag}`,
    table(
      ['route', 'what it does', 'query parameters'],
      routes.map(({ name, summary, query }) => [quoted([name.replace(CLUSTER, 'CLUSTER')]), summary, quoted(query)]),
    ),
  ]);
  return [`\`CLUSTER\` stands for \`${CLUSTER}\`.`, ...sections].join('\n\n');
}

/** Returns the routes in the gateway's OpenAPI document. */
export async function gatewayRoutes(): Promise<Route[]> {
  const callerOf = () => Promise.reject(new Error('the document needs no login'));
  const gateway = gatewayApp({ callerOf, alsoServed: [HEALTH, METRICS] });
  const response = await gateway.app.request('/openapi.json');
  const { paths } = (await response.json()) as { paths: Record<string, Record<string, Operation>> };
  await gateway.close();
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { tags, summary, parameters = [] }]) => ({
      name: `${method.toUpperCase()} ${path}`,
      tag: tags[0],
      summary,
      query: parameters.filter((each) => each.in === 'query').map(({ name }) => name),
    })),
  );
}
