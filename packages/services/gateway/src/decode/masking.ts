import { utf8DecodeLossy } from '@moldau/base';
import type { RecordHeader } from '@moldau/client';
import { SCHEDULE_TOPIC } from '@moldau/records';
import type { RE2JS } from 're2js';
import { type PathStep, parseJsonPath } from './json-path.ts';
import { compilePattern, PatternError } from './pattern.ts';

/** Data that nobody sees through this server. Patterns have the syntax of RE2, and must match the whole name. */
export interface MaskRule {
  /** A pattern for the names of topics. */
  readonly topic: string;
  readonly part: 'key' | 'value' | 'headers';
  /** A pattern for the names of headers; default all. The names themselves stay visible. */
  readonly header?: string | undefined;
  /** A JSON path such as `$.card.number`, `$.lines[*].price` or `$..email`; default the whole part. */
  readonly path?: string | undefined;
}

/** What is hidden of one key, value or header: all, or what these paths select. An empty list hides nothing. */
export type Mask = 'whole' | readonly PathStep[];

/** A rule is not valid. The message is for its author. */
export class MaskRuleError extends Error {
  override readonly name = 'MaskRuleError';
}

interface CompiledRule {
  readonly given: MaskRule;
  readonly topic: RE2JS;
  readonly header: RE2JS | undefined;
  readonly path: PathStep | undefined;
}

/** The headers that name the topic from which a dead letter or a dropped record was copied, or for which a schedule makes jobs. */
export const ORIGIN_HEADER = /^__((dlq|connect|streams)\.errors|streams\.dropped|schedule)\.topic$/;
/** The error of a dead letter may quote its record. */
const ERROR_RULE = compileRule(
  { topic: '.*', part: 'headers', header: '__(dlq|connect|streams)\\.errors\\.(exception\\.)?(message|stacktrace)' },
  0,
);
/** A stored schedule has the key and value of its job in base64, where no path finds them. */
const SCHEDULE_RULE = compileRule({ topic: '.*', part: 'value' }, 0);

/** The masking rules of a server. */
export class Masking {
  readonly rules: readonly MaskRule[];
  readonly #rules: readonly CompiledRule[];
  /** Records come in long runs of one topic. */
  #last: { readonly key: string; readonly masks: TopicMasks } | undefined;

  /** @throws MaskRuleError */
  constructor(rules: readonly MaskRule[] = []) {
    this.rules = rules;
    this.#rules = rules.map(compileRule);
  }

  /** Returns the masks of a topic, or of its record with these headers. A dead letter also has those of its origin. */
  of(topic: string, headers: readonly RecordHeader[] = []): TopicMasks {
    const origins = (this.rules.length === 0 ? [] : headers).flatMap(({ name, value }) =>
      value !== null && ORIGIN_HEADER.test(name) ? utf8DecodeLossy(value) : [],
    );
    const isSchedule = origins.length > 0 && headers.some(({ name }) => name === SCHEDULE_TOPIC);
    const key = origins.length === 0 ? topic : JSON.stringify([topic, origins, isSchedule]);
    if (this.#last?.key !== key) {
      const rules = this.#rules.filter((rule) => [topic, ...origins].some((name) => rule.topic.testExact(name)));
      if (isSchedule && rules.length > 0) rules.push(SCHEDULE_RULE);
      this.#last = {
        key,
        masks: new TopicMasks(origins.length > 0 && rules.length > 0 ? [...rules, ERROR_RULE] : rules),
      };
    }
    return this.#last.masks;
  }
}

/** The rules that apply to one topic. */
export class TopicMasks {
  /** Empty if nothing of the topic is masked. */
  readonly rules: readonly MaskRule[];
  readonly key: Mask;
  readonly value: Mask;
  readonly #headers: readonly CompiledRule[];

  constructor(rules: readonly CompiledRule[]) {
    const of = (part: MaskRule['part']): CompiledRule[] => rules.filter(({ given }) => given.part === part);
    this.rules = rules.map(({ given }) => given);
    this.key = maskOf(of('key'));
    this.value = maskOf(of('value'));
    this.#headers = of('headers');
  }

  header(name: string): Mask {
    return maskOf(this.#headers.filter(({ header }) => header?.testExact(name) ?? true));
  }
}

function maskOf(rules: readonly CompiledRule[]): Mask {
  const paths = rules.map(({ path }) => path);
  return paths.every((path) => path !== undefined) ? paths : 'whole';
}

function compileRule(given: MaskRule, index: number): CompiledRule {
  const wrong = (reason: string): MaskRuleError => new MaskRuleError(`masking rule ${index + 1} is wrong: ${reason}`);
  if (!['key', 'value', 'headers'].includes(given.part)) throw wrong('its part must be key, value or headers');
  if (given.header !== undefined && given.part !== 'headers') throw wrong('only the part headers has a header');
  const isWhole = given.path === undefined || given.path === '$';
  const path = isWhole ? undefined : parseJsonPath(given.path);
  if (!isWhole && path === undefined)
    throw wrong("write its path as $.card.number, $.lines[*].price, $['first name'] or $..email");
  try {
    const header = given.header === undefined ? undefined : compilePattern(given.header);
    return { given, topic: compilePattern(given.topic), header, path };
  } catch (error) {
    throw error instanceof PatternError ? wrong(error.message) : error;
  }
}
