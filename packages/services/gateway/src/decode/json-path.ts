/** The part of JSONPath (RFC 9535) that masking rules use: names, indexes, wildcards and descendants. */

/** One step of a path, with the steps after it. */
export interface PathStep {
  /** A name of a member or an index of an array. Undefined selects all. */
  readonly selector: string | number | undefined;
  /** Whether the step applies at any depth (`..`). */
  readonly isDescendant: boolean;
  readonly next: PathStep | undefined;
}

const STEP = /(?:(\.\.?)([^.[\]\s'"]+)|(\.\.)?\[(?:(\*|\d{1,9})|'([^']*)'|"([^"]*)")\])/y;

/** Returns the first step of a path such as `$.lines[*].card`; undefined if the text is no path, or has no step. */
export function parseJsonPath(path: string): PathStep | undefined {
  if (!path.startsWith('$')) return undefined;
  const steps: Omit<PathStep, 'next'>[] = [];
  for (STEP.lastIndex = 1; STEP.lastIndex < path.length; ) {
    const match = STEP.exec(path);
    if (match === null) return undefined;
    const [, dots, name, dotsOfBracket, index, single, double] = match;
    const isWildcard = (name ?? index) === '*';
    steps.push({
      selector: isWildcard ? undefined : (name ?? single ?? double ?? Number(index)),
      isDescendant: (dots ?? dotsOfBracket) === '..',
    });
  }
  return steps.reduceRight<PathStep | undefined>((next, step) => ({ ...step, next }), undefined);
}
