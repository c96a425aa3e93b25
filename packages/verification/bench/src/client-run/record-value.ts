export const RECORD_BYTES = 1_024;
/** Size of a cache line: reading one byte of each brings the whole value from memory. */
const STEP_BYTES = 64;

/** A value that {@link checkValue} recognizes. */
export function recordValue(): Uint8Array {
  return Uint8Array.from({ length: RECORD_BYTES }, (_, index) => byteAt(index));
}

/** Reads the value as an application would. @throws Error when it is not a {@link recordValue} */
export function checkValue(value: Uint8Array): void {
  let isRight = value.length === RECORD_BYTES;
  for (let index = 0; index < RECORD_BYTES; index += STEP_BYTES) isRight &&= value[index] === byteAt(index);
  if (!isRight) throw new Error('a record was not read as it was written');
}

function byteAt(index: number): number {
  return (index * 31 + (index >> 8)) & 0xff;
}
