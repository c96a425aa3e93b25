export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;

const UNITS_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: HOUR_MS, d: DAY_MS };
/** Sticky, so that the parts follow each other without a gap. */
const PARTS = /(\d+(?:\.\d+)?)(ms|s|m|h|d)/gy;

/** Converts `500ms`, `30s`, `15m`, `1.5h`, `1h30m` or `7d` to ms. Returns undefined for other text. */
export function parseDurationMs(text: string): number | undefined {
  let [ms, end] = [0, 0];
  for (const [part, amount, unit = ''] of text.matchAll(PARTS)) {
    ms += Number(amount) * (UNITS_MS[unit] ?? Number.NaN);
    end += part.length;
  }
  return end > 0 && end === text.length && Number.isFinite(ms) ? ms : undefined;
}
