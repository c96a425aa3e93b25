import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { SinkRecord } from '@moldau/connect';

export interface ObjectContent {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** With its dot. */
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
  /** Returns undefined for a record that the user has asked to leave out. Throws `DataError`. */
  row(record: SinkRecord): Row<T> | undefined;
  content(rows: readonly T[]): Promise<ObjectContent>;
}

interface LineStyle extends Omit<ObjectContent, 'bytes'> {
  readonly separator: string;
  /** -1 is the usual level. Default: no compression. */
  readonly gzipLevel?: number | undefined;
}

export const JSON_LINES: LineStyle = { separator: '\n', extension: '.json', type: 'application/x-ndjson' };

/** One line for each record. */
export function lines(
  lineOf: (record: SinkRecord) => string | Uint8Array,
  { separator, extension, type, gzipLevel: level }: LineStyle,
): ObjectFormat<string | Uint8Array> {
  const end = Buffer.from(separator);
  return {
    row(record) {
      const data = lineOf(record);
      return { data, bytes: Buffer.byteLength(data) + end.length, layout: '' };
    },
    async content(rows) {
      const bytes = Buffer.concat(rows.flatMap((row) => [typeof row === 'string' ? Buffer.from(row) : row, end]));
      if (level === undefined) return { bytes, extension, type };
      return { bytes: await promisify(gzip)(bytes, { level }), extension: `${extension}.gz`, type: 'application/gzip' };
    },
  };
}
