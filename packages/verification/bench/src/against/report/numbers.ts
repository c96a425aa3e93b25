/** Returns the number with three significant digits, at most three decimals and no exponent. */
export function numberText(value: number): string {
  const digits = Math.max(0, 2 - Math.floor(Math.log10(Math.max(Math.abs(value), 0.001))));
  return value.toFixed(Math.min(digits, 3));
}

/** Returns a multiple, or nothing if there is none. */
export function ratioText(ratio: number | undefined): string {
  return ratio === undefined ? '' : `${numberText(ratio)}x`;
}
