/** Numbers in configs and settings: the spellings that Java reads, and the bounds. */
import { unitExamples } from '@moldau/base';
import { type ConfigType, INT64_MAX } from './config-definition.ts';

type NumberType = Extract<ConfigType, { kind: 'integer' | 'decimal' }>;

const WHOLE = /^[+-]?\d{1,19}$/;
const PLAIN_DECIMAL = /^\d+(\.\d+)?$/;
/** What Java's `Double.parseDouble` reads, except NaN, infinities and hexadecimal numbers. */
const JAVA_DOUBLE = /^([+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d{1,3})?)[df]?$/i;
/** Decimal places that are kept of a number with an exponent. */
const PLACES = 20;

/** Returns a number of Kafka in the spelling that all versions of Moldau read. Any other text stays as it is. */
export function canonicalNumber(type: NumberType, text: string): string {
  if (type.kind === 'integer' && WHOLE.test(text))
    return type.isNegativeUnlimited && type.min < 0 && Number(text) < 0 ? '-1' : text;
  const number = Number(JAVA_DOUBLE.exec(text)?.[1]);
  if (!Number.isFinite(number)) return text;
  if (type.kind === 'integer') {
    if (!type.isDoubleInKafka) return text;
    return number > Number.MAX_SAFE_INTEGER ? INT64_MAX : String(Math.trunc(number));
  }
  if (PLAIN_DECIMAL.test(text)) return text;
  return String(number).includes('e-') ? number.toFixed(PLACES).replace(/\.?0+$/, '') : String(number);
}

/** Says what is expected instead of an invalid number. `advice` is a sentence after a full stop, or empty. */
export function numberProblem(
  { name, type }: { readonly name: string; readonly type: NumberType },
  text: string,
): { expected: string; advice: string } | undefined {
  const { min } = type;
  const number = Number(text);
  const nearestIs = (value: number | string): string => `. The nearest valid value is ${value}`;
  if (type.kind === 'decimal') {
    const expected = `a number from ${min} to ${type.max}`;
    return PLAIN_DECIMAL.test(text) && number >= min && number <= type.max ? undefined : { expected, advice: '' };
  }
  // Numbers beyond 2^53 mean "unlimited".
  const max = type.max === Number.MAX_SAFE_INTEGER ? INT64_MAX : String(type.max);
  const expected = `a whole number from ${min} to ${max}${type.except === undefined ? '' : `, but not ${type.except}`}`;
  if (!WHOLE.test(text)) {
    const examples = unitExamples({ name, value: text });
    return { expected, advice: examples === undefined ? '' : `. With a unit, write ${examples}` };
  }
  if (number === type.except) return { expected, advice: nearestIs(number + 1) };
  const asksForNoLimit = number < 0 && min >= 0 && type.isNegativeUnlimited;
  if (asksForNoLimit || BigInt(text) > BigInt(max)) return { expected, advice: nearestIs(max) };
  return number < min ? { expected, advice: nearestIs(min) } : undefined;
}
