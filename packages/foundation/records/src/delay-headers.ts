import { parseDurationMs, parseIsoTime } from '@moldau/base';

// The headers that delay a record for share groups. The client refuses what the broker cannot read. Brokers read stored records
// with these functions again and again, so a value must keep its meaning.

/** Unix time in ms or ISO 8601: the record is delivered at this time. */
export const DELIVER_AT = 'deliver-at';
/** A duration such as `15m` or `1h30m`, counted from the timestamp of the record. */
export const DELIVER_AFTER = 'deliver-after';

/** A header has no fractions: stored records with `1.5h` have never been delayed. */
const WHOLE_DURATION = /^(?:\d{1,12}(?:ms|[smhd]))+$/;
const UNIX_MS = /^\d{1,15}$/;

/** Returns the Unix time in ms; undefined when the text has neither format. */
export function parseDeliverAt(text: string): number | undefined {
  if (UNIX_MS.test(text)) return Number(text);
  const time = parseIsoTime(text);
  // A time without a zone could mean another one to its producer.
  return time?.hasZone === true ? Math.max(0, time.unixMs) : undefined;
}

/** Returns the duration in ms; undefined when the text is none. */
export function parseDeliverAfter(text: string): number | undefined {
  const ms = WHOLE_DURATION.test(text) ? parseDurationMs(text) : undefined;
  return Number.isSafeInteger(ms) ? ms : undefined;
}
