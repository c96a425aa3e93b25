import { inParts } from './call.ts';

const NAMES_MAX = 5;

/** Returns the first names for a message, and the number of the others. */
export function someNames(names: readonly string[]): string {
  const others = names.length - NAMES_MAX;
  return names.slice(0, NAMES_MAX).join(', ') + (others > 0 ? ` and ${others} more` : '');
}

/** Returns all the names, sorted, in lists that are each short enough for a message. */
export function nameLists(names: readonly string[]): string[] {
  return inParts(names.toSorted(), NAMES_MAX).map((part) => part.join(', '));
}
