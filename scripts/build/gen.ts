// Writes all generated code and the page of settings.
import './gen-proto.ts';
import './gen-wasm.ts';
import './gen-well-known.ts';

// The settings import the code that was just written, so they load only now.
await import('./gen-settings.ts');
