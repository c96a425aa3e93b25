import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { SinkRecord } from '@moldau/connect';
import { type RecordForm, recordJson } from '../services/payload.ts';

export interface ObjectContent {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly extension: string;
  /** The media type. */
  readonly type: string;
}

/** A record that waits for its object. */
export interface Row<T> {
  readonly data: T;
  /** The size of the object without compression. */
  readonly bytes: number;
  /** Rows with different layouts cannot share an object. */
  readonly layout: string;
}

export interface ObjectFormat<T> {
  /** Returns undefined for a record that is left out. Throws `DataError`. */
  row(record: SinkRecord): Row<T> | undefined;
  content(rows: readonly T[]): Promise<ObjectContent>;
}

/** One line of JSON for each record. */
export function jsonLines(form: RecordForm, isCompressed: boolean): ObjectFormat<string> {
  return {
    row(record) {
      const data = recordJson(record, form);
      return data === undefined ? undefined : { data, bytes: Buffer.byteLength(data) + 1, layout: '' };
    },
    async content(lines) {
      const bytes = Buffer.from(`${lines.join('\n')}\n`);
      return isCompressed
        ? { bytes: await promisify(gzip)(bytes), extension: 'json.gz', type: 'application/gzip' }
        : { bytes, extension: 'json', type: 'application/x-ndjson' };
    },
  };
}
