import type { KeyHistory, KeyRecord } from '@moldau/gateway';
import { ApiError, get } from '../api/request.ts';
import { encoded, type Query, queryOf } from '../state/address.ts';
import { ROWS_MAX } from './search-state.ts';

/**
 * Returns the next records of a key from the index of its topic; undefined if the topic or the cluster has none. It tries
 * the reads, because a viewer who may read a topic need not be allowed to see its configs.
 * @throws ApiError
 */
export async function keyPage(topic: string, query: Query, signal: AbortSignal): Promise<KeyHistory | undefined> {
  const path = encoded`/topics/${topic}/keys`;
  try {
    return await get<KeyHistory>(`${path}/history${queryOf({ ...query, max_records: ROWS_MAX })}`, signal);
  } catch (error) {
    if (!isUnsupported(error)) throw error;
  }
  try {
    return { records: [await get<KeyRecord>(path + queryOf(query), signal)], has_more: false };
  } catch (error) {
    if (error instanceof ApiError && error.code === 'KEY_NOT_FOUND') return { records: [], has_more: false };
    if (isUnsupported(error)) return undefined;
    throw error;
  }
}

function isUnsupported(error: unknown): boolean {
  return error instanceof ApiError && (error.code === 'INVALID_REQUEST' || error.code === 'UNSUPPORTED_VERSION');
}
