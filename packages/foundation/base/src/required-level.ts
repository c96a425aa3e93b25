/** The command that raises `metadata.version`. */
export const RAISE_LEVEL_COMMAND = 'npx moldau cluster metadata-version raise';

/** The end of every message that asks for a level of `metadata.version`: `The point needs ${requiredLevel(19)}`. */
export function requiredLevel(level: number): string {
  return `level ${level} of metadata.version. Upgrade all nodes, then raise it: ${RAISE_LEVEL_COMMAND}`;
}
