import path from 'node:path';

/** Entry file of the thread that checks schemas. It is TypeScript in a checkout and JavaScript in a built package. */
export const CHECKER_ENTRY_FILE: string = path.join(
  import.meta.dirname,
  'checker-thread',
  `main${path.extname(import.meta.filename)}`,
);
