import { PatternError } from '../../decode/pattern.ts';
import { celFilter } from './cel-filter.ts';
import { type Filter, FilterFailure } from './filter-record.ts';
import { patternFilter, textFilter } from './text-filter.ts';
import type { Filters } from './thread-messages.ts';

/** Returns the filters of a query, the cheapest first. @throws FilterFailure */
export function compileFilters(filters: Filters): Filter[] {
  const { text, pattern, cel } = filters;
  try {
    return [
      ...(text === undefined ? [] : [textFilter(text, filters)]),
      ...(pattern === undefined ? [] : [patternFilter(pattern, filters)]),
      ...(cel === undefined ? [] : [celFilter(cel)]),
    ];
  } catch (error) {
    throw error instanceof PatternError ? new FilterFailure(error.message) : error;
  }
}
