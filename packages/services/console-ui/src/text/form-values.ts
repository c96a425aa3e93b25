/** Parses the texts of form fields. Each function throws an error whose message names the field. */

/** Parses a whole number, possibly negative. One that a `number` cannot hold exactly is rejected, never rounded. */
export function wholeOf(label: string, text: string, min = -Infinity): number {
  if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new Error(`${label}: write a whole number, such as 42.`);
  if (!Number.isSafeInteger(Number(text)))
    throw new Error(`${label}: the largest number is ${Number.MAX_SAFE_INTEGER}.`);
  if (Number(text) < min) throw new Error(`${label}: write ${min} or more.`);
  return Number(text);
}

/** Parses whole numbers that are separated by commas or spaces. */
export function wholesOf(label: string, text: string): number[] {
  const parts = text.split(/[\s,]+/).filter(Boolean);
  return parts.map((part) => wholeOf(label, part));
}

/** Parses a number of 0 or more, with or without a fraction. */
export function amountOf(label: string, text: string): number {
  if (!/^\s*\d+(\.\d+)?\s*$/.test(text)) throw new Error(`${label}: write a number, such as 10 or 2.5.`);
  return Number(text);
}

/** The value of a `datetime-local` field as Unix ms. */
export function timeOf(label: string, text: string): number {
  const unixMs = new Date(text).getTime();
  if (Number.isNaN(unixMs)) throw new Error(`${label}: choose a date and a time.`);
  return unixMs;
}

/** Parses lines of `name=value`. Empty lines and those that begin with `#` are skipped. */
export function settingsOf(label: string, text: string): { name: string; value: string }[] {
  return text.split('\n').flatMap((raw, index) => {
    const line = raw.trim();
    if (line === '' || line.startsWith('#')) return [];
    const at = line.indexOf('=');
    if (at < 1) throw new Error(`${label}: write line ${index + 1} as name=value.`);
    return { name: line.slice(0, at).trim(), value: line.slice(at + 1).trim() };
  });
}
