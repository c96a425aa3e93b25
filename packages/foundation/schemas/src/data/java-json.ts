/** JSON as Java writes it. A guid is a hash of the stored text, so each character counts. */

import { tokenAt, valueEnd } from '@moldau/base';

/** Returns the text of a scalar. A number is a double: `1.0`, `0.001`, `1.0E7`. */
export function javaScalar(value: string | number | boolean | null): string {
  if (typeof value !== 'number')
    return JSON.stringify(value).replace(/\\(?:u(\w{4})|.)/g, (found, code) =>
      code ? `\\u${code.toUpperCase()}` : found,
    );
  if (Object.is(value, -0)) return '-0.0';
  const isPlain = value === 0 || (Math.abs(value) >= 1e-3 && Math.abs(value) < 1e7);
  return (isPlain ? String(value) : value.toExponential().replace(/e\+?/, 'E')).replace(/^-?\d+(?=E|$)/, '$&.0');
}

/** Returns valid JSON without its layout. It reads the text, because objects of JavaScript sort names that are numbers. */
export function javaJson(text: string, order: 'given' | 'sorted'): string {
  let at = text.search(/\S/);
  const take = (end: number): string => {
    const token = text.slice(at, end);
    at = tokenAt(text, end);
    return token;
  };
  const value = (): string => {
    const token = take('[{'.includes(text.charAt(at)) ? at + 1 : valueEnd(text, at));
    if (token !== '[' && token !== '{') return /^[-\d]/.test(token) ? bigDecimal(token) : javaScalar(JSON.parse(token));
    const parts = new Map<string | number, string>();
    while (!']}'.includes(text.charAt(at))) parts.set(token === '[' ? parts.size : JSON.parse(value()), value());
    take(at + 1);
    if (token === '[') return `[${[...parts.values()].join(',')}]`;
    const names = order === 'sorted' ? [...parts.keys()].sort() : [...parts.keys()];
    return `{${names.map((name) => `${javaScalar(name)}:${parts.get(name)}`).join(',')}}`;
  };
  return value();
}

/** A BigDecimal keeps its places: `1.50`, `1E+2`. */
function bigDecimal(literal: string): string {
  const [, minus, whole = '', places = '', power = '0'] = /^(-?)(\d+)\.?(\d*)(?:e(.+))?$/i.exec(literal) ?? [];
  const digits = (whole + places).replace(/^0+(?=\d)/, '');
  const sign = digits === '0' ? '' : minus;
  const scale = BigInt(places.length) - BigInt(power);
  const exponent = BigInt(digits.length - 1) - scale;
  if (scale < 0 || exponent < -6)
    return `${sign}${digits.replace(/^\d(?=\d)/, '$&.')}E${exponent < 0 ? '' : '+'}${exponent}`;
  const padded = digits.padStart(Number(scale) + 1, '0');
  return scale === 0n ? sign + digits : `${sign}${padded.slice(0, -Number(scale))}.${padded.slice(-Number(scale))}`;
}
