import { indentJson } from '@moldau/base';
import type { SchemaVersion } from '@moldau/console';
import { type DiffRun, lineDiff } from '@moldau/schemas/line-diff';
import { useMemo } from 'preact/hooks';
import { pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';

/** Returns a schema with indentation, because the registry returns Avro and JSON Schema in one line. */
export function textOf({ schema, schemaType }: SchemaVersion): string {
  return schemaType === 'PROTOBUF' ? schema.replaceAll('\r\n', '\n').trimEnd() : indentJson(schema);
}

/** A schema, with the lines marked that differ from `before`. */
export function SchemaText({ text, before }: { readonly text: string; readonly before: string | undefined }) {
  const runs = useMemo(
    () => (before === undefined ? undefined : lineDiff({ from: before.split('\n'), to: text.split('\n') })),
    [text, before],
  );
  if (runs === undefined) return <pre class="code">{visible(text)}</pre>;
  const count = (change: DiffRun['change']): string =>
    pluralize(
      runs.reduce((sum, run) => sum + (run.change === change ? run.lines.length : 0), 0),
      'line',
    );
  return (
    <>
      <p class="muted small" role="status">
        {count('add')} added, {count('remove')} removed
      </p>
      <pre class="code diff">
        {runs.map(({ change, lines }, index) => {
          const [Tag, sign] = ({ keep: ['span', ' '], add: ['ins', '+'], remove: ['del', '-'] } as const)[change];
          return <Tag key={index}>{visible(lines.map((line) => `${sign} ${line}`).join('\n'))}</Tag>;
        })}
      </pre>
    </>
  );
}
