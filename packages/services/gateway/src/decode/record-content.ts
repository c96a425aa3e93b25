import { type Content, contentOf } from './content.ts';
import { type FoundSchema, frameOf, type RecordParts, type SchemaName } from './frame.ts';
import type { TopicMasks } from './masking.ts';

/** What is needed to read the records of a topic. */
export interface DecodeContext {
  readonly masks: TopicMasks;
  /** Has the schemas that the records name. */
  readonly schemas: ReadonlyMap<SchemaName, FoundSchema>;
}

/** Returns a key or a value as a user may see it; null if the record has none. */
export function partContent(
  record: RecordParts,
  part: 'key' | 'value',
  { masks, schemas }: DecodeContext,
): Content | null {
  const bytes = record[part];
  if (bytes === null) return null;
  const frame = frameOf(record, part);
  const schema = frame && schemas.get(frame.name);
  return contentOf(bytes, masks[part], frame && schema && { ...frame, schema });
}

/** Returns the value of a header as a user may see it. */
export function headerContent(
  { name, value }: RecordParts['headers'][number],
  { masks }: DecodeContext,
): Content | null {
  return value === null ? null : contentOf(value, masks.header(name));
}
