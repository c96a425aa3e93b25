import { quoted } from '@moldau/base';
import { type PatternPart, planPattern } from '@moldau/registry-client/patterns';
import { RE2JS, RE2JSException } from 're2js';
import type { Walk } from '../data/walk.ts';

/** Characters of a string times instructions of a pattern. The worst pair of this size takes about a second. */
const MATCH_WORK_MAX = 64 * 1024 * 1024;
/** That product for one step of a validation. */
const WORK_PER_STEP = 64;

/** What Java and Python have beyond JavaScript: quoted text, flags, atomic and named groups, possessive repetitions. */
const FOREIGN = /(\\Q.*?(?:\\E|$))|\\.|(\(\?[idmsuxU-]+\))|(\(\?(?:>|[idmsuxU-]+:|P<\w+>))|([*+?}])\+/gs;

/** Java's names for the classes of ASCII. */
const POSIX = /^\\([pP])\{(Lower|Upper|Alpha|Digit|Alnum|Punct|Graph|Print|Blank|Cntrl|XDigit|Space)\}$/;
/** Escapes of Java, which re2js would read as letters. */
const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['\\h', '[\\t\\p{Zs}]'],
  ['\\R', '(?:\\r\\n|[\\n-\\r\\x85\\u2028\\u2029])'],
  ['\\Z', '(?:\\r?\\n)?\\z'],
]);

interface CompiledPart {
  readonly expression: RE2JS;
  readonly mustMatch: boolean;
}

/** A regular expression of a schema. It is compiled at its first use. */
export class Pattern {
  readonly source: string;
  /** An estimate from above, made without compiling. */
  readonly instructions: number;
  #parts: readonly PatternPart[] | string;
  #compiled: readonly CompiledPart[] | undefined;

  /** @param instructionsBefore those of the earlier patterns of the schema */
  constructor(source: string, instructionsBefore: number) {
    this.source = source;
    const { instructions, parts } = planPattern(fromJava(source), instructionsBefore);
    this.instructions = instructions;
    this.#parts = parts;
  }

  /** @throws MisfitError if the pattern cannot run, or the text is too long for it */
  matches(text: string, walk: Walk): boolean {
    const work = (text.length + 1) * this.instructions;
    if (work > MATCH_WORK_MAX) throw walk.misfit(`The string is too long for the pattern ${quoted(this.source)}.`);
    walk.spend(2 + work / WORK_PER_STEP);
    const problem = this.problem();
    if (problem !== undefined) throw walk.misfit(problem);
    // `test` would keep up to 8 MiB of states for each pattern.
    return (this.#compiled ?? []).every(({ expression, mustMatch }) => expression.matcher(text).find() === mustMatch);
  }

  /** Returns why the pattern cannot run, if so. */
  problem(): string | undefined {
    this.#compiled ??= this.#compile();
    if (typeof this.#parts !== 'string') return undefined;
    return `The pattern ${quoted(this.source)} cannot be checked, because ${this.#parts}. Simplify it.`;
  }

  #compile(): readonly CompiledPart[] {
    if (typeof this.#parts === 'string') return [];
    try {
      return this.#parts.map(({ source, mustMatch }) => ({
        expression: RE2JS.compile(RE2JS.translateRegExp(source), RE2JS.LOOKBEHINDS),
        mustMatch,
      }));
    } catch (error) {
      if (!(error instanceof RE2JSException)) throw error;
      this.#parts = 'RE2 does not have its syntax';
      return [];
    }
  }
}

/** Respells the classes, escapes and flags of Java that RE2 has under other names. */
function fromJava(source: string): string {
  let isInClass = false;
  return source.replace(/\\Q.*?(?:\\E|$)|\\[pP]\{\w+\}|\\.|[[\]]|\(\?(?:iu|ui)\)/gs, (token) => {
    if (token.length === 1) isInClass = token === '[';
    if (token.startsWith('(')) return isInClass ? token : '(?i)';
    const [, letter, name] = POSIX.exec(token) ?? [];
    const spelling =
      name === undefined ? ESCAPES.get(token) : `[[:${letter === 'P' ? '^' : ''}${name.toLowerCase()}:]]`;
    if (spelling === undefined) return token.replace(/^(\\[pP]\{)Is/, '$1');
    return !isInClass ? spelling : spelling.startsWith('[') ? spelling.slice(1, -1) : token;
  });
}

/** Returns why a pattern is not a regular expression, if so. JavaScript's engine only parses it. */
export function patternProblem(source: string): string | undefined {
  try {
    RegExp(
      source.replace(FOREIGN, (found, text, flags, group, repeat) =>
        text || flags ? 'x' : group ? '(?:' : (repeat ?? found),
      ),
    );
    return undefined;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return error.message.slice(error.message.lastIndexOf(': ') + 2);
  }
}
