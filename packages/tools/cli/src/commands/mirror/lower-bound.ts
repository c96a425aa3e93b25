/** A lower bound of 0 says nothing, and must not look like "nothing is missing". */
export function unlessUnknown(count: number, isExact: boolean): number | null {
  return isExact || count > 0 ? count : null;
}

export function boundText(count: number | null, isExact: boolean): string {
  return count === null ? 'unknown' : `${count}${isExact ? '' : '+'}`;
}
