import type { WireVersion } from './plan.ts';
import type { WireWriter } from './wire-writer.ts';

/** Writes one value. The value comes from our own code, so a value of the wrong type is a bug. */
export type Encode = (writer: WireWriter, value: unknown) => void;

/** The facts that an encoder needs about its field. */
export interface Place {
  readonly wire: WireVersion;
  readonly nullable: boolean;
  /** Name of the field in error messages. */
  readonly path: string;
}

/** Writes the length of bytes or the element count of an array; -1 for null. */
export function writeCount(writer: WireWriter, { flexible }: WireVersion, count: number): void {
  if (flexible) writer.unsignedVarint(count + 1);
  else writer.int32(count);
}
