/** What a scan and the thread of its filters say to each other. */
import type { SchemaName } from '../../decode/frame.ts';
import type { MaskRule } from '../../decode/masking.ts';
import type { FoundSource } from '../../decode/schema-finder.ts';
import type { RecordPack } from '../record-pack.ts';
import type { ScanQuery } from '../shapes.ts';

/** The filters of a query. A match passes all that are given. */
export type Filters = Pick<ScanQuery, 'text' | 'pattern' | 'cel' | 'in' | 'match_case'>;

export interface FilterSettings {
  readonly filters: Filters;
  readonly topic: string;
  readonly rules: readonly MaskRule[];
  /** Whether the scan meets the last record of a pack first. */
  readonly isBackward: boolean;
}

export const VERDICT = { other: 0, match: 1, failed: 2 } as const;

export interface FilterResult {
  /** One of {@link VERDICT} for each record. */
  readonly verdicts: Uint8Array;
  /** The reasons of the first failures, by the index of the record. */
  readonly errors: ReadonlyMap<number, string>;
}

/**
 * The thread writes the index of the record that it works on into shared memory, and this value between packs and while
 * it waits for a schema. A thread that is stuck cannot send a message.
 */
export const NO_RECORD = -1;

export type ToThread =
  | { readonly kind: 'begin'; readonly settings: FilterSettings }
  | { readonly kind: 'judge'; readonly pack: RecordPack; readonly partition: number }
  | { readonly kind: 'schema'; readonly source: FoundSource };

export type FromThread =
  | { readonly kind: 'needs-schema'; readonly name: SchemaName }
  | ({ readonly kind: 'judged'; readonly pack: RecordPack } & FilterResult);
