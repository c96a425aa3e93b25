import type { DecodedRecord } from '@moldau/gateway';

/** Returns the key and the value of a job in one line. */
export function contentText({ key, value }: Pick<DecodedRecord, 'key' | 'value'>): string {
  return [key, value]
    .flatMap((part) => (part === null ? [] : String(part.data ?? '(masked)')))
    .join(' ')
    .replace(/\s+/g, ' ');
}
