import path from 'node:path';

/** The file that Node runs for `moldau`, in a checkout or in a built package. */
export const COMMAND_ENTRY_FILE: string = path.join(
  import.meta.dirname,
  import.meta.filename.endsWith('.ts') ? 'main.ts' : 'moldau.js',
);
