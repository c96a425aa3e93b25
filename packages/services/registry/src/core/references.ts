import { quoted } from '@moldau/base';
import type { SchemaReference } from '@moldau/registry-client';
import { contextOf, qualified } from '@moldau/registry-client';
import type { ReferencedText, SchemaSource } from '@moldau/schemas';
import type { Content } from './fields.ts';
import { liveVersions } from './queries.ts';
import type { RegistryState } from './registry-state.ts';
import { Rejection } from './rejection.ts';

/** Direct and indirect references of one schema. */
const REFERENCES_MAX = 1_000;

/** Replaces the version -1 by the latest one. @throws Rejection */
export function pinReferences(
  state: RegistryState,
  subject: string,
  references: readonly SchemaReference[],
): SchemaReference[] {
  if (references.length > REFERENCES_MAX) throw tooMany();
  return references.map((reference) => {
    if (reference.version !== -1) return reference;
    const latest = liveVersions(state, qualified(reference.subject, contextOf(subject))).at(-1);
    if (latest === undefined) throw missingReference(reference);
    return { ...reference, version: latest.version };
  });
}

/** Checks that a new version references nothing that is soft-deleted. @throws Rejection */
export function checkReferencesLive(state: RegistryState, subject: string, { references }: Content): void {
  for (const reference of references) {
    const found = state.version({ ...reference, subject: qualified(reference.subject, contextOf(subject)) });
    if (found === undefined || found.deleted) throw missingReference(reference);
  }
}

/** Returns a schema with the texts of all that it references, the nearest first. @throws Rejection */
export function sourceOf(state: RegistryState, subject: string, content: Content): SchemaSource {
  const texts = new Map<string, ReferencedText>();
  const referrers = [{ subject, references: content.references }];
  for (const referrer of referrers) {
    for (const reference of pinReferences(state, referrer.subject, referrer.references)) {
      const found = state.version({ ...reference, subject: qualified(reference.subject, contextOf(referrer.subject)) });
      if (found === undefined) throw missingReference(reference);
      const key = JSON.stringify([reference.name, found.subject, found.version]);
      if (texts.has(key)) continue;
      if (texts.size === REFERENCES_MAX) throw tooMany();
      texts.set(key, { name: reference.name, text: found.schema });
      referrers.push(found);
    }
  }
  return { type: content.schemaType, text: content.schema, references: [...texts.values()] };
}

function missingReference({ name, subject, version }: SchemaReference): Rejection {
  const message = `The reference ${quoted(name)} names version ${version} of ${quoted(subject)}, which does not exist. Register that schema first.`;
  return new Rejection('invalidSchema', message);
}

function tooMany(): Rejection {
  return new Rejection('invalidSchema', `The schema has more than ${REFERENCES_MAX} references. Join some of them.`);
}
