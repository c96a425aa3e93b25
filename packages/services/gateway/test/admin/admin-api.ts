import type { NodeClientOptions } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { expect } from 'vitest';
import { adminRoutes } from '../../src/admin/admin-routes.ts';
import { startGateway } from '../../src/index.ts';

/** Waits long enough for a busy machine. */
export const PATIENT = { timeout: 40_000 };

export interface Reply {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: each response is checked against the schema of its route
  readonly json: any;
}

/** Starts a gateway. Paths are below the cluster. Each response of success must have the shape that its route declares. */
export async function startAdminApi(bootstrap: NodeClientOptions['bootstrap']) {
  const logger = pinoLogger({ level: 'error' });
  const gateway = await startGateway({ client: { bootstrap, logger }, listen: '127.0.0.1:0', logger });
  const definitions = adminRoutes().map(({ definition }) => definition);
  const served = new Set<string>();
  const ask = async (method: string, path: string, body?: unknown): Promise<Reply> => {
    const url = new URL(path.startsWith('http') ? path : `${gateway.url}/v3/clusters/-${path}`);
    const content = body !== undefined && {
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const response = await fetch(url, { method, ...content });
    const text = await response.text();
    const json = text === '' ? undefined : JSON.parse(text);
    const route = definitions.find(
      (each) =>
        each.method === method.toLowerCase() &&
        new RegExp(`^${each.path.replace(/\{\w+\}/g, '[^/]+')}$`).test(url.pathname),
    );
    if (response.ok) {
      served.add(route?.id ?? '');
      expect(json).toEqual(route?.response?.parse(json));
    }
    return { status: response.status, json };
  };
  const ok = async (method: string, path: string, body?: unknown): Promise<Reply['json']> => {
    const { status, json } = await ask(method, path, body);
    expect(status, `${method} ${path}: ${JSON.stringify(json)}`).toBeLessThan(300);
    return json;
  };
  return {
    url: gateway.url,
    ask,
    ok,
    get: (path: string) => ok('GET', path),
    /** The routes that have not answered with success yet. */
    unserved: () => definitions.map(({ id }) => id).filter((id) => !served.has(id)),
    close: () => gateway.close(),
  };
}

export type AdminApi = Awaited<ReturnType<typeof startAdminApi>>;
