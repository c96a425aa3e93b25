import type { ComponentChildren } from 'preact';

/** The meaning of a colour. The text beside it always says the same. */
export type Tone = 'plain' | 'info' | 'good' | 'warn' | 'bad';

/** A state or a property in a word or two. */
export function Badge({
  tone = 'plain',
  children,
}: {
  readonly tone?: Tone | undefined;
  readonly children: ComponentChildren;
}) {
  return <span class={`badge ${tone}`}>{children}</span>;
}
