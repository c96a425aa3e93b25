import path from 'node:path';

/** Entry file of the thread of a task. It is TypeScript in a checkout and JavaScript in a built package. */
export const TASK_ENTRY_FILE: string = path.join(
  import.meta.dirname,
  'task-thread',
  `main${path.extname(import.meta.filename)}`,
);
