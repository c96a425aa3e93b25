import path from 'node:path';

/** Entry file of the thread that runs the filters of a scan. It is TypeScript in a checkout and JavaScript in a built package. */
export const FILTER_ENTRY_FILE: string = path.join(
  import.meta.dirname,
  'filter-thread',
  `main${path.extname(import.meta.filename)}`,
);
