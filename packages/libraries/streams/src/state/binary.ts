/** Bytes as a string with one character each. Unlike an array it is a key of a `Map`, and `<` gives the byte order. */
export type Binary = string;

/** Far below the number of arguments that overflows the stack. */
const CHUNK_BYTES = 8192;

/** Returns the string of some bytes. */
export function toBinary(bytes: Uint8Array): Binary {
  // Spreading a typed array takes several times as long.
  if (bytes.length <= CHUNK_BYTES) return Reflect.apply(String.fromCharCode, undefined, bytes);
  let binary = '';
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) binary += toBinary(bytes.subarray(at, at + CHUNK_BYTES));
  return binary;
}

/** The inverse of `toBinary`. */
export function fromBinary(binary: Binary): Uint8Array {
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}
