import process from 'node:process';

/** An `import` would read the module's getters for WebSockets, which load all of undici: 50 ms at each start. */
export const http: typeof import('node:http') = process.getBuiltinModule('node:http');
