/** The settings of change capture, in the form that its parts use. */

import type { SourceContext } from '@moldau/connect';
import type { Gap } from '../services/gap.ts';
import type { Server } from '../sql/server.ts';
import type { FormatModes } from './column-format.ts';
import type { Mask } from './masks.ts';

export type Context = Omit<SourceContext<unknown>, 'config'>;

export interface Named {
  readonly schema: string;
  readonly name: string;
}

export interface CaptureRules extends Selection {
  readonly server: Server;
  readonly slot: string;
  readonly failover: 'auto' | 'true' | 'false';
  readonly publication: {
    readonly name: string;
    readonly mode: 'filtered' | 'all_tables' | 'no_tables' | 'disabled';
    readonly isViaRoot: boolean;
  };
  readonly snapshot: 'initial' | 'no_data' | 'initial_only' | 'when_needed' | 'always';
  readonly skipped: readonly string[];
  readonly skipsUnchanged: boolean;
  readonly batchChangesMax: number;
  /** The query and the topic are empty if there is none. */
  readonly heartbeat: { readonly intervalMs: number; readonly query: string; readonly topic: string };
  /** Time between two looks at the tables and at the slot. */
  readonly checkIntervalMs: number;
  readonly topicPrefix: string;
  readonly version: string;
  readonly modes: FormatModes;
  readonly hasTombstones: boolean;
  topicOf(table: Named): string;
  /** Throws unless the gaps are accepted. */
  stopAt(gaps: readonly Gap[]): void;
}

/** What the patterns of the settings say about tables and columns. */
export interface Selection {
  /** Whether an include list is set. Otherwise a publication of the user's selects the tables. */
  readonly hasIncludeList: boolean;
  /** Patterns that are a mistake if they match no table or column. */
  readonly expected: Readonly<Record<'tables' | 'columns', readonly Pattern[]>>;
  isCaptured(table: Named): boolean;
  isExcluded(table: Named): boolean;
  /** Whether `table.include.list` spells out its name. */
  isListed(table: Named): boolean;
  isInSnapshot(table: Named): boolean;
  /** Returns those of the columns that `message.key.columns` names, in its order. */
  customKeyOf(table: Named, columns: readonly string[]): string[];
  /** These three take `schema.table.column`. */
  isColumnWanted(name: string): boolean;
  isColumnHidden(name: string): boolean;
  maskOf(name: string): Mask | undefined;
}

export interface Pattern {
  readonly setting: string;
  readonly text: string;
  matches(name: string): boolean;
}

/** Returns the name of a table, or of its column, as the patterns of the settings match it. */
export function dottedName({ schema, name }: Named, column?: string): string {
  return column === undefined ? `${schema}.${name}` : `${schema}.${name}.${column}`;
}
