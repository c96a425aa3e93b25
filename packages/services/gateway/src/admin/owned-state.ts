import { z } from '@hono/zod-openapi';
import { refuseOwned } from '@moldau/admin-plans';
import { flag } from '../app/parameters.ts';
import type { AdminScope } from './admin-route.ts';

/** The query of a route that resets, empties or deletes a group or a topic. */
export const InternalQuery = z.object({
  allow_internal: flag()
    .optional()
    .openapi({ description: 'Also if it holds the state of a queue, a stream application or a service.' }),
});

/** @throws MoldauError POLICY_VIOLATION if the group or topic has an owner, and the query does not allow that */
export async function checkNotOwned(
  { admin, call, query }: AdminScope & { readonly query: z.infer<typeof InternalQuery> },
  target: Parameters<typeof refuseOwned>[1],
): Promise<void> {
  if (query.allow_internal !== true) await refuseOwned(admin, target, call);
}
