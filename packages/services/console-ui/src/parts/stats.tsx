import { type ComponentChildren, Fragment } from 'preact';
import type { Tone } from './badge.tsx';
import { LastKnown } from './last-known.tsx';

/** A strip of {@link Stat}s. */
export function Stats({ children }: { readonly children: ComponentChildren }) {
  return <dl class="card stats">{children}</dl>;
}

interface StatProps {
  readonly label: string;
  readonly tone?: Tone | undefined;
  /** When a figure that is out of date was last known, in Unix ms. */
  readonly knownAtMs?: number | undefined;
  readonly detail?: ComponentChildren;
  readonly children: ComponentChildren;
}

/** One large figure. */
export function Stat({ label, tone, knownAtMs, detail, children }: StatProps) {
  return (
    <div class="stat">
      <dt>{label}</dt>
      <dd class={`stat-value ${knownAtMs === undefined ? (tone ?? '') : 'old'}`}>{children}</dd>
      {knownAtMs !== undefined && (
        <dd>
          <LastKnown atMs={knownAtMs} />
        </dd>
      )}
      {detail !== undefined && <dd class="muted small">{detail}</dd>}
    </div>
  );
}

/** A list of labels with their values. A label whose value is undefined is left out. */
export function Facts({ facts }: { readonly facts: Readonly<Record<string, ComponentChildren>> }) {
  return (
    <dl class="facts">
      {Object.entries(facts)
        .filter(([, value]) => value !== undefined)
        .map(([label, value]) => (
          <Fragment key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
    </dl>
  );
}
