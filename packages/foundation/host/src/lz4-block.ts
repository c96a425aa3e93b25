/**
 * Decodes blocks of LZ4 in WebAssembly (lz4-block.wat). The memory of the module is used again for each block:
 *
 *     | the decoded bytes | margin | the block | margin |
 */
import type { Lz4BlockDecoder } from '@moldau/base';
import { LZ4_BLOCK_BASE64 } from './gen/lz4-block.ts';
import { loadWasm, type WasmMemory } from './wasm.ts';

/** Largest block, encoded or decoded. Most clients write blocks of 64 KiB, and the format allows 4 MiB. */
const BLOCK_BYTES_MAX = 1024 * 1024;
const MARGIN_BYTES = 64;
const BLOCK_AT = BLOCK_BYTES_MAX + MARGIN_BYTES;

interface Kernel {
  readonly memory: WasmMemory;
  readonly decode: (start: number, end: number, bytesMax: number) => number;
}

let decoder: Lz4BlockDecoder | undefined;

/** Loads the module for the first block, since most processes never see one. */
export const decodeLz4Block: Lz4BlockDecoder = (block, bytesMax) => {
  decoder ??= loadDecoder();
  return decoder(block, bytesMax);
};

function loadDecoder(): Lz4BlockDecoder {
  const kernel = loadWasm<Kernel>(LZ4_BLOCK_BASE64);
  if (kernel === undefined) return () => undefined;
  const memory = new Uint8Array(kernel.memory.buffer);
  return (block, bytesMax) => {
    if (block.length > BLOCK_BYTES_MAX) return undefined;
    memory.set(block, BLOCK_AT);
    const bytes = kernel.decode(BLOCK_AT, BLOCK_AT + block.length, Math.min(bytesMax, BLOCK_BYTES_MAX));
    return bytes < 0 ? undefined : memory.subarray(0, bytes);
  };
}
