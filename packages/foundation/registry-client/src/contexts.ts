/** A subject of the context `.shop` is called `:.shop:orders-value`, and one of the default context only `orders-value`. */

/** The context of a subject that names none. */
export const DEFAULT_CONTEXT = '.';

/** Returns the context of a subject, and its name there. */
export function split(subject: string): { readonly context: string; readonly name: string } {
  if (!subject.startsWith(':.')) return { context: DEFAULT_CONTEXT, name: subject };
  const end = subject.indexOf(':', 1);
  if (end < 0) return { context: subject.slice(1), name: '' };
  return { context: subject.slice(1, end), name: subject.slice(end + 1) };
}

/** Returns the context of a subject. */
export function contextOf(subject: string): string {
  return split(subject).context;
}

/** Returns the one spelling of a subject or scope. A name without a context is in `context`. */
export function qualified(subject: string, context: string = DEFAULT_CONTEXT): string {
  const parts = subject.startsWith(':.') ? split(subject) : { context, name: subject };
  const isPlain = parts.context === DEFAULT_CONTEXT && !parts.name.startsWith(':.');
  return isPlain ? parts.name : `:${parts.context}:${parts.name}`;
}
