import { isStringifiable } from '@moldau/base';

/** Valid JSON that {@link stringifyJson} writes as it is, so that its numbers keep all their digits. */
export class JsonText {
  readonly text: string;

  constructor(text: string) {
    // In valid JSON a line end is only white space. It would end an event, or a line of JSON lines.
    this.text = text.replace(/[\r\n]+/g, ' ');
  }
}

/** Like `JSON.stringify`, but it writes a bigint as a number, and {@link JsonText} as it is. The result is one line. */
export function stringifyJson(value: unknown): string {
  return writeValue(value) ?? 'null';
}

function writeValue(value: unknown): string | undefined {
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (value instanceof JsonText) return value.text;
  if (Array.isArray(value)) return `[${value.map(stringifyJson).join(',')}]`;
  if ('toJSON' in value && typeof value.toJSON === 'function' && !isStringifiable(value))
    return writeValue(value.toJSON());
  let members = '';
  for (const [name, each] of Object.entries(value)) {
    const text = writeValue(each);
    if (text !== undefined) members += `${members === '' ? '' : ','}${JSON.stringify(name)}:${text}`;
  }
  return `{${members}}`;
}
