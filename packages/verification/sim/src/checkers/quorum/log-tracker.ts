import { crc32c, type MetadataOffset } from '@moldau/base';
import type { QuorumView } from '../../observation.ts';

interface Seen {
  lastIndex: MetadataOffset;
  lastTerm: number;
}

/**
 * Finds the entries of a node's metadata log that are new since the last call, so that a checker's cost depends on the
 * changes and not on the log's length. If the end of the log moved back or changed its term, the log was rewritten, and
 * all its entries count as new.
 */
export class LogTracker {
  readonly #seen = new Map<string, Seen>();

  /** Returns the new entries as the closed range `[from, to]`; the range is empty if `from > to`. */
  fresh(node: QuorumView): { readonly from: MetadataOffset; readonly to: MetadataOffset } {
    const life = `${node.nodeId}/${node.directoryId}/${node.life}`;
    const seen = this.#seen.get(life);
    const to = node.lastIndex;
    const lastTerm = node.termAt(to) ?? 0;
    this.#seen.set(life, { lastIndex: to, lastTerm });
    const rewritten = seen === undefined || to < seen.lastIndex || node.termAt(seen.lastIndex) !== seen.lastTerm;
    return { from: rewritten ? node.baseIndex + 1 : Math.max(seen.lastIndex, node.baseIndex) + 1, to };
  }
}

/** Returns a checksum that stands for the entry's content. */
export function entryHash(entry: { readonly kind: string; readonly payload: Uint8Array }): number {
  return crc32c(entry.payload, entry.kind.length);
}
