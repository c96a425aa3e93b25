/**
 * The stored form of the coverage. Its first page is part of each offset. The others have their own partitions, and are
 * written only when tables change. Earlier versions skip both.
 */

import type { JsonObject, SourceOffset } from '@moldau/connect';
import { z } from 'zod';
import type { Coverage, CoveredTable } from './coverage.ts';
import type { Context } from './rules.ts';

/** An offset is one record, so a page has about this many characters. */
const PAGE_LENGTH = 100_000;
const FIRST_PAGE_LENGTH = 2000;

const TEXTS = z.record(z.string(), z.string());
const TABLES = z.array(
  z.object({
    schema: z.string(),
    name: z.string(),
    oid: z.number(),
    shape: z.string(),
    hidden: TEXTS,
    stamps: TEXTS,
    files: z.record(z.string(), z.number()).default({}),
    isTruncated: z.boolean().default(false),
    unread: z.array(z.number()),
    gaps: z.array(z.object({ id: z.string(), what: z.string(), lsn: z.string().optional() })).default([]),
  }),
);

export interface Pages {
  readonly first: JsonObject;
  readonly others: readonly SourceOffset[];
}

/** Returns the stored form. */
export function pagesOf({ oidMax, lacking, tables }: Coverage, server: string): Pages {
  const pages: CoveredTable[][] = [[]];
  let length = 0;
  for (const table of tables) {
    length += JSON.stringify(table).length;
    if (length > FIRST_PAGE_LENGTH + PAGE_LENGTH * (pages.length - 1)) pages.push([]);
    pages.at(-1)?.push(table);
  }
  const [first, ...others] = pages.map((own) => ({ tables: JSON.stringify(own) }));
  return {
    first: { pages: pages.length, oid_max: oidMax, lacking: lacking.join(), ...first },
    others: others.map((offset, at) => ({ partition: { server, page: at + 1 }, offset })),
  };
}

/** Returns the stored coverage, if there is one. */
export function storedCoverage(context: Pick<Context, 'offset'>, server: string): Coverage | undefined {
  const { pages, oid_max: oidMax, lacking } = context.offset({ server }) ?? {};
  if (pages === undefined) return undefined;
  const tables: CoveredTable[] = [];
  for (let page = 0; page < Number(pages); page++) {
    const { tables: json } = context.offset(page === 0 ? { server } : { server, page }) ?? {};
    if (json === undefined) break;
    try {
      tables.push(...TABLES.parse(JSON.parse(String(json))));
    } catch (cause) {
      throw new Error('The stored list of tables is invalid. Remove `pages` from the offset.', { cause });
    }
  }
  return { oidMax: Number(oidMax), lacking: String(lacking).split(',').filter(Boolean), tables };
}
