const SCANS = [Symbol.iterator, 'entries', 'keys', 'values'] as const;

/**
 * Returns how many entries of maps the work has scanned or copied. A scan counts the whole map, also if it ends early.
 * Unlike time, this measure of cost is the same on every machine.
 */
export async function countMapVisits(work: () => unknown): Promise<number> {
  let visits = 0;
  const originals = SCANS.map((name) => [name, Map.prototype[name]] as const);
  for (const [name, original] of originals) {
    Reflect.set(Map.prototype, name, function (this: Map<unknown, unknown>): unknown {
      visits += this.size;
      return original.call(this);
    });
  }
  try {
    await work();
  } finally {
    for (const [name, original] of originals) Reflect.set(Map.prototype, name, original);
  }
  return visits;
}
