import { isMultiple, quoted } from '@moldau/base';
import { type Bound, type JsonNode, KINDS, NUMBERS } from './node.ts';
import { boundText } from './validate.ts';

const COUNTS = [
  [KINDS.string, 'minLength', 'maxLength'],
  [KINDS.array, 'minItems', 'maxItems'],
  [KINDS.object, 'minProperties', 'maxProperties'],
] as const;

/** Returns the limits of a reader on numbers, sizes and text that follow from none of the schemas of a writer. */
export function limitProblems(writers: readonly JsonNode[], kinds: number, reader: JsonNode): string[] {
  const problems: string[] = [];
  const need = (kind: number, rule: string, follows: (writer: JsonNode) => boolean): void => {
    if (kinds & kind && !writers.some(follows)) problems.push(`The reader requires ${rule}, but the writer does not.`);
  };
  const isWhole = (kinds & KINDS.fraction) === 0;
  for (const side of ['minimum', 'maximum'] as const) {
    const bound = reader[side];
    if (bound !== undefined)
      need(NUMBERS, `a number that is ${boundText(bound, side)}`, (writer) =>
        keeps(writer[side], bound, side, isWhole),
      );
  }
  const { multipleOf, pattern } = reader;
  if (multipleOf !== undefined && !(isWhole && isMultiple(1, multipleOf)))
    need(
      NUMBERS,
      `a multiple of ${multipleOf}`,
      (writer) => writer.multipleOf !== undefined && isMultiple(writer.multipleOf, multipleOf),
    );
  for (const [kind, least, most] of COUNTS) {
    if (reader[least] > 0) need(kind, `"${least}": ${reader[least]}`, (writer) => writer[least] >= reader[least]);
    if (reader[most] < Number.POSITIVE_INFINITY)
      need(kind, `"${most}": ${reader[most]}`, (writer) => writer[most] <= reader[most]);
  }
  if (pattern !== undefined)
    need(KINDS.string, `the pattern ${quoted(pattern.source)}`, (writer) => writer.pattern?.source === pattern.source);
  if (reader.uniqueItems) need(KINDS.array, 'unique items', (writer) => writer.uniqueItems || writer.maxItems <= 1);
  return problems;
}

function keeps(written: Bound | undefined, read: Bound, side: 'minimum' | 'maximum', isWhole: boolean): boolean {
  if (written === undefined) return false;
  const inward = side === 'minimum' ? 1 : -1;
  const { limit, isExclusive } =
    isWhole && written.isExclusive && Number.isSafeInteger(written.limit)
      ? { limit: Number(written.limit) + inward, isExclusive: false }
      : written;
  if (limit > read.limit || limit < read.limit) return limit > read.limit === (side === 'minimum');
  return isExclusive || !read.isExclusive;
}
