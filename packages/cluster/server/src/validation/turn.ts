/** The messages between a broker and its validation thread. A turn is one request, which takes a short time. */
import type { RecordError, RecordFields } from '@moldau/base';
import type { SchemaSource } from '@moldau/schemas';

/** What the registry has under an id. */
export type TurnSchema =
  | {
      /** Identifies the source, because a registry that was set up again gives its ids to other schemas. */
      readonly key: number;
      /** Sent only after the thread has said that it lacks a schema. */
      readonly source: SchemaSource | undefined;
      readonly subjects: ReadonlySet<string>;
    }
  /** Why all records with the id are rejected. */
  | { readonly problem: string };

export interface Turn extends Omit<RecordFields, 'deadlineMs'> {
  /** By id, for all fields that have one. */
  readonly schemas: ReadonlyMap<number, TurnSchema>;
}

export interface TurnError extends RecordError {
  /** Set if the reason is that the schema is not registered under this subject. */
  readonly unlisted?: { readonly id: number; readonly subject: string };
}

export type TurnResult =
  | {
      readonly kind: 'validated';
      readonly errors: readonly TurnError[];
      /** Position in `fields` up to which they are validated. */
      readonly end: number;
      /** Position of a field that has held up the thread. */
      readonly slowAt: number | undefined;
    }
  | { readonly kind: 'lacks-schema' };

/** Places in the memory that both share. It tells what a thread does that no longer answers. */
export const PROGRESS = { field: 0, isCompiling: 1 } as const;
/** The value of `PROGRESS.field` between turns. */
export const NO_FIELD = -1;
