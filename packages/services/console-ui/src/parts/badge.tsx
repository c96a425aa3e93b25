import type { ComponentChildren } from 'preact';

/** The colour of a badge or a notice, named by its meaning. The text always says the same as the colour. */
export type Tone = 'plain' | 'info' | 'good' | 'warn' | 'bad';

/** A small coloured label that gives a state or a property in a word or two. */
export function Badge({
  tone = 'plain',
  children,
}: {
  readonly tone?: Tone | undefined;
  readonly children: ComponentChildren;
}) {
  return <span class={`badge ${tone}`}>{children}</span>;
}
