/**
 * Patterns run in re2js, which takes linear time and has no lookahead. The usual lookaheads stand at the start, as in
 * `^(?!\.)(?=.*\d)rest`. Such a pattern is split into `^\.`, `^.*\d` and `^rest`, which are matched one by one.
 */

import { RE2JS, RE2JSException } from 're2js';
import { quoted, type Walk } from '../data/walk.ts';

/** Instructions of one pattern, and of all patterns of a schema. */
const PATTERN_INSTRUCTIONS_MAX = 20_000;
const SCHEMA_INSTRUCTIONS_MAX = 200_000;
/** Characters of a string times instructions of a pattern. The worst pair of this size takes about a second. */
const MATCH_WORK_MAX = 64 * 1024 * 1024;
/** That product for one step of a validation. */
const WORK_PER_STEP = 64;

/** An escape, a class, the start of a group, a repetition, or one character. */
const TOKEN = /\\[pPu]\{[^}]{0,64}\}|\\k<|\\.|\[(?:\\.|[^\]\\])*\]|\((?:\?[=!])?|\{\d+(?:,\d*)?\}|./gs;
/** What `\s` means in ECMAScript. In RE2 it is only ASCII. */
const SPACES = '\\t-\\r \\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000\\ufeff';

/** RE2 knows only the short names of Unicode's categories. */
const CATEGORIES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    Letter: 'L',
    Uppercase_Letter: 'Lu',
    Lowercase_Letter: 'Ll',
    Number: 'N',
    Decimal_Number: 'Nd',
    Mark: 'M',
    Punctuation: 'P',
    Symbol: 'S',
  }),
);

interface Part {
  readonly source: string;
  readonly mustMatch: boolean;
}

/** A regular expression of a schema. It is compiled at its first use. */
export class Pattern {
  readonly source: string;
  /** An estimate from above, made without compiling. */
  readonly instructions: number;
  #parts: readonly Part[] | string;
  #compiled: readonly RE2JS[] | undefined;

  /** @param instructionsBefore those of the earlier patterns of the schema */
  constructor(source: string, instructionsBefore: number) {
    this.source = source;
    const tokens = source.length > PATTERN_INSTRUCTIONS_MAX ? undefined : (source.match(TOKEN) ?? []);
    const instructions = tokens === undefined ? source.length : instructionsOf(tokens) + tableCost(source, tokens);
    const fits = instructions <= Math.min(PATTERN_INSTRUCTIONS_MAX, SCHEMA_INSTRUCTIONS_MAX - instructionsBefore);
    this.instructions = fits ? instructions : 0;
    if (!fits || tokens === undefined) this.#parts = 'it is too large';
    else if (tokens.some((token) => /^\\([1-9]|k<)$/.test(token))) this.#parts = 'it has a backreference';
    else this.#parts = partsOf(tokens) ?? 'it has a lookahead that does not follow a ^ at its start';
  }

  /** @throws MisfitError if the pattern cannot run, or the text is too long for it */
  matches(text: string, walk: Walk): boolean {
    const work = (text.length + 1) * this.instructions;
    if (work > MATCH_WORK_MAX) throw walk.misfit(`The string is too long for the pattern ${quoted(this.source)}.`);
    walk.spend(2 + work / WORK_PER_STEP);
    this.#compiled ??= this.#compile();
    const parts = this.#parts;
    if (typeof parts === 'string')
      throw walk.misfit(`The pattern ${quoted(this.source)} cannot be checked, because ${parts}. Simplify it.`);
    // `test` would keep up to 8 MiB of states for each pattern.
    return this.#compiled.every((compiled, index) => compiled.matcher(text).find() === parts[index]?.mustMatch);
  }

  #compile(): readonly RE2JS[] {
    if (typeof this.#parts === 'string') return [];
    try {
      return this.#parts.map(({ source }) => RE2JS.compile(RE2JS.translateRegExp(source), RE2JS.LOOKBEHINDS));
    } catch (error) {
      if (!(error instanceof RE2JSException)) throw error;
      this.#parts = 'RE2 does not have its syntax';
      return [];
    }
  }
}

/** Returns why a pattern is not a regular expression, if so. JavaScript's engine only parses it. */
export function patternProblem(source: string): string | undefined {
  try {
    // Schemas for Java and Python begin with flags such as `(?i)`.
    RegExp(source.replace(/^\(\?[ims]+\)/, '').replaceAll('(?P<', '(?<'));
    return undefined;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return error.message.slice(error.message.lastIndexOf(': ') + 2);
  }
}

function instructionsOf(tokens: readonly string[]): number {
  const around: number[] = [];
  let sum = 2;
  let last = 0;
  for (const token of tokens) {
    if (token.startsWith('(')) {
      around.push(sum);
      sum = 1;
    } else if (token === ')') {
      last = sum + 1;
      sum = (around.pop() ?? 0) + last;
    } else if (/^\{\d/.test(token)) {
      const [least = 0, most = least] = (token.match(/\d+/g) ?? []).map(Number);
      sum += last * Math.max(0, most - 1) + Math.abs(most - least);
    } else {
      last = 1;
      sum++;
    }
  }
  return around.reduce((total, part) => total + part, sum);
}

/** A class of Unicode takes as long to compile as many instructions, and a wide range without regard to case even longer. */
function tableCost(source: string, tokens: readonly string[]): number {
  const classes = source.match(/\\[pP]/g)?.length ?? 0;
  if (!/\(\?[a-zU]*i/.test(source)) return 50 * classes;
  const ranges = tokens.filter((token) => token.startsWith('[') && /\\[ux0-7]|[^ -~]/.test(token));
  return 200 * classes + 500 * (ranges.join('').match(/-/g)?.length ?? 0);
}

function partsOf(tokens: readonly string[]): Part[] | undefined {
  const parts: Part[] = [];
  let start = 1;
  let depth = 0;
  let hasAlternatives = false;
  for (const [index, token] of tokens.entries()) {
    if (isLookahead(token) && (index !== start || tokens[0] !== '^')) return undefined;
    if (token.startsWith('(')) depth++;
    else if (token === '|' && depth === 0) hasAlternatives = true;
    else if (token === ')' && --depth === 0 && isLookahead(tokens[start])) {
      parts.push({ source: `^(?:${sourceOf(tokens.slice(start + 1, index))})`, mustMatch: tokens[start] === '(?=' });
      start = index + 1;
    }
  }
  if (parts.length === 0) return [{ source: sourceOf(tokens), mustMatch: true }];
  return hasAlternatives ? undefined : [...parts, { source: `^${sourceOf(tokens.slice(start))}`, mustMatch: true }];
}

function isLookahead(token: string | undefined): boolean {
  return token === '(?=' || token === '(?!';
}

function sourceOf(tokens: readonly string[]): string {
  const translated = tokens.map((token) => {
    if (token === '\\s' || token === '\\S') return `[${token === '\\S' ? '^' : ''}${SPACES}]`;
    return token.startsWith('[') ? token.replace(/\\./gs, (found) => (found === '\\s' ? SPACES : found)) : token;
  });
  return translated
    .join('')
    .replace(
      /\\([pP])\{(?:(?:Script|sc|General_Category|gc)=)?(\w+)\}/g,
      (_found, letter, name) => `\\${letter}{${CATEGORIES.get(name) ?? name}}`,
    );
}
