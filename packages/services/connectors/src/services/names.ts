import { DataError, type SinkRecord } from '@moldau/connect';
import { bytesOf, textOf } from './payload.ts';

const PLACEHOLDER = /\$\{(topic|partition|key)\}/g;

/** Returns what is wrong with a template for `fillTemplate`. */
export function checkTemplate(template: string): string | undefined {
  if (template === '') return 'A value is required.';
  return template.replace(PLACEHOLDER, '').includes('${')
    ? `The placeholders are \${topic}, \${partition} and \${key}.`
    : undefined;
}

/** Returns the name that a template gives a record. Throws `DataError`. */
export function fillTemplate(template: string, record: SinkRecord): string {
  return template.replace(PLACEHOLDER, (_, name) => {
    if (name === 'key') return keyText(record);
    return name === 'topic' ? record.topic : String(record.origin.partition);
  });
}

/** Returns the key as text. Throws `DataError`. */
export function keyText({ key = null }: SinkRecord): string {
  if (key === null) throw new DataError('The record has no key, and the name of its destination needs one.');
  return textOf(bytesOf(key));
}
