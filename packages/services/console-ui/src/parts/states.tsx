import type { ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { lacksRows, passingGaps } from '../api/last-known.ts';
import { ApiError } from '../api/request.ts';
import type { Load } from '../api/use-load.ts';
import { sentence, visible } from '../text/visible.ts';
import type { Tone } from './badge.tsx';
import { LacksRows, LastKnown } from './last-known.tsx';

const GAPS_NAMED_MAX = 3;

/** Shows a response, or that it is loading, or why it has failed. A notice above it says if it is old or partial. */
export function Loaded<T>({
  load,
  children,
}: {
  readonly load: Load<T>;
  readonly children: (data: T) => ComponentChildren;
}) {
  const { data, error, oldAtMs } = load;
  if (data === undefined) return error === undefined ? <Loading /> : <Rejection error={error} />;
  const gaps = passingGaps(data);
  return (
    <LacksRows.Provider value={lacksRows(data)}>
      {(error ?? oldAtMs) !== undefined && (
        <Note tone="warn">
          <span role="alert">
            <strong>This is not up to date.</strong> {error === undefined ? 'The answer is late.' : messageOf(error)}
          </span>{' '}
          {oldAtMs !== undefined && <LastKnown atMs={oldAtMs} />}
        </Note>
      )}
      {gaps.length > 0 && error === undefined && (
        <Note tone="warn" alert>
          {gaps.slice(0, GAPS_NAMED_MAX).map(({ part, message }) => (
            <p key={part}>
              <strong>Not known right now: {visible(part)}.</strong> {sentence(message)}
            </p>
          ))}
          {gaps.length > GAPS_NAMED_MAX && <p>Other parts that are missing: {gaps.length - GAPS_NAMED_MAX}.</p>}
        </Note>
      )}
      {children(data)}
    </LacksRows.Provider>
  );
}

const REJECTIONS: Readonly<Record<number, string>> = {
  403: 'You are not allowed to see this',
  404: 'Not found',
  501: 'Not available here',
};

function Rejection({ error }: { readonly error: unknown }) {
  const title = error instanceof ApiError ? REJECTIONS[error.status] : undefined;
  if (title === undefined) return <ErrorNote error={error} />;
  return (
    <div class="card" role="status">
      <Empty title={title}>{messageOf(error)}</Empty>
    </div>
  );
}

/** Says that something is loading. It appears only after a moment, so that quick responses do not flicker. */
export function Loading() {
  return (
    <p class="loading" role="status">
      Loading…
    </p>
  );
}

/**
 * Says that a list is empty, and what to do about it. If the list may be missing rows, it says instead that this is not
 * known.
 */
export function Empty({ title, children }: { readonly title: string; readonly children?: ComponentChildren }) {
  if (useContext(LacksRows)) return <p class="empty muted">Not known until the rest of the cluster answers.</p>;
  return (
    <div class="empty">
      <p>
        <strong>{title}</strong>
      </p>
      {children !== undefined && <p class="muted">{children}</p>}
    </div>
  );
}

interface NoteProps {
  readonly tone?: Tone;
  /** Whether screen readers announce the notice as soon as it appears. */
  readonly alert?: boolean;
  readonly children: ComponentChildren;
}

/** A coloured box with a notice, such as a warning. */
export function Note({ tone = 'info', alert, children }: NoteProps) {
  return (
    <div class={`note ${tone}`} role={alert ? 'alert' : undefined}>
      <div>{children}</div>
    </div>
  );
}

/** Shows the message of an error; nothing if the error is undefined. */
export function ErrorNote({ error }: { readonly error: unknown }) {
  if (error === undefined) return null;
  return (
    <Note tone="bad" alert>
      {messageOf(error)}
    </Note>
  );
}

export function messageOf(error: unknown): string {
  return sentence(error instanceof Error ? error.message : String(error));
}
