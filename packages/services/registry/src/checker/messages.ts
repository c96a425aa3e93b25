import type { SchemaSource } from '@moldau/schemas';

/** What the thread is asked to compute. */
export type Task =
  /** Gives `text`, `former` and `key` of `SchemaForms`. */
  | { readonly kind: 'forms'; readonly source: SchemaSource; readonly normalize: boolean }
  /** Gives the text for that `format`. */
  | { readonly kind: 'serialized' | 'resolved'; readonly source: SchemaSource }
  /** Gives the parts that cannot be used for data. */
  | { readonly kind: 'gaps'; readonly source: SchemaSource }
  /** Does the checks of `validateFields`, and gives the reserved names that fields have. */
  | { readonly kind: 'fields'; readonly source: SchemaSource; readonly reserved: readonly string[] }
  /** Gives the tags that a new version drops. */
  | { readonly kind: 'tags'; readonly previous: SchemaSource; readonly next: SchemaSource }
  /** Gives the incompatibilities. */
  | {
      readonly kind: 'compare';
      readonly reader: SchemaSource;
      readonly writer: SchemaSource;
      readonly policy: 'STRICT' | 'LENIENT';
    };

/** The thread sends one without texts when it is ready, and then one for each task. */
export type Outcome = { readonly texts: readonly string[] } | { readonly invalid: string };
