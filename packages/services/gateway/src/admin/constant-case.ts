/** Confluent's API writes the members of closed sets as `TRANSACTIONAL_ID`. `Admin` has `transactional-id` or `PrepareAbort`. */
import type { z } from '@hono/zod-openapi';

export function toConstant<Members extends z.core.util.EnumLike>(
  set: z.ZodEnum<Members>,
  name: string,
): z.infer<z.ZodEnum<Members>> {
  return set.parse(name.replace(/(?<=[a-z])(?=[A-Z])|-/g, '_').toUpperCase());
}

type Dashed<Name> = Name extends `${infer First}_${infer Rest}` ? `${First}-${Dashed<Rest>}` : Name;

export function fromConstant<Name extends string>(name: Name): Dashed<Lowercase<Name>> {
  return name.toLowerCase().replaceAll('_', '-') as Dashed<Lowercase<Name>>;
}
