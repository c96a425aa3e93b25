/** Durations and sizes as people type them into configs. The name of a config tells its unit, in Kafka as in Moldau. */
import { parseDurationMs } from './duration.ts';

const UNITS_BYTES: ReadonlyMap<string, number> = new Map([
  ['', 1],
  ['B', 1],
  ['kB', 1e3],
  ['KB', 1e3],
  ['MB', 1e6],
  ['GB', 1e9],
  ['TB', 1e12],
  ['KiB', 2 ** 10],
  ['MiB', 2 ** 20],
  ['GiB', 2 ** 30],
  ['TiB', 2 ** 40],
]);

interface Quantity {
  readonly names: RegExp;
  readonly examples: string;
  readonly parse: (text: string) => number | undefined;
}

const QUANTITIES: readonly Quantity[] = [
  { names: /\.ms(\.max)?$/, examples: '500ms, 30s, 15m, 12h or 7d', parse: durationIn(1) },
  { names: /\.seconds$/, examples: '30s, 15m, 12h or 7d', parse: durationIn(1_000) },
  { names: /\.minutes$/, examples: '15m, 12h or 7d', parse: durationIn(60_000) },
  { names: /\.hours$/, examples: '12h or 7d', parse: durationIn(3_600_000) },
  { names: /\.(bytes|(buffer|receive)\.size)$/, examples: '64KiB, 500MB or 1GiB', parse: parseBytes },
  { names: /\.(bytes\.per\.second|(throttled|rebalance)\.rate)$/, examples: '50MiB or 1GB/s', parse: parseByteRate },
];

/** Converts a value such as `7d` or `1GiB` to the whole number that the config counts. Any other value stays as it is. */
export function withoutUnit({ name, value }: { readonly name: string; readonly value: string }): string {
  const number = hasUnit(value) ? quantityOf(name)?.parse(value.trim()) : undefined;
  return Number.isSafeInteger(number) ? String(number) : value;
}

/** Returns examples of the units of a config, for a value whose unit was not understood. */
export function unitExamples({ name, value }: { readonly name: string; readonly value: string }): string | undefined {
  return hasUnit(value) ? quantityOf(name)?.examples : undefined;
}

/** Converts `50MiB`, `1.5GB/s` or `800000` to bytes per second. Returns undefined for other text. */
export function parseByteRate(text: string): number | undefined {
  return parseBytes(text.replace(/\/s$/, ''));
}

function parseBytes(text: string): number | undefined {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([A-Za-z]*)$/.exec(text) ?? [];
  const bytes = Math.round(Number(amount) * (UNITS_BYTES.get(unit) ?? Number.NaN));
  const isRoundedAway = bytes === 0 && Number(amount) > 0;
  return Number.isSafeInteger(bytes) && !isRoundedAway ? bytes : undefined;
}

/** Only the error of floating point is rounded away: 20m as 0 hours of retention would delete all records. */
function durationIn(unitMs: number): Quantity['parse'] {
  return (text) => {
    const ms = parseDurationMs(text);
    return ms && Number((ms / unitMs).toPrecision(15));
  };
}

function hasUnit(value: string): boolean {
  return /^\s*\d.*[a-z]\s*$/i.test(value);
}

function quantityOf(name: string): Quantity | undefined {
  return QUANTITIES.find(({ names }) => names.test(name));
}
