/**
 * The encryption of sensitive properties in Confluent's registry. The formats are those of Google's Tink:
 *
 *   sealed     nonce (12 bytes), AES-128-GCM, tag (16 bytes)
 *   keyset     {"encryptedKeyset": base64 of a Keyset, sealed with HKDF-SHA-256 of the secret}
 *   property   base64 of the byte 1, the id of a key (4 bytes), and the value, sealed with that key
 */
import { hkdfSync } from 'node:crypto';
import { present } from '@moldau/base';
import { type Client, json, MoldauError, string } from '@moldau/client';
import { sealBytes, unsealBytes } from '@moldau/host';
import { parseSchema } from '@moldau/schemas';
import { z } from 'zod';

const [KEY_BYTES, PREFIX_BYTES] = [16, 5];
const KEYSET_PROTO = `syntax = "proto3";
  message Keyset { uint32 primary = 1; repeated Key keys = 2; }
  message Key { Data data = 1; uint32 id = 3; }
  message Data { Aes aes = 2; }
  message Aes { bytes key = 3; }`;
const STORED = z.object({ encryptedKeyset: z.string() });
const KEYSET = z.object({
  primary: z.int(),
  keys: z.array(z.object({ id: z.int(), data: z.object({ aes: z.object({ key: z.base64() }) }) })),
});

export interface EncoderOptions {
  /** Confluent's `metadata.encoder.secret`. */
  readonly secret: string;
  /** Confluent's `metadata.encoder.topic`. Default `_schema_encoders`. */
  readonly topic?: string | undefined;
}

export interface MetadataCipher {
  encrypt(value: string): string;
  /** Returns undefined if no key of the keyset fits. */
  decrypt(stored: string): string | undefined;
}

/** Reads the keys that Confluent's registry has stored. @throws MoldauError */
export async function readCipher(
  client: Client,
  { secret, topic = '_schema_encoders' }: EncoderOptions,
): Promise<MetadataCipher> {
  const reject = (problem: string) => new MoldauError('INVALID_CONFIG', `the topic ${topic} ${problem}`, { topic });
  await using consumer = client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    until: 'end',
    key: string(),
    value: json(),
  });
  let sealed: string | undefined;
  for await (const { key, value } of consumer)
    if (key === 'default') sealed = STORED.safeParse(value).data?.encryptedKeyset;
  if (sealed === undefined) throw reject('has no keys for metadata: name their topic, or start without the secret');
  const keyset = unsealBytes(Buffer.from(sealed, 'base64'), {
    key: Buffer.from(hkdfSync('sha256', secret, '', '', KEY_BYTES)),
  });
  if (keyset === undefined)
    throw reject('has keys that the secret does not open: give the latest metadata.encoder.secret');
  return cipherOf(KEYSET.parse(parseSchema({ type: 'PROTOBUF', text: KEYSET_PROTO }).decode(keyset)));
}

function cipherOf({ primary, keys }: z.infer<typeof KEYSET>): MetadataCipher {
  const prefixOf = (id: number): string => `01${id.toString(16).padStart(8, '0')}`;
  const byPrefix = new Map(keys.map(({ id, data }) => [prefixOf(id), Buffer.from(data.aes.key, 'base64')]));
  const primaryKey = present(byPrefix.get(prefixOf(primary)), 'the primary key');
  return {
    encrypt(value) {
      const sealed = sealBytes(Buffer.from(value), { key: primaryKey });
      return Buffer.concat([Buffer.from(prefixOf(primary), 'hex'), sealed]).toString('base64');
    },
    decrypt(stored) {
      const bytes = Buffer.from(stored, 'base64');
      const key = byPrefix.get(bytes.toString('hex', 0, PREFIX_BYTES));
      return key && unsealBytes(bytes.subarray(PREFIX_BYTES), { key })?.toString();
    },
  };
}
