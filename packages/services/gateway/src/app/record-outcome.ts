import { z } from '@hono/zod-openapi';
import { ErrorShape } from './openapi.ts';

/** Where a record was written. */
export const Written = z
  .object({ partition_id: z.int(), offset: z.int().openapi({ format: 'int64' }), timestamp: z.int() })
  .openapi('Written');

/** The result of producing one record. The log of Idempotency-Keys stores it too. */
export const Outcome = z.union([Written, ErrorShape]).openapi('Outcome');
export type Outcome = z.infer<typeof Outcome>;
