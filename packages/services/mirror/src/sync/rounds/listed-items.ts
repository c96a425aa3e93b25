import type { Client } from '@moldau/client';

export type Sides = Readonly<Record<'having' | 'lacking', Client>>;

/** Returns the listed items that one cluster has, and the other lacks. It asks a cluster only if the result depends on it. */
export async function listedOnlyIn(
  { having, lacking }: Sides,
  listed: readonly string[],
  itemsOf: (client: Client) => Promise<readonly string[]>,
): Promise<string[]> {
  const missing = new Set(listed);
  if (missing.size > 0) for (const item of await itemsOf(lacking)) missing.delete(item);
  return missing.size === 0 ? [] : (await itemsOf(having)).filter((item) => missing.has(item));
}
