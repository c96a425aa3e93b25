/** Returns a `Date` for the data of a user. It reads no clock, so biome.json lets this file name the class. */
export function dateAt(unixMs: number): Date {
  return new Date(unixMs);
}
