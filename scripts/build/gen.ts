// Writes all generated code.
import './gen-proto.ts';
import './gen-wasm.ts';
