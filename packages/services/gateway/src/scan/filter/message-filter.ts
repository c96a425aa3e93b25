import type { Message } from '@moldau/client';
import { type FoundSchema, frameOf, type SchemaName } from '../../decode/frame.ts';
import { Masking } from '../../decode/masking.ts';
import { SchemaFinder } from '../../decode/schema-finder.ts';
import { FilterRecord } from './filter-record.ts';
import { compileFilters } from './filters.ts';
import type { Filters } from './thread-messages.ts';

/**
 * Returns the filters of a scan as a test of single records, for the command line. It runs in the caller's thread, without
 * masks and without a registry. Both functions throw `FilterFailure`.
 */
export function messageFilter({ text, cel }: Pick<Filters, 'text' | 'cel'>): (message: Message) => Promise<boolean> {
  const filters = compileFilters({ text, cel, in: ['key', 'value', 'headers'], match_case: false });
  const finder = new SchemaFinder(undefined);
  const masking = new Masking();
  return async (message) => {
    const schemas = new Map<SchemaName, FoundSchema>();
    for (const frame of [frameOf(message, 'key'), frameOf(message, 'value')])
      if (frame !== undefined) schemas.set(frame.name, await finder.schema(frame.name));
    const place = { ...message, offset: Number(message.offset) };
    const record = new FilterRecord(place, message, { masks: masking.of(message.topic), schemas });
    return filters.every((filter) => filter(record));
  };
}
