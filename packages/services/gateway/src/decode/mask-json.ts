/**
 * Replaces values in the text of a JSON document. The rest keeps its characters, so numbers stay exact, and a name that
 * an object has twice is masked both times. In doubt a value is hidden: a name also applies to the elements of an array,
 * and a string that has JSON in it is hidden if a path leads into it.
 */
import { stringEnd, tokenAt, valueEnd } from '@moldau/base';
import type { PathStep } from './json-path.ts';

/** What stands in the place of masked data. */
export const HIDDEN_TEXT = '[hidden]';

const NESTED_JSON = /"(?:\s|\\[nrt]|\[)*\{/y;

/** An open object or array, with the steps that apply to its children. */
interface Container {
  readonly steps: readonly PathStep[];
  /** The index of the next element; undefined in an object. */
  index: number | undefined;
}

/**
 * Returns the text without the values that the paths select. The text must be a valid JSON object or array. With
 * `hasUnions` it has no white space, and paths also pass through an object of one member: that is how Avro names the
 * branch of a union.
 */
export function maskJson(text: string, paths: readonly PathStep[], { hasUnions = false } = {}): string {
  const open: Container[] = [];
  let masked = '';
  let copied = 0;
  let steps: readonly PathStep[] | 'selected' = paths;
  for (let at = tokenAt(text, 0); at < text.length; at = tokenAt(text, at)) {
    const parent = open.at(-1);
    if (text[at] === '}' || text[at] === ']') {
      open.pop();
      at++;
      continue;
    }
    if (parent?.index !== undefined) steps = stepsOfChild(parent.steps, parent.index++);
    else if (parent !== undefined) {
      const end = stringEnd(text, at);
      const isFirst = text[at - 1] === '{';
      steps = stepsOfChild(parent.steps, JSON.parse(text.slice(at, end)));
      at = tokenAt(text, end);
      if (hasUnions && isFirst && steps !== 'selected' && text[valueEnd(text, at)] === '}')
        steps = [...new Set([...steps, ...parent.steps])];
    }
    if (steps !== 'selected' && steps.length > 0 && (text[at] === '{' || text[at] === '[')) {
      open.push({ steps, index: text[at++] === '[' ? 0 : undefined });
      continue;
    }
    const end = valueEnd(text, at);
    NESTED_JSON.lastIndex = at;
    if (steps === 'selected' || (steps.length > 0 && NESTED_JSON.test(text))) {
      masked += `${text.slice(copied, at)}"${HIDDEN_TEXT}"`;
      copied = end;
    }
    at = end;
  }
  return masked + text.slice(copied);
}

function stepsOfChild(steps: readonly PathStep[], child: string | number): readonly PathStep[] | 'selected' {
  const inner = new Set<PathStep>();
  for (const step of steps) {
    const { selector, isDescendant, next } = step;
    if (isDescendant || (typeof selector === 'string' && typeof child === 'number')) inner.add(step);
    if (selector !== undefined && selector !== child) continue;
    if (next === undefined) return 'selected';
    inner.add(next);
  }
  return [...inner];
}
