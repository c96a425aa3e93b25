/**
 * Filters in the Common Expression Language. The library is changed in two ways, through the syntax tree of each
 * expression. `matches` uses RE2, as the language defines it, and not JavaScript's RegExp, whose time can be exponential.
 * And the strings, bytes and lists that an expression makes are counted: a few doublings would otherwise ask for more
 * memory at once than a thread can fail for without ending the process.
 */
import { type ASTNode, Environment, EvaluationError, ParseError } from '@marcbachmann/cel-js';
import type { RE2JS } from 're2js';
import { compilePattern } from '../../decode/pattern.ts';
import { celText, celValue } from './cel-values.ts';
import { type Filter, FilterFailure, type FilterRecord, searchedText } from './filter-record.ts';

/** Characters, bytes and elements that an expression may make for one record. */
const MADE_LENGTH_MAX = 16_000_000;
/** Patterns that come from records are not kept beyond this. */
const PATTERNS_MAX = 16;
const OWN_METHODS = new Map([
  ['matches', 'matchesInRe2'],
  ['join', 'joinWithinLimit'],
]);

/** The variables of an expression. The library reads them by name, so only those that it uses are computed. */
class Variables {
  readonly #record: FilterRecord;
  #key: unknown;
  #value: unknown;

  constructor(record: FilterRecord) {
    this.#record = record;
  }

  get key(): unknown {
    this.#key ??= celValue(this.#record.key);
    return this.#key;
  }

  get value(): unknown {
    this.#value ??= celValue(this.#record.value);
    return this.#value;
  }

  get key_text(): string {
    return searchedText(this.#record.key) ?? '';
  }

  get value_text(): string {
    return searchedText(this.#record.value) ?? '';
  }

  get headers(): ReadonlyMap<string, unknown> {
    return new Map(this.#record.headers.map(({ name, value }) => [name, celText(value)]));
  }

  get partition(): bigint {
    return BigInt(this.#record.partition);
  }

  get offset(): bigint {
    return BigInt(this.#record.offset);
  }

  get timestamp(): Date {
    return new Date(this.#record.timestamp);
  }
}

/** @throws FilterFailure, PatternError */
export function celFilter(expression: string): Filter {
  const limits = new Limits();
  const environment = environmentWith(limits);
  const { error, type } = environment.check(expression);
  if (error !== undefined) throw invalid(error);
  if (type !== 'bool' && type !== 'dyn')
    throw new FilterFailure(`the CEL expression gives ${type}, not true or false: compare it with something`);
  const evaluate = environment.parse(expression);
  for (const node of nodesOf(evaluate.ast)) limits.apply(node);
  return (record) => {
    limits.reset();
    try {
      const result: unknown = evaluate(new Variables(record));
      if (typeof result === 'boolean') return result;
      throw new FilterFailure('the expression gives neither true nor false');
    } catch (error) {
      // The library passes on what JavaScript throws, such as the RangeError of an unknown time zone.
      if (!(error instanceof Error)) throw error;
      const { value } = record;
      const cause = value?.kind === 'bytes' && value.error !== undefined ? `; ${value.error}` : '';
      throw new FilterFailure((error instanceof EvaluationError ? error.summary : error.message) + cause);
    }
  };
}

function invalid(error: Error): FilterFailure {
  const { summary = error.message, range } = error as Partial<ParseError>;
  const where = range === undefined ? '' : ` at character ${range.start + 1}`;
  const hint = error instanceof ParseError ? 'write it like value.price > 10 && key == "a"' : VARIABLES_HINT;
  return new FilterFailure(`the CEL expression is not valid${where}: ${summary}; ${hint}`);
}

const VARIABLES_HINT = 'it can use key, value, headers, key_text, value_text, partition, offset and timestamp';

function environmentWith(limits: Limits): Environment {
  const environment = new Environment({ enableOptionalTypes: true, homogeneousAggregateLiterals: false })
    .registerVariable('key', 'dyn')
    .registerVariable('value', 'dyn')
    .registerVariable('key_text', 'string')
    .registerVariable('value_text', 'string')
    .registerVariable('headers', 'map<string, dyn>')
    .registerVariable('partition', 'int')
    .registerVariable('offset', 'int')
    .registerVariable('timestamp', 'google.protobuf.Timestamp')
    .registerFunction('string.matchesInRe2(string): bool', (text: string, pattern: string) =>
      limits.pattern(pattern).test(text),
    )
    .registerFunction('list<string>.joinWithinLimit(): string', (list: string[]) => limits.join(list, ''))
    .registerFunction('list<string>.joinWithinLimit(string): string', (list: string[], between: string) =>
      limits.join(list, between),
    );
  // JSON does not tell 10.0 from 10, so one field has ints in some records and doubles in others.
  for (const [operator, compute] of ARITHMETIC) {
    const mixed = (left: number | bigint, right: number | bigint): number => compute(Number(left), Number(right));
    environment.registerOperator(`int ${operator} double: double`, mixed);
    environment.registerOperator(`double ${operator} int: double`, mixed);
  }
  return environment;
}

const ARITHMETIC: readonly (readonly [string, (left: number, right: number) => number])[] = [
  ['+', (left, right) => left + right],
  ['-', (left, right) => left - right],
  ['*', (left, right) => left * right],
  ['/', (left, right) => left / right],
];

function* nodesOf(part: unknown): Generator<ASTNode> {
  if (Array.isArray(part)) for (const each of part) yield* nodesOf(each);
  else if (typeof part === 'object' && part !== null && 'op' in part && 'args' in part) {
    yield part as ASTNode;
    yield* nodesOf(part.args);
  }
}

/** What a node has besides its published type: the function that computes its value. */
interface Evaluated {
  readonly meta: { evaluate: (evaluator: unknown, node: unknown, context: unknown) => unknown };
}

/** The bounds of one expression. */
class Limits {
  readonly #patterns = new Map<string, RE2JS>();
  #madeLength = 0;

  reset(): void {
    this.#madeLength = 0;
  }

  /** @throws PatternError for a pattern that is written in the expression */
  apply(node: ASTNode): void {
    if (node.op === 'rcall') {
      const [name, , [first]] = node.args;
      if (name === 'matches' && first?.op === 'value' && typeof first.args === 'string') this.pattern(first.args);
      node.args[0] = OWN_METHODS.get(name) ?? name;
    }
    if (node.op !== '+' && node.op !== 'call' && node.op !== 'rcall') return;
    const { meta } = node as unknown as Evaluated;
    const { evaluate } = meta;
    meta.evaluate = (evaluator, own, context) => {
      this.#count(0);
      const made = evaluate(evaluator, own, context);
      if (typeof made === 'string' || Array.isArray(made) || made instanceof Uint8Array) this.#count(made.length);
      return made;
    };
  }

  /** @throws PatternError */
  pattern(text: string): RE2JS {
    const compiled = this.#patterns.get(text) ?? compilePattern(text);
    if (this.#patterns.size < PATTERNS_MAX) this.#patterns.set(text, compiled);
    return compiled;
  }

  join(list: readonly unknown[], between: string): string {
    for (const each of list) {
      if (typeof each !== 'string') throw new FilterFailure('join needs a list of strings');
      this.#count(each.length + between.length);
    }
    return list.join(between);
  }

  #count(length: number): void {
    this.#madeLength += length;
    if (this.#madeLength <= MADE_LENGTH_MAX) return;
    throw new FilterFailure(`the expression makes more than ${MADE_LENGTH_MAX} characters and elements for one record`);
  }
}
