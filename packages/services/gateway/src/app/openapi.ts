import { OpenAPIHono, type RouteConfig, z } from '@hono/zod-openapi';
import type { RouteDefinition } from './route.ts';

export const ErrorShape = z
  .object({
    error_code: z.int().openapi({ description: 'The HTTP status.' }),
    code: z.string().openapi({ example: 'UNKNOWN_TOPIC_OR_PARTITION' }),
    message: z.string().openapi({ description: 'What failed, and what to do.' }),
    flaw: z
      .object({ field: z.string(), reason: z.string() })
      .optional()
      .openapi({ description: 'The first field of the request that is not valid.' }),
  })
  .openapi('Error');

/** Returns the OpenAPI 3.1 document of routes. Its server is the folder of the document, so a prefix needs no setting. */
export function openApiDocument(definitions: readonly RouteDefinition[], version: string): object {
  const { openAPIRegistry: registry, getOpenAPI31Document } = new OpenAPIHono();
  registry.registerComponent('securitySchemes', 'basic', { type: 'http', scheme: 'basic' });
  registry.registerComponent('securitySchemes', 'bearer', { type: 'http', scheme: 'bearer' });
  for (const definition of definitions) registry.registerPath(operationOf(definition));
  return getOpenAPI31Document({
    openapi: '3.1.0',
    info: {
      title: 'Moldau HTTP gateway',
      version,
      description: 'Records, groups and administration. A login is needed if the cluster has logins.',
    },
    servers: [{ url: '.' }],
    security: [{}, { basic: [] }, { bearer: [] }],
  });
}

export function jsonContent(schema: z.ZodType) {
  return { 'application/json': { schema } };
}

function operationOf(definition: RouteDefinition): RouteConfig {
  const { id, method, path, tag, summary, description, params, query, headers, body, bodies, response, responses } =
    definition;
  const content = { ...(body && jsonContent(body)), ...bodies };
  const success = response
    ? { [definition.status ?? 200]: { description: 'Done.', content: jsonContent(response) } }
    : responses === undefined && { 204: { description: 'Done.' } };
  return {
    operationId: id,
    method,
    path,
    tags: [tag],
    summary,
    ...(description !== undefined && { description }),
    request: {
      params,
      query,
      headers,
      ...((body ?? bodies) && { body: { content, required: body?.safeParse(undefined).success !== true } }),
    },
    responses: { ...success, ...responses, default: { description: 'A rejection.', content: jsonContent(ErrorShape) } },
  };
}
