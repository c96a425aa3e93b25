/** What a caller asks of a decoder. */
export interface Decoding {
  /** A larger result is an ExpansionError. */
  readonly bytesMax: number;
  /** Memory of at most `bytesMax` in which the result may lie. */
  readonly buffer?: Uint8Array;
  /** Whether bytes are also rejected if this decoder could read them, but not the decoders of other clients. */
  readonly isStrict?: boolean;
}
