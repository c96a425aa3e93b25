/** Reads and writes JSON with bigints for whole numbers beyond 2^53, so that offsets stay exact. */

/** Parses JSON. @throws SyntaxError */
export function parseJson(text: string): unknown {
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_, value: unknown, context?: { readonly source?: string }) => {
    const digits = typeof value === 'number' && !Number.isSafeInteger(value) ? (context?.source ?? '') : '';
    return /^-?\d+$/.test(digits) ? BigInt(digits) : value;
  });
}

/** Writes JSON, with bigints as numbers. Old Kafka brokers have no topic ids, and the gateway refuses an empty one. */
export function writeJson(value: unknown): string {
  const { rawJSON } = JSON as unknown as { rawJSON(text: string): unknown };
  return JSON.stringify(value, (name, each: unknown) => {
    if (name === 'expected_topic_id' && each === '') return undefined;
    return typeof each === 'bigint' ? rawJSON(String(each)) : each;
  });
}
