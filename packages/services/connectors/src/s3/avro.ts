/**
 * Avro's object container file:
 *
 *   "Obj" 1, map of metadata, 16 bytes of a marker; then blocks: count of records, count of bytes, records, the marker
 */

import { randomBytes } from 'node:crypto';
import { crc32, deflateRawSync } from 'node:zlib';
import { ByteWriter, present } from '@moldau/base';
import { loadAvroEncoder } from '@moldau/connect';
import type { ObjectFormat } from './object-format.ts';

const MAGIC = 'Obj\x01';
/** Readers hold one block at a time. */
const BLOCK_RECORDS_MAX = 1000;

export async function avro(
  codec: 'null' | 'deflate' | 'snappy',
  keepsFacts: boolean,
): Promise<ObjectFormat<{ schema: string; bytes: Uint8Array }>> {
  const encode = await loadAvroEncoder({ keepsFacts });
  const { snappyCompress } = await import('hyparquet-writer/src/snappy.js');
  const compress = {
    null: (bytes: Buffer) => bytes,
    deflate: deflateRawSync,
    snappy: (bytes: Buffer) => new ByteWriter().bytes(snappyCompress(bytes)).uint32(crc32(bytes)).finish(),
  }[codec];
  return {
    row({ value, valueSchema: schema }) {
      const data = encode({ value, schema });
      return { data, bytes: data.bytes.length, layout: data.schema };
    },
    async content(rows) {
      const { schema } = present(rows[0], 'the first row of an object');
      const marker = randomBytes(16);
      const out = new ByteWriter().bytes(Buffer.from(MAGIC)).varlong(2);
      for (const text of ['avro.schema', schema, 'avro.codec', codec])
        out.varlong(Buffer.byteLength(text)).bytes(Buffer.from(text));
      out.varlong(0).bytes(marker);
      for (let start = 0; start < rows.length; start += BLOCK_RECORDS_MAX) {
        const records = rows.slice(start, start + BLOCK_RECORDS_MAX).map(({ bytes }) => bytes);
        const block = compress(Buffer.concat(records));
        out.varlong(records.length).varlong(block.length).bytes(block).bytes(marker);
      }
      return { bytes: out.finish(), extension: '.avro', type: 'application/avro' };
    },
  };
}
