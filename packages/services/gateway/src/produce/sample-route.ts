import { z } from '@hono/zod-openapi';
import { stringifyJson } from '@moldau/http';
import { type Route, route } from '../app/route.ts';
import { SchemaEncoder } from './schema-encoder.ts';

const SchemaSample = z
  .object({
    schema_id: z.int(),
    messages: z.array(z.string()).openapi({ description: 'Those of a Protobuf schema.' }),
    sample: z.string().openapi({ description: 'JSON. It may not fit the patterns of a JSON Schema.' }),
  })
  .openapi('SchemaSample');
export type SchemaSample = z.infer<typeof SchemaSample>;

export function sampleRoute(): Route {
  return route(
    {
      id: 'sampleOfSubject',
      method: 'get',
      path: '/subjects/{subject}/sample',
      tag: 'Records',
      summary: "Get an example of a value that fits a subject's latest schema",
      changes: false,
      params: z.object({ subject: z.string() }),
      query: z.object({ message: z.string().optional().openapi({ description: 'Default: the first.' }) }),
      response: SchemaSample,
    },
    async (request) => {
      const choice = { part: 'value', subject: request.params.subject, message: request.query.message } as const;
      const { id, schema, messageIndexes } = await new SchemaEncoder(request, '').choose(choice);
      return {
        schema_id: id,
        messages: schema.messages.map(({ name }) => name),
        sample: stringifyJson(schema.sample(messageIndexes)),
      };
    },
  );
}
