import { Gaps } from '@moldau/gateway';
import { type HttpEnv, jsonResponse } from '@moldau/http';
import { Hono } from 'hono';
import type { Viewers } from '../access/viewers.ts';
import type { Flow } from '../api-types.ts';
import { applicationFacts, clusterFacts } from './flow-facts.ts';
import { clusterGraph, topologyGraph } from './flow-graph.ts';

const CALL_TIMEOUT_MS = 15_000;
/** The most edges in the flow graph of a cluster, which a browser loads every few seconds. */
const FLOW_EDGES_MAX = 20_000;
/** The most edges in a topology, which a browser draws whole. */
const TOPOLOGY_EDGES_MAX = 300;

/** Returns the route of `/api/flow`. */
export function flowRoutes(viewers: Viewers): Hono<HttpEnv> {
  return new Hono<HttpEnv>().get('/', async (c) => {
    const { client } = await viewers.callerOf(c);
    const call = { timeoutMs: CALL_TIMEOUT_MS, signal: c.req.raw.signal };
    const gaps = new Gaps(call);
    const id = c.req.query('application');
    const { nodes, edges } =
      id === undefined
        ? clusterGraph(await clusterFacts(client, await client.admin().listTopics(call), gaps))
        : topologyGraph(id, await applicationFacts(client.admin(), id, gaps));
    const edgesMax = id === undefined ? FLOW_EDGES_MAX : TOPOLOGY_EDGES_MAX;
    const message = `the console shows at most ${edgesMax} connections`;
    if (edges.length > edgesMax) gaps.add(`${edges.length - edgesMax} connections`, { code: 'TOO_MANY', message });
    return jsonResponse({ nodes, edges: edges.slice(0, edgesMax), gaps: gaps.all } satisfies Flow);
  });
}
