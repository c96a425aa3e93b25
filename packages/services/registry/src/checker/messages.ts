import type { SchemaSource } from '@moldau/schemas';

/** What the thread is asked to compute. */
export type Job =
  /** Gives the text to store, and the normalized text. */
  | { readonly kind: 'forms'; readonly source: SchemaSource }
  /** Gives the text for `format=serialized`. */
  | { readonly kind: 'serialized'; readonly source: SchemaSource }
  /** Gives the incompatibilities. */
  | { readonly kind: 'compare'; readonly reader: SchemaSource; readonly writer: SchemaSource };

/** The thread sends one without texts when it is ready, and then one for each job. */
export type Outcome = { readonly texts: readonly string[] } | { readonly invalid: string };
