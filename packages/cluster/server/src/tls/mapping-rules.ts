/** `ssl.principal.mapping.rules`, with the syntax and the results of Kafka (KIP-371). */
import { userPrincipal } from '@moldau/base';
import { ConfigError, Faults } from '@moldau/settings';

/** Returns undefined if the subject does not match. */
type Rule = (subject: string) => string | undefined;

const RULE = /^(?:DEFAULT|RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?))\s*(?:,\s*|$)/;
/** Escapes of Java that JavaScript would read as plain letters. */
const JAVA_ESCAPES = /^\\[AEGHPQRVXZaehpz]/;

/** Returns the function from a subject to its principal. @throws ConfigError */
export function parseMappingRules(text: string): Rule {
  const rules: Rule[] = [];
  const faults = new Faults();
  for (let rest = text.trim(); rest !== ''; ) {
    const [whole, pattern, replacement = '', letterCase = ''] = RULE.exec(rest) ?? [];
    faults.of(() => {
      if (whole === undefined) throw invalidRule(rest, 'a rule is RULE:pattern/replacement/ or DEFAULT');
      rules.push(pattern === undefined ? (subject) => subject : ruleOf({ pattern, replacement, letterCase }));
    });
    rest = rest.slice((whole ?? rest).length);
  }
  if (faults.count > 0) throw faults.error();
  return (subject) => {
    for (const rule of rules) {
      const name = rule(subject);
      if (name !== undefined) return name === '' ? undefined : userPrincipal(name);
    }
    return undefined;
  };
}

function ruleOf({ pattern, replacement, letterCase }: Record<'pattern' | 'replacement' | 'letterCase', string>): Rule {
  const anywhere = compile(pattern);
  const whole = new RegExp(`^(?:${anywhere.source})$`, anywhere.ignoreCase ? 'i' : '');
  const template = replacement.replace(/\\(.)|\$\{(\w+)\}|\$0/g, (_, escaped?: string, group?: string) => {
    if (escaped !== undefined) return escaped === '$' ? '$$' : escaped;
    return group === undefined ? '$&' : `$<${group}>`;
  });
  return (subject) => {
    if (!whole.test(subject)) return undefined;
    // Kafka tests the whole subject, but then replaces every match. The two differ for a pattern without anchors.
    const name = subject.replace(anywhere, template);
    if (letterCase === '') return name;
    return letterCase === 'L' ? name.toLowerCase() : name.toUpperCase();
  };
}

function compile(pattern: string): RegExp {
  const foreign = pattern.match(/\\.|&&/g)?.find((each) => each === '&&' || JAVA_ESCAPES.test(each));
  if (foreign !== undefined) throw invalidRule(pattern, `JavaScript's regular expressions have no ${foreign}`);
  const source = pattern.replace(/^(\^?)\(\?i\)/, '$1');
  try {
    return new RegExp(source, source === pattern ? 'g' : 'gi');
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw invalidRule(pattern, error.message);
  }
}

function invalidRule(text: string, why: string): ConfigError {
  return new ConfigError(`ssl.principal.mapping.rules has ${JSON.stringify(text)}: ${why}`);
}
