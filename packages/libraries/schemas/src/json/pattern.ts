import { quoted } from '@moldau/base';
import { type PatternPart, planPattern } from '@moldau/registry-client/patterns';
import { RE2JS, RE2JSException } from 're2js';
import type { Walk } from '../data/walk.ts';

/** Characters of a string times instructions of a pattern. The worst pair of this size takes about a second. */
const MATCH_WORK_MAX = 64 * 1024 * 1024;
/** That product for one step of a validation. */
const WORK_PER_STEP = 64;

/** A regular expression of a schema. It is compiled at its first use. */
export class Pattern {
  readonly source: string;
  /** An estimate from above, made without compiling. */
  readonly instructions: number;
  #parts: readonly PatternPart[] | string;
  #compiled: readonly RE2JS[] | undefined;

  /** @param instructionsBefore those of the earlier patterns of the schema */
  constructor(source: string, instructionsBefore: number) {
    this.source = source;
    const { instructions, parts } = planPattern(source, instructionsBefore);
    this.instructions = instructions;
    this.#parts = parts;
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
