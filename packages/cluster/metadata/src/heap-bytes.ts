const SLOT_BYTES = 8;
const TEXT_BYTES = 16;
/** V8 stores a text in up to two bytes for each UTF-16 unit. */
const CHARACTER_BYTES = 2;
const OBJECT_BYTES = 32;
/** An empty map has a table already, and an empty byte array has a buffer. */
const CONTAINER_BYTES = 192;

/** Returns the memory that the characters of a text may take. */
export function textBytes(text: string): number {
  return CHARACTER_BYTES * text.length;
}

/** Estimates the memory of plain data: texts, numbers, bytes, arrays, maps and objects of them, without cycles. */
export function heapBytesOf(value: unknown): number {
  if (typeof value === 'string') return TEXT_BYTES + textBytes(value);
  if (typeof value !== 'object' || value === null) return 0;
  if (value instanceof Uint8Array) return CONTAINER_BYTES + value.length;
  const isMap = value instanceof Map;
  let bytes = isMap ? CONTAINER_BYTES : OBJECT_BYTES;
  for (const part of isMap ? value : Object.values(value)) bytes += SLOT_BYTES + heapBytesOf(part);
  return bytes;
}
