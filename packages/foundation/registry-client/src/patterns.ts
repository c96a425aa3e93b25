/**
 * Patterns run in re2js, which takes linear time and has no lookahead. The usual lookaheads stand at the start, as in
 * `^(?!\.)(?=.*\d)rest`. Such a pattern is split into `^\.`, `^.*\d` and `^rest`, which are matched one by one.
 *
 * This file does not load re2js, so that a client can tell which patterns a broker cannot run.
 */

/** Instructions of one pattern, and of all patterns of a schema. */
const PATTERN_INSTRUCTIONS_MAX = 20_000;
const SCHEMA_INSTRUCTIONS_MAX = 200_000;
/** RE2's bound of a repetition, and of the product of nested ones. */
const REPETITIONS_MAX = 1000;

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

/** The names in `\p{...}` that re2js knows, besides scripts and the short names of categories. */
const PROPERTIES: ReadonlySet<string> = new Set(
  `Any Assigned LC ASCII_Hex_Digit Alphabetic Dash Emoji Emoji_Component Emoji_Modifier Emoji_Modifier_Base
  Emoji_Presentation Extended_Pictographic Hex_Digit Lowercase Math Quotation_Mark Terminal_Punctuation Uppercase
  White_Space`.split(/\s+/),
);
/** Properties that re2js lacks and that are one range. The pattern of zod's `emoji` has the first. */
const RANGES: ReadonlyMap<string, string> = new Map([
  ['\\p{Regional_Indicator}', '\\u{1F1E6}-\\u{1F1FF}'],
  ['\\p{ASCII}', '\\x00-\\x7F'],
]);

/** An expression for RE2, which a string must match or must not match. */
export interface PatternPart {
  readonly source: string;
  readonly mustMatch: boolean;
}

/** How a pattern of a JSON Schema runs. */
export interface PatternPlan {
  /** An estimate from above, made without compiling. */
  readonly instructions: number;
  /** Text says why the pattern cannot run. */
  readonly parts: readonly PatternPart[] | string;
}

/** @param instructionsBefore those of the earlier patterns of the schema */
export function planPattern(source: string, instructionsBefore: number): PatternPlan {
  const tokens = source.length > PATTERN_INSTRUCTIONS_MAX ? undefined : (source.match(TOKEN) ?? []);
  const instructions = tokens === undefined ? source.length : instructionsOf(tokens) + tableCost(source, tokens);
  const fits = instructions <= Math.min(PATTERN_INSTRUCTIONS_MAX, SCHEMA_INSTRUCTIONS_MAX - instructionsBefore);
  if (!fits || tokens === undefined) return { instructions: 0, parts: 'it is too large' };
  if (tokens.some((token) => /^\\([1-9]|k<)$/.test(token))) return { instructions, parts: 'it has a backreference' };
  return { instructions, parts: partsOf(tokens) ?? 'it has a lookahead that does not follow a ^ at its start' };
}

/** Returns why a pattern in JavaScript's syntax cannot run, also if only the compiler of RE2 would find that. */
export function planProblem({ parts }: PatternPlan): string | undefined {
  if (typeof parts === 'string') return parts;
  for (const { source } of parts) {
    if (repetitionsOf(source.match(TOKEN) ?? []) > REPETITIONS_MAX)
      return `it repeats a part more than ${REPETITIONS_MAX} times`;
    const names = Array.from(source.matchAll(/\\[pP]\{([^}]*)\}/g), ([, name = '']) => name);
    const unknown = names.find((name) => !/^[A-Z][a-z]?$/.test(name) && !PROPERTIES.has(name) && !isScript(name));
    if (unknown !== undefined) return `RE2 does not have the Unicode property ${unknown}`;
  }
  return undefined;
}

function isScript(name: string): boolean {
  try {
    return RegExp(`\\p{Script=${name}}`, 'u').unicode;
  } catch (error) {
    if (error instanceof SyntaxError) return false;
    throw error;
  }
}

/** Returns the largest product of the counts of nested repetitions. */
function repetitionsOf(tokens: readonly string[]): number {
  const around: number[] = [];
  let most = 1;
  let last = 1;
  for (const token of tokens) {
    if (token.startsWith('(')) {
      around.push(most);
      most = 1;
    } else if (token === ')') {
      last = most;
      most = Math.max(around.pop() ?? 1, last);
    } else if (/^\{\d/.test(token)) most = Math.max(most, last * Number(token.match(/\d+/g)?.at(-1)));
    else last = 1;
  }
  return most;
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

function partsOf(tokens: readonly string[]): PatternPart[] | undefined {
  const parts: PatternPart[] = [];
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
    if (!token.startsWith('[')) return RANGES.has(token) ? `[${RANGES.get(token)}]` : token;
    return token.replace(/\\p\{\w+\}|\\./gs, (found) => (found === '\\s' ? SPACES : (RANGES.get(found) ?? found)));
  });
  return translated
    .join('')
    .replace(
      /\\([pP])\{(?:(?:Script|sc|General_Category|gc)=)?(\w+)\}/g,
      (_found, letter, name) => `\\${letter}{${CATEGORIES.get(name) ?? name}}`,
    );
}
