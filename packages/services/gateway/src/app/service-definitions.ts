/** The routes about the server itself. They have no caller's client, so they are only described here. */
import { z } from '@hono/zod-openapi';
import type { RouteDefinition } from './route.ts';

const service = { method: 'get', tag: 'Server', changes: false } as const;

export const OPENAPI: RouteDefinition = {
  ...service,
  id: 'openApi',
  path: '/openapi.json',
  summary: 'Returns this document, without a login',
  response: z.looseObject({ openapi: z.string() }),
};

export const HEALTH: RouteDefinition = {
  ...service,
  id: 'health',
  path: '/health',
  summary: 'Answers while the server runs, without a login and also if the cluster is down',
  response: z.object({ status: z.literal('healthy') }),
};

export const METRICS: RouteDefinition = {
  ...service,
  id: 'metrics',
  path: '/metrics',
  summary: 'Returns the metrics of the server for Prometheus',
  responses: { 200: { description: 'The metrics.', content: { 'text/plain': { schema: { type: 'string' } } } } },
};
