/** The lists that the site generates from the code. Each is appended to a written page, and none is committed. */
import { commandList } from './commands.ts';
import { connectorList } from './connectors.ts';
import { gatewayRouteList } from './gateway-routes.ts';
import { invariantList } from './invariants.ts';

/** Markdown, by the path in the checkout of the page that it continues. */
export type Lists = ReadonlyMap<string, string>;

/** Returns the lists that need no running node, which are all but that of the metrics. */
export async function declaredLists(): Promise<Lists> {
  return new Map([
    ['docs/design/simulation.md', invariantList()],
    ['docs/reference/commands.md', commandList()],
    ['docs/reference/connectors.md', connectorList()],
    ['docs/reference/routes.md', await gatewayRouteList()],
  ]);
}
