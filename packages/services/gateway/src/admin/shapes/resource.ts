/** What all resources of the admin routes share. Their paths begin with `/v3/clusters/{cluster_id}`, written `~` here. */
import { z } from '@hono/zod-openapi';

/** The client rejects offsets above 2^53 - 1, so a number holds each one exactly. */
export const Long = z.int().openapi({ format: 'int64' });

export const Link = z.object({ related: z.string() }).openapi('Relationship');

export const resource = {
  kind: z.string(),
  metadata: z.object({ self: z.string(), resource_name: z.string().optional() }),
  cluster_id: z.string(),
};

export function listOf<Item extends z.ZodType>(item: Item) {
  return z.object({ kind: z.string(), metadata: z.object({ self: z.string(), next: z.null() }), data: z.array(item) });
}

/** The response of a route that lists resources. */
export interface ResourceList<Item> {
  kind: string;
  metadata: { self: string; next: null };
  data: Item[];
}

export const Gap = z
  .object({
    part: z.string().openapi({ example: 'disk of broker 2' }),
    code: z.string().openapi({ example: 'CLUSTER_AUTHORIZATION_FAILED' }),
    message: z.string(),
    lacks: z.array(z.string()).optional().openapi({
      description:
        'If the reason will pass: the names of the fields that may be null, and of the lists that may lack items.',
    }),
  })
  .openapi('Gap', { description: 'A part of a response that is missing, and the reason. Its fields are null.' });
export type Gap = z.infer<typeof Gap>;

export const gaps = { gaps: z.array(Gap) };

/** A list of which parts may be missing. */
export interface PartialList<Item> extends ResourceList<Item> {
  gaps: Gap[];
}

export const PartitionId = z.int32().min(0);
export const BrokerId = z.int32().min(0);

export const PartitionRef = z.object({ topic_name: z.string(), partition_id: PartitionId });

/** The outcome for one partition of a request for several. */
export const outcome = { error: z.object({ code: z.string(), message: z.string() }).nullable() };

export const PartitionOutcomes = z.object({ data: z.array(PartitionRef.extend(outcome)) }).openapi('PartitionOutcomes');
export type PartitionOutcomes = z.infer<typeof PartitionOutcomes>;

export const effects = z.array(z.string()).openapi({ description: 'Sentences for whoever confirms the change.' });

/** The part of a plan that a dialog shows. */
export const PlannedEffects = z.object({ effects }).openapi('PlannedEffects');
export type PlannedEffects = z.infer<typeof PlannedEffects>;

export const validateOnly = {
  validate_only: z.boolean().optional().openapi({ description: 'Changes nothing, and answers as if it had.' }),
};

/** An id or a version that a change names. An empty one would switch the check off. */
export const NamedState = z.string().min(1);

export const expectedTopicId = {
  expected_topic_id: NamedState.optional().openapi({ description: 'Answers 409 if the topic has another id by now.' }),
};
