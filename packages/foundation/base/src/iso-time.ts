const ISO_8601 =
  /^(\d{4})-(0[1-9]|1[0-2])(?:-(\d\d)(?:T([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:[.,](\d+))?)?(Z|[+-]\d\d(?::?\d\d)?)?)?)?$/;

interface IsoTime {
  /** Negative before 1970. */
  readonly unixMs: number;
  /** Whether the text names a time zone. Without one, the time is in UTC. */
  readonly hasZone: boolean;
}

/** Parses a time of ISO 8601, from `2026-05` to `2026-05-12T14:30:15.5+02:00`. Returns undefined for other text, and for a day that does not exist. */
export function parseIsoTime(text: string): IsoTime | undefined {
  const parts = ISO_8601.exec(text);
  if (parts === null) return undefined;
  const [, year, month, day = '01', hour = '00', minute = '00', second = '00', fraction = '0', zone] = parts;
  // `Date.UTC` would move the years below 100 to the 20th century.
  const date = new Date(0);
  const dayMs = date.setUTCFullYear(Number(year), Number(month) - 1, Number(day));
  if (date.getUTCDate() !== Number(day)) return undefined;
  const minutes = Number(hour) * 60 + Number(minute) - zoneMinutes(zone ?? 'Z');
  const withinMs = Number(second) * 1000 + Math.floor(Number(`0.${fraction}`) * 1000);
  return { unixMs: dayMs + minutes * 60_000 + withinMs, hasZone: zone !== undefined };
}

/** Offset of the time zone from UTC. */
function zoneMinutes(zone: string): number {
  const digits = zone.replace(/\D/g, '').padEnd(4, '0');
  const minutes = Number(digits.slice(0, 2)) * 60 + Number(digits.slice(2));
  return zone.startsWith('-') ? -minutes : minutes;
}

/** Like {@link parseIsoTime}, and also reads a time as databases and logs print it: `2026-05-12 14:30:00 +02:00`, `… UTC`. */
export function parsePrintedTime(text: string): IsoTime | undefined {
  const upper = text.trim().toUpperCase();
  return parseIsoTime(
    upper
      .replace(/^(\d{4}-\d\d-\d\d) /, '$1T')
      .replace(/ ?UTC$/, 'Z')
      .replace(/ (?=Z$|[+-])/, ''),
  );
}
