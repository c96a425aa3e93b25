import { expect, test } from 'vitest';
import { sealBytes, unsealBytes } from '../src/sealed-bytes.ts';

test.each([
  [16, '0388dace60b6a392f328c2b971b2fe78', 'ab6e47d42cec13bdf53a67b21257bddf'],
  [32, 'cea7403d4d606b6e074ec5d3baf39d18', 'd0d1c8a799996bf0265b98b5d48ab919'],
])(
  'sealed bytes: with a key of %i bytes, they are the nonce, ciphertext and tag of the GCM specification',
  (length, text, tag) => {
    const sealed = Buffer.from('00'.repeat(12) + text + tag, 'hex');
    expect(unsealBytes(sealed, { key: new Uint8Array(length) })).toEqual(Buffer.alloc(16));
  },
);

test('sealed bytes: they open only whole, with their key and their context', () => {
  const sealing = { key: new Uint8Array(32), context: 'here' };
  const sealed = sealBytes(Buffer.from('secret'), sealing);
  expect(unsealBytes(sealed, sealing)?.toString()).toBe('secret');
  expect(unsealBytes(sealed, { ...sealing, context: 'there' })).toBeUndefined();
  expect(unsealBytes(sealed, { ...sealing, key: new Uint8Array(32).fill(1) })).toBeUndefined();
  for (const end of [0, 27, -1]) expect(unsealBytes(sealed.subarray(0, end), sealing)).toBeUndefined();
});
