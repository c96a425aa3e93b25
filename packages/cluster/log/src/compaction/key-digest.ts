import { assert, type Random } from '@moldau/base';

const SECRET_BYTES = 16;

/** Rounds of SipHash-2-4 for each word of the key, and for each half of the digest. */
const COMPRESSION_ROUNDS = 2;
const FINAL_ROUNDS = 4;

/**
 * Computes 128-bit digests of record keys with SipHash-2-4 (Aumasson and Bernstein, 2012). The secret is random for
 * each pass of the cleaner. Two of a billion keys therefore have the same digest with a probability of 10^-21, and no
 * client can look for such keys. An unkeyed digest would have to be cryptographic, which takes 80 times as long here.
 */
export class KeyDigest {
  /** The digest of the last {@link update}, as four words. A result object per key would cost more than the digest. */
  readonly words: Int32Array = new Int32Array(4);
  readonly #start: Int32Array;
  /** SipHash's state v0 to v3, each as its upper and its lower half. */
  readonly #state = new Int32Array(8);

  constructor(secret: Uint8Array) {
    assert(secret.length === SECRET_BYTES, 'the secret of a digest has 16 bytes', { length: secret.length });
    const view = new DataView(secret.buffer, secret.byteOffset, SECRET_BYTES);
    const [low0, high0, low1, high1] = [0, 4, 8, 12].map((at) => view.getInt32(at, true));
    const halves = [high0, low0, high1, low1, high0, low0, high1, low1].map((half = 0) => half);
    const constants = [
      0x736f_6d65, 0x7073_6575, 0x646f_7261, 0x6e64_6f6d, 0x6c79_6765, 0x6e65_7261, 0x7465_6462, 0x7974_6573,
    ];
    this.#start = Int32Array.from(constants, (constant, index) => constant ^ (halves[index] ?? 0));
    // SipHash with a digest of 128 bits starts with this change of v1.
    this.#start[3] = (this.#start[3] ?? 0) ^ 0xee;
  }

  static random(random: Random): KeyDigest {
    return new KeyDigest(random.bytes(SECRET_BYTES));
  }

  /** Sets {@link words} to the digest of the key. */
  update(key: Uint8Array): void {
    const { length } = key;
    const wholeEnd = length - (length % 8);
    this.#state.set(this.#start);
    for (let at = 0; at < wholeEnd; at += 8) this.#compress(wordAt(key, at + 4), wordAt(key, at));
    // The last word has the remaining bytes and, in its highest byte, the length.
    let [high, low] = [length << 24, 0];
    for (let at = wholeEnd; at < length; at++) {
      const index = at - wholeEnd;
      if (index < 4) low |= (key[at] ?? 0) << (8 * index);
      else high |= (key[at] ?? 0) << (8 * (index - 4));
    }
    this.#compress(high, low);
    this.#finish(5, 0xee, 0);
    this.#finish(3, 0xdd, 2);
  }

  #compress(high: number, low: number): void {
    const state = this.#state;
    state[6] = (state[6] ?? 0) ^ high;
    state[7] = (state[7] ?? 0) ^ low;
    this.#rounds(COMPRESSION_ROUNDS);
    state[0] = (state[0] ?? 0) ^ high;
    state[1] = (state[1] ?? 0) ^ low;
  }

  /** Computes 64 of the 128 bits of the digest. */
  #finish(half: number, constant: number, word: number): void {
    const state = this.#state;
    state[half] = (state[half] ?? 0) ^ constant;
    this.#rounds(FINAL_ROUNDS);
    this.words[word] = (state[0] ?? 0) ^ (state[2] ?? 0) ^ (state[4] ?? 0) ^ (state[6] ?? 0);
    this.words[word + 1] = (state[1] ?? 0) ^ (state[3] ?? 0) ^ (state[5] ?? 0) ^ (state[7] ?? 0);
  }

  /** Runs rounds of SipHash. It keeps the state in local variables, which takes a third of the time. */
  #rounds(count: number): void {
    const state = this.#state;
    let h0 = state[0] ?? 0;
    let l0 = state[1] ?? 0;
    let h1 = state[2] ?? 0;
    let l1 = state[3] ?? 0;
    let h2 = state[4] ?? 0;
    let l2 = state[5] ?? 0;
    let h3 = state[6] ?? 0;
    let l3 = state[7] ?? 0;
    let swap = 0;
    for (let round = 0; round < count; round++) {
      // v0 += v1; v1 = rotate(v1, 13) ^ v0; v0 = rotate(v0, 32)
      l0 = (l0 + l1) | 0;
      h0 = (h0 + h1 + (l0 >>> 0 < l1 >>> 0 ? 1 : 0)) | 0;
      swap = h1;
      h1 = ((h1 << 13) | (l1 >>> 19)) ^ h0;
      l1 = ((l1 << 13) | (swap >>> 19)) ^ l0;
      swap = h0;
      h0 = l0;
      l0 = swap;
      // v2 += v3; v3 = rotate(v3, 16) ^ v2
      l2 = (l2 + l3) | 0;
      h2 = (h2 + h3 + (l2 >>> 0 < l3 >>> 0 ? 1 : 0)) | 0;
      swap = h3;
      h3 = ((h3 << 16) | (l3 >>> 16)) ^ h2;
      l3 = ((l3 << 16) | (swap >>> 16)) ^ l2;
      // v0 += v3; v3 = rotate(v3, 21) ^ v0
      l0 = (l0 + l3) | 0;
      h0 = (h0 + h3 + (l0 >>> 0 < l3 >>> 0 ? 1 : 0)) | 0;
      swap = h3;
      h3 = ((h3 << 21) | (l3 >>> 11)) ^ h0;
      l3 = ((l3 << 21) | (swap >>> 11)) ^ l0;
      // v2 += v1; v1 = rotate(v1, 17) ^ v2; v2 = rotate(v2, 32)
      l2 = (l2 + l1) | 0;
      h2 = (h2 + h1 + (l2 >>> 0 < l1 >>> 0 ? 1 : 0)) | 0;
      swap = h1;
      h1 = ((h1 << 17) | (l1 >>> 15)) ^ h2;
      l1 = ((l1 << 17) | (swap >>> 15)) ^ l2;
      swap = h2;
      h2 = l2;
      l2 = swap;
    }
    state[0] = h0;
    state[1] = l0;
    state[2] = h1;
    state[3] = l1;
    state[4] = h2;
    state[5] = l2;
    state[6] = h3;
    state[7] = l3;
  }
}

/** Reads a 32-bit word in little-endian order. */
function wordAt(bytes: Uint8Array, at: number): number {
  return (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
}
