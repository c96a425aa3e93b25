import { type Client, string } from '@moldau/client';

/** Returns the values that a topic has now. */
export async function readValues(
  client: Client,
  topic: string,
  isolation: 'read-committed' | 'read-uncommitted' = 'read-committed',
): Promise<(string | null)[]> {
  await using consumer = client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    until: 'end',
    isolation,
    value: string(),
  });
  const values: (string | null)[] = [];
  for await (const { value } of consumer) values.push(value);
  return values;
}
