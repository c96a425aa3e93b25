/** The query of a scan, and the data of its events. */
import { z } from '@hono/zod-openapi';
import { parseIsoTime } from '@moldau/base';
import { checkUnixMs, flag, wholeNumber } from '../app/parameters.ts';
import { PATTERN_LENGTH_MAX } from '../decode/pattern.ts';
import { DecodedRecord, FormatQuery } from '../decode/shapes.ts';
import {
  FILTER_LENGTH_MAX,
  SCAN_RECORDS_DEFAULT,
  SCAN_RECORDS_MAX,
  SCAN_SECONDS_DEFAULT,
  SCAN_SECONDS_MAX,
} from './limits.ts';

export const ORDERS = ['oldest', 'newest', 'live'] as const;
export type ScanOrder = (typeof ORDERS)[number];

const PARTITION_LIST = /^\d{1,9}(-\d{1,9})?(,\d{1,9}(-\d{1,9})?)*$/;

function time(description: string) {
  const message = 'must be Unix time in ms, or a time from 1970 on such as 2026-05-12T14:30:00Z';
  return z
    .string()
    .superRefine((text, context) => checkUnixMs(Number(text), context))
    .transform((text) => (/^\d{1,15}$/.test(text) ? Number(text) : parseIsoTime(text)?.unixMs))
    .pipe(z.number(message).min(0, message))
    .optional()
    .openapi({ type: 'string', description: `${description} Unix time in ms, or ISO 8601.` });
}

function filter(lengthMax: number, description: string) {
  return z
    .string()
    .min(1)
    .max(lengthMax, `must have at most ${lengthMax} characters`)
    .optional()
    .openapi({ description });
}

export const ScanQuery = FormatQuery.extend({
  order: z.enum(ORDERS).default('oldest').openapi({
    description: '`oldest` and `newest` end with the records that exist at the start. `live` waits for new ones.',
  }),
  partitions: z
    .string()
    .regex(PARTITION_LIST, 'must be numbers and ranges such as 0,2,5-9')
    .optional()
    .openapi({ description: 'Default all.', example: '0,2,5-9' }),
  offset: wholeNumber().optional().openapi({ description: 'The first offset in the order, in each partition.' }),
  since: time('Leaves out what lies before the first record of this time or a later one.'),
  until: time('Leaves out what lies from the first record of a later time on.'),
  cursor: z.string().optional().openapi({
    description: 'Continues a scan. It replaces order, partitions, offset, since and until. Last-Event-ID replaces it.',
  }),
  isolation: z.enum(['read-committed', 'read-uncommitted']).default('read-committed'),
  text: filter(FILTER_LENGTH_MAX, 'Finds records that contain this text.'),
  pattern: filter(PATTERN_LENGTH_MAX, 'Finds records with a match of this regular expression of RE2.'),
  cel: filter(FILTER_LENGTH_MAX, 'Finds records for which this CEL expression is true.'),
  in: z
    .array(z.enum(['key', 'value', 'headers']))
    .default(['key', 'value', 'headers'])
    .openapi({ description: 'Where `text` and `pattern` look.' }),
  match_case: flag().default(false),
  limit: wholeNumber(1, SCAN_RECORDS_MAX)
    .default(SCAN_RECORDS_DEFAULT)
    .openapi({ description: 'The most records to send; with `live`, in each second.' }),
  count: flag().default(false).openapi({ description: 'Goes on after `limit`, and only counts the other matches.' }),
  max_seconds: wholeNumber(1, SCAN_SECONDS_MAX).default(SCAN_SECONDS_DEFAULT),
  max_bytes: wholeNumber(1).optional().openapi({ description: 'Ends the scan when it has read about so many bytes.' }),
});
export type ScanQuery = z.infer<typeof ScanQuery>;

const Offsets = z.object({ partition_id: z.int(), start_offset: z.int(), end_offset: z.int() });

export const ScanProgress = z
  .object({
    cursor: z
      .string()
      .openapi({ description: 'Continues after all that was sent or counted. It is also the event id.' }),
    scanned_records: z.int(),
    scanned_bytes: z.int().openapi({ description: 'Of keys, values and the values of headers, not compressed.' }),
    matched_records: z.int(),
    dropped_records: z.int().openapi({ description: 'Matches beyond `limit`, which were counted and not sent.' }),
    filter_errors: z.int().openapi({ description: 'Records that the filter could not judge. They are no matches.' }),
    share_done: z.number().nullable().openapi({ description: 'From 0 to 1, across continuations; null for `live`.' }),
    elapsed_ms: z.int(),
  })
  .openapi('ScanProgress', { description: 'The event `progress`. The counts begin at 0 in each request.' });
export type ScanProgress = z.infer<typeof ScanProgress>;

export const ScanStart = ScanProgress.extend({
  partitions: z.array(Offsets).openapi({ description: 'What the chosen partitions have.' }),
  notices: z.array(z.string()).openapi({ description: 'Records that the scan cannot show, and why.' }),
  limits: z.object({ records: z.int(), seconds: z.int(), bytes: z.int().nullable() }),
}).openapi('ScanStart', { description: 'The event `start`, which is the first.' });
export type ScanStart = z.infer<typeof ScanStart>;

export const FilterError = z.object({ partition_id: z.int(), offset: z.int(), message: z.string() });
export type FilterError = z.infer<typeof FilterError>;

export const ScanRecords = ScanProgress.extend({
  records: z.array(DecodedRecord),
  errors: z.array(FilterError).openapi({ description: 'The first failures of the filter.' }),
}).openapi('ScanRecords', { description: 'The event `records`.' });
export type ScanRecords = z.infer<typeof ScanRecords>;

export const ScanEnd = ScanProgress.extend({
  reason: z.enum(['done', 'records', 'seconds', 'bytes', 'stopped', 'failed']).openapi({
    description: 'All was read; a limit was reached; the server stops; or a failure. Only `done` leaves nothing.',
  }),
  message: z.string(),
}).openapi('ScanEnd', { description: 'The event `end`, which is the last.' });
export type ScanEnd = z.infer<typeof ScanEnd>;

/** The events of a scan. */
export type ScanEvent =
  | { readonly event: 'start'; readonly data: ScanStart }
  | { readonly event: 'progress'; readonly data: ScanProgress }
  | { readonly event: 'records'; readonly data: ScanRecords }
  | { readonly event: 'end'; readonly data: ScanEnd };
