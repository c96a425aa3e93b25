import path from 'node:path';

/** The shipped connectors as an item of a worker's `plugins`. It is TypeScript in a checkout and JavaScript in a built package. */
export const CONNECTORS_ENTRY_FILE: string = path.join(
  import.meta.dirname,
  'shipped',
  `main${path.extname(import.meta.filename)}`,
);
