/** The decisions about a new version. Parsing and comparing schemas is slow, so `submissions.ts` does that between them. */
import { isDeepStrictEqual } from 'node:util';
import { contextOf, DEFAULT_CONTEXT } from '@moldau/registry-client';
import { contractOf } from './data-contract.ts';
import { type Content, NUMBER_MAX } from './fields.ts';
import { guidOf } from './guid.ts';
import { liveVersions } from './queries.ts';
import { checkReferencesLive, pinReferences } from './references.ts';
import type { Change, Plan, RegistryState, Version } from './registry-state.ts';
import { quoted, Rejection } from './rejection.ts';
import { checkWritable, type EffectiveConfig, effectiveConfig, effectiveMode } from './settings.ts';
import { checkSubject } from './subject-name.ts';

/** A schema that a caller sends for a subject. */
export interface Submission {
  readonly subject: string;
  readonly content: Content;
  /** The config can demand it too. */
  readonly normalize: boolean;
  readonly id: number | undefined;
  readonly version: number | undefined;
}

/** A submission with what the state adds to it. */
export interface Proposal extends Submission {
  /** The content with the inherited metadata and rules, as a new version would have it. */
  readonly completed: Content;
  readonly config: EffectiveConfig;
  readonly isImport: boolean;
  readonly live: readonly Version[];
}

/** One direction in which a proposal must agree with a version. */
export interface Comparison {
  readonly version: Version;
  /** Backward: the proposal reads the data of the version. */
  readonly direction: 'backward' | 'forward';
}

/** @throws Rejection */
export function proposalOf(state: RegistryState, submission: Submission): Proposal {
  const { subject, content: given } = submission;
  const config = effectiveConfig(state, subject);
  const isImport = effectiveMode(state, subject) === 'IMPORT';
  const live = liveVersions(state, subject);
  const previous = live.at(-1);
  const { metadata, ruleSet } = given;
  const isEmpty = given.schema.trim() === '';
  // A request with only metadata or rules changes those of the latest schema.
  const base = isEmpty ? (metadata ?? ruleSet) && previous : given;
  if (base === undefined)
    throw new Rejection('invalidSchema', 'The schema is empty. Send its text in the field schema.');
  const references = pinReferences(state, subject, base.references);
  const content = { schemaType: base.schemaType, schema: base.schema, references, metadata, ruleSet };
  return {
    ...submission,
    content,
    completed: isImport ? content : { ...content, ...contractOf(content, previous, config) },
    normalize: submission.normalize || (!isImport && config.normalize === true),
    config,
    isImport,
    live,
  };
}

/**
 * Returns the versions that are the proposal if their text is the same, the latest first. A serializer knows nothing
 * of metadata and rules, so those count only if the request has them.
 */
export function candidatesOf({ content, completed, normalize }: Proposal, versions: readonly Version[]): Version[] {
  const references = (each: Content) => (normalize ? sortedReferences(each) : each.references);
  const fits = (version: Version, part: 'metadata' | 'ruleSet'): boolean =>
    content[part] === undefined ||
    [content, completed].some((each) => isDeepStrictEqual(each[part], version[part] ?? {}));
  const wanted = references(content);
  return versions
    .filter((each) => each.schemaType === content.schemaType && isDeepStrictEqual(references(each), wanted))
    .filter((each) => fits(each, 'metadata') && fits(each, 'ruleSet'))
    .reverse();
}

/** Returns what the level demands, the latest version first. With `only`, it is compared with that version alone. */
export function comparisonsOf({ config, completed, live }: Proposal, only?: Version): Comparison[] {
  const { compatibilityLevel: level, compatibilityGroup: group } = config;
  const groupOf = ({ metadata }: Content) => (group ? metadata?.properties?.[group] : undefined);
  const peers = (only ? [only] : live).filter((each) => groupOf(each) === groupOf(completed));
  const directions = (['backward', 'forward'] as const).filter(
    (direction) => level.startsWith('FULL') || level.startsWith(direction.toUpperCase()),
  );
  return (level.endsWith('_TRANSITIVE') ? peers.toReversed() : peers.slice(-1)).flatMap((version) =>
    directions.map((direction) => ({ version, direction })),
  );
}

/** Checks what does not depend on the text of the schema. @throws Rejection */
export function checkAddable(state: RegistryState, { subject, content, id, isImport }: Proposal): void {
  checkSubject(subject);
  checkWritable(state, subject);
  if (isImport && id === undefined)
    throw notPermitted(`Subject ${quoted(subject)} is in import mode. Send an id, or set the mode READWRITE.`);
  if (!isImport && id !== undefined)
    throw notPermitted(`Subject ${quoted(subject)} is not in import mode. Send no id, or set the mode IMPORT.`);
  if (!isImport) checkReferencesLive(state, subject, content);
}

/**
 * Returns the text to store. An import keeps the text, and so its guid, unless it is a Protobuf descriptor in base64.
 */
export function storedText(
  { content, normalize, isImport }: Proposal,
  forms: { readonly text: string; readonly normalized: string },
): string {
  if (normalize) return forms.normalized;
  return isImport && /[";{]/.test(content.schema) ? content.schema : forms.text;
}

/** Gives the proposal its id and version. `text` is the form in which the schema is stored. @throws Rejection */
export function planVersion(state: RegistryState, proposal: Proposal, text: string, nowMs: number): Plan<Version> {
  const { subject, completed, normalize } = proposal;
  const context = contextOf(subject);
  const content = {
    ...completed,
    schema: text,
    references: normalize ? sortedReferences(completed) : completed.references,
  };
  const guid = guidOf(content);
  const twin = state.withGuid(guid).find((each) => contextOf(each.subject) === context && isSame(each, content));
  const id = proposal.id ?? twin?.id ?? nextNumber(state.highestId(context), 'id');
  const version = versionNumber(state, proposal);
  const owner = state.withId(context, id).find((each) => !isSame(each, content));
  if (owner !== undefined && proposal.id !== undefined)
    throw notPermitted(
      `The id ${id} belongs to another schema, in ${quoted(owner.subject)}. Import into another context.`,
    );
  const occupant = state.version({ subject, version });
  if (occupant !== undefined && occupant.id !== id)
    throw notPermitted(
      `Version ${version} of ${quoted(subject)} has the id ${occupant.id}. Delete it permanently first.`,
    );
  const value: Version = { subject, version, id, guid, ...content, ts: nowMs, deleted: false };
  const changes: Change[] = [{ kind: 'version', subject, version, value }];
  if (context !== DEFAULT_CONTEXT && !state.hasContextRecord(context))
    changes.unshift({ kind: 'context', context, value: true });
  return { changes, result: value };
}

function versionNumber(state: RegistryState, { subject, version, isImport }: Proposal): number {
  if (isImport && version !== undefined) return version;
  const number = nextNumber(state.versions(subject).at(-1)?.version ?? 0, 'version');
  if (version === undefined || version === number) return number;
  throw new Rejection(
    'invalidSchema',
    `The next version of ${quoted(subject)} is ${number}, not ${version}. Read it again.`,
  );
}

function nextNumber(highest: number, what: string): number {
  if (highest < NUMBER_MAX) return highest + 1;
  throw notPermitted(`The highest ${what}, ${NUMBER_MAX}, is in use. Use another context.`);
}

function isSame(left: Content, right: Content): boolean {
  const parts = ['schemaType', 'schema', 'references', 'metadata', 'ruleSet'] as const;
  return parts.every((part) => isDeepStrictEqual(left[part], right[part]));
}

function sortedReferences({ references }: Content): Content['references'] {
  return references.toSorted((left, right) => Number(left.name > right.name) - Number(left.name < right.name));
}

function notPermitted(message: string): Rejection {
  return new Rejection('operationNotPermitted', message);
}
