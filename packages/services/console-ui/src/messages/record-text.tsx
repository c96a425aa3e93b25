/**
 * Shows keys and values of records as plain text, never as markup. Characters that hide or reorder text are written as
 * escapes, in a colour of their own.
 */
import { indentJson } from '@moldau/base';
import type { ComponentChildren } from 'preact';
import { visible, visibleRuns } from '../text/visible.ts';

/** The most coloured elements in one text. The rest has no colours. */
const COLOURED_MAX = 5_000;
const JSON_TOKENS = /("[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*|true|false|null)/;

interface PlainTextProps {
  readonly text: string;
  /** Text to highlight at each occurrence, ignoring case. */
  readonly marked?: string;
  readonly isOneLine?: boolean;
}

export function PlainText({ text, marked = '', isOneLine = false }: PlainTextProps) {
  const pattern = new RegExp(`(${marked.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')})`, 'i');
  const pieces = marked === '' ? [text] : text.split(pattern);
  const nodes = (piece: string): ComponentChildren => escaped(isOneLine ? piece.replaceAll('\n', '↵') : piece);
  return (
    <bdi dir="ltr">
      {pieces.map((piece, at) => (at % 2 === 1 ? <mark key={at}>{nodes(piece)}</mark> : nodes(piece)))}
    </bdi>
  );
}

/** JSON with indentation and colours. The text may be truncated. */
export function JsonText({ text }: { readonly text: string }) {
  const pieces = indentJson(text).split(JSON_TOKENS);
  const nodes = pieces.slice(0, 2 * COLOURED_MAX).map((piece, at) => {
    if (at % 2 === 0) return visible(piece);
    const kind = !piece.startsWith('"') ? 'json-scalar' : pieces[at + 1]?.startsWith(':') ? 'json-name' : 'json-string';
    return (
      <span key={at} class={kind}>
        {escaped(piece)}
      </span>
    );
  });
  return (
    <>
      {nodes}
      {visible(pieces.slice(2 * COLOURED_MAX).join(''))}
    </>
  );
}

function escaped(text: string): ComponentChildren {
  const runs = visibleRuns(text);
  if (runs.length === 1 || runs.length > COLOURED_MAX) return runs.join('');
  return runs.map((run, at) =>
    at % 2 === 1 ? (
      <span key={at} class="escape">
        {run}
      </span>
    ) : (
      run
    ),
  );
}
