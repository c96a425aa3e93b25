import type { DecodedRecord } from '@moldau/gateway';

/** The number of records from which field names are suggested. */
const SAMPLES_MAX = 20;
/** Matches a JSON string, with its colon if it is a name, or a bracket. The text may be truncated anywhere. */
const TOKEN = /("(?:[^"\\]|\\.)*"?)(\s*:\s*)?|[[\]{}]/g;

/** Returns the fields that the first records have outside of arrays, such as `value.card.brand`. */
export function fieldNames(records: readonly Pick<DecodedRecord, 'key' | 'value'>[]): string[] {
  const names = records.slice(0, SAMPLES_MAX).flatMap((record) =>
    (['value', 'key'] as const).flatMap((part) => {
      const { type = 'STRING', data } = record[part] ?? {};
      return type === 'STRING' ? [] : [...namesIn(part, String(data))];
    }),
  );
  return [...new Set(names)];
}

function* namesIn(part: string, json: string): Generator<string> {
  // The field path of each bracket that is still open; undefined within an array.
  const parents: (string | undefined)[] = [];
  let path: string | undefined = part;
  for (const { 0: token, 1: text, 2: colon, index } of json.matchAll(TOKEN)) {
    if (text === undefined) {
      if ('{['.includes(token)) parents.push(token === '{' ? path : undefined);
      else parents.pop();
      path = undefined;
    } else if (colon !== undefined) {
      const name: string = JSON.parse(text);
      const step = /^[\w-]+$/.test(name) ? `.${name}` : name.includes("'") ? `["${name}"]` : `['${name}']`;
      path = parents.at(-1)?.concat(step);
      if (path !== undefined && json[index + token.length] !== '{') yield path;
    }
  }
}
