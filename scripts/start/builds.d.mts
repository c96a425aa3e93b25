/** The types of what TypeScript imports from `builds.mjs`. */
export const COMMIT_FILE: string;
export function commitOf(root: string): string | undefined;
export function stampCommit(root: string): void;
export function hashSources(root: string): string;
export function packageFolders(root: string): string[];
