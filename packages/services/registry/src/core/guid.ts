import { createHash, type Hash } from 'node:crypto';
import { guidText } from '@moldau/registry-client';
import { type Content, RULE_LISTS, rulesOf } from './fields.ts';

const PRESENT = Uint8Array.of(1);

/**
 * Returns the MD5 of a schema's parts in the order of Confluent's clients, so that a guid in a record stays valid when
 * its schema moves between registries. Equality of schemas is never decided by it.
 */
export function guidOf({ schema, references, metadata, ruleSet }: Content): string {
  const hash = createHash('md5').update(schema);
  for (const { name, subject, version } of references) {
    const number = Buffer.alloc(4);
    number.writeInt32BE(version);
    hash.update(name).update(subject).update(number);
  }
  if (metadata !== undefined) add(hash, [true, metadata.tags, metadata.properties, metadata.sensitive]);
  if (ruleSet !== undefined) {
    const rules = RULE_LISTS.flatMap((list) => rulesOf(ruleSet, list)).map((rule) => Object.values(rule));
    add(hash, [true, rules, ruleSet['enableAt']]);
  }
  return guidText(hash.digest());
}

function add(hash: Hash, part: unknown): void {
  if (typeof part === 'string') hash.update(part);
  else if (part === true) hash.update(PRESENT);
  else if (Array.isArray(part)) for (const each of part) add(hash, each);
  else if (typeof part === 'object' && part !== null)
    add(
      hash,
      Object.entries(part).sort(([left], [right]) => (left < right ? -1 : 1)),
    );
}
