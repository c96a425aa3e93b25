import type { SchemaVersion } from '@moldau/console';
import { useMemo } from 'preact/hooks';
import { counted } from '../text/format.ts';
import { indentJson } from '../text/indent-json.ts';
import { diffLines } from '../text/line-diff.ts';
import { visible } from '../text/visible.ts';

/** The registry returns Avro and JSON Schema in one line. */
export function textOf({ schema, schemaType }: SchemaVersion): string {
  return schemaType === 'PROTOBUF' ? schema.replaceAll('\r\n', '\n').trimEnd() : indentJson(schema);
}

/** A schema, with the lines marked that differ from `before`. */
export function SchemaText({ text, before }: { readonly text: string; readonly before: string | undefined }) {
  const runs = useMemo(() => (before === undefined ? undefined : diffLines({ before, after: text })), [text, before]);
  if (runs === undefined) return <pre class="code">{visible(text)}</pre>;
  const count = (kind: string): string =>
    counted(
      runs.reduce((sum, run) => sum + (run.kind === kind ? run.lines.length : 0), 0),
      'line',
    );
  return (
    <>
      <p class="muted small" role="status">
        {count('added')} added, {count('removed')} removed
      </p>
      <pre class="code diff">
        {runs.map(({ kind, lines }, index) => {
          const [Tag, sign] = ({ same: ['span', ' '], added: ['ins', '+'], removed: ['del', '-'] } as const)[kind];
          return <Tag key={index}>{visible(lines.map((line) => `${sign} ${line}`).join('\n'))}</Tag>;
        })}
      </pre>
    </>
  );
}
