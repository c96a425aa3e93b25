/**
 * WebAssembly, where the process can have it. It cannot with `--jitless`, on a processor without SIMD, or if `ulimit -v`
 * leaves no room for the addresses that each memory reserves.
 */

export interface WasmMemory {
  readonly buffer: ArrayBuffer;
}

// Only TypeScript's library for browsers declares this global.
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object) => { readonly exports: unknown };
  readonly Memory: new (pages: { readonly initial: number; readonly maximum: number }) => WasmMemory;
  readonly CompileError: new () => Error;
};

/** Returns the exports of a module from `gen/`, or undefined in a process without WebAssembly. */
export function loadWasm<Exports>(base64: string): Exports | undefined {
  return ifPossible(
    () => new WebAssembly.Instance(new WebAssembly.Module(Buffer.from(base64, 'base64'))).exports as Exports,
  );
}

/** Returns a memory of pages of 64 KiB, or undefined in a process without WebAssembly. */
export function wasmMemory(pages: number): WasmMemory | undefined {
  return ifPossible(() => new WebAssembly.Memory({ initial: pages, maximum: pages }));
}

function ifPossible<T>(create: () => T): T | undefined {
  if (typeof WebAssembly === 'undefined') return undefined;
  try {
    return create();
  } catch (error) {
    if (error instanceof WebAssembly.CompileError || error instanceof RangeError) return undefined;
    throw error;
  }
}
