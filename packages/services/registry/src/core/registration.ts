/** The decisions about a new version. Parsing and comparing schemas is slow, so `submissions.ts` does that between them. */
import { isDeepStrictEqual } from 'node:util';
import { nameSlip, quoted } from '@moldau/base';
import { contextOf, DEFAULT_CONTEXT } from '@moldau/registry-client';
import type { SchemaForms } from '@moldau/schemas';
import { contractOf, fitsContract, isPreferred, numberedMetadata } from './data-contract.ts';
import { type Content, checkRuleSet, NUMBER_MAX } from './fields.ts';
import { guidOf } from './guid.ts';
import { liveVersions } from './queries.ts';
import { checkReferencesLive, pinReferences } from './references.ts';
import type { Change, Plan, RegistryState, Version } from './registry-state.ts';
import { Rejection } from './rejection.ts';
import { checkWritable, type EffectiveConfig, effectiveConfig, effectiveMode } from './settings.ts';
import { checkSubject, GLOBAL_SCOPE } from './subject-name.ts';

/** This context has no schemas. Its highest id counts for all others. */
const ALL = contextOf(GLOBAL_SCOPE);
/** Far more than a registry gives out between two backups. */
const RESTORE_JUMP_IDS = 1_000_000;

/** A schema that a caller sends for a subject. */
export interface Submission {
  readonly subject: string;
  readonly content: Content;
  /** The config can demand it too. */
  readonly normalize: boolean;
  readonly id: number | undefined;
  readonly version: number | undefined;
  /** Whether the schema must become the latest version, even if an earlier one has it. */
  readonly asLatest: boolean;
  /** Whether the caller expects a new version to have the tags of the previous one. */
  readonly keepsTags: boolean;
}

/** A submission with what the state adds to it. */
export interface Proposal extends Submission {
  /** The content with the inherited metadata and rules, as a new version would have it. */
  readonly completed: Content;
  readonly config: EffectiveConfig;
  readonly isImport: boolean;
  /** Whether it is checked only as a stored schema is. */
  readonly isLenient: boolean;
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
    isLenient: isImport || config.validateNewSchemas === false,
    live,
  };
}

/** Returns the live versions that a registration may answer with, instead of adding one. */
export function reusableVersions({ live, id, version, asLatest, isImport }: Proposal): Version[] {
  if (asLatest && !isImport) return live.slice(-1);
  return live.filter(
    (each) => (version ?? each.version) === each.version && (!isImport || (id ?? each.id) === each.id),
  );
}

/**
 * Returns the versions that are the proposal if their schema is the same, the preferred and the latest first. `resolved`
 * are those whose references it may have written out, as the classes that Avro generates do.
 */
export function candidatesOf(
  proposal: Proposal,
  versions: readonly Version[],
): { readonly direct: Version[]; readonly resolved: Version[] } {
  const { content, normalize } = proposal;
  const references = (each: Content) => (normalize ? sortedReferences(each) : each.references);
  const wanted = references(content);
  const fitting = versions
    .filter((each) => each.schemaType === content.schemaType && fitsContract(each, proposal))
    .reverse();
  const ranked = [...new Set([...fitting.filter((each) => isPreferred(each, content)), ...fitting])];
  const mayBeResolved = content.schemaType === 'AVRO' && wanted.length === 0;
  return {
    direct: ranked.filter((each) => isDeepStrictEqual(references(each), wanted)),
    resolved: ranked.filter((each) => mayBeResolved && each.references.length > 0),
  };
}

/** Returns the version that was stored for a source. Earlier releases printed it otherwise, and their ids must stay. */
export function printedAs(versions: readonly Version[], { text, former }: SchemaForms): Version | undefined {
  return (
    versions.find((each) => each.schema === former && !each.isForeign) ?? versions.find((each) => each.schema === text)
  );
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
export function checkAddable(state: RegistryState, { subject, content, id, isImport, isLenient }: Proposal): void {
  checkRuleSet(content.ruleSet, 'ruleSet');
  checkSubject(subject);
  // An import copies what another registry has, and a subject that exists may have its readers.
  const slip = isImport || state.versions(subject).length > 0 ? undefined : nameSlip('subject', subject);
  if (slip !== undefined) throw new Rejection('invalidSubject', `Not registered: ${slip}.`);
  checkWritable(state, subject);
  if (isImport && id === undefined)
    throw notPermitted(`Subject ${quoted(subject)} is in import mode. Send an id, or set the mode READWRITE.`);
  if (!isImport && id !== undefined)
    throw notPermitted(`Subject ${quoted(subject)} is not in import mode. Send no id, or set the mode IMPORT.`);
  if (!isLenient) checkReferencesLive(state, subject, content);
}

/** Gives the proposal its id and version. @throws Rejection */
export function planVersion(
  state: RegistryState,
  proposal: Proposal,
  forms: SchemaForms,
  nowMs: number,
): Plan<Version> {
  const { subject } = proposal;
  const context = contextOf(subject);
  const version = versionNumber(state, proposal);
  const { content, twin } = storedContent(state, proposal, forms, version);
  const reserved = planRestoreJump(state);
  const id = proposal.id ?? twin?.id ?? nextNumber(Math.max(state.highestId(context), reserved.result.highestId), 'id');
  const owner = state.withId(context, id).find((each) => !isSame(each, content));
  if (owner !== undefined && proposal.id !== undefined)
    throw notPermitted(
      `The id ${id} belongs to another schema, in ${quoted(owner.subject)}. Import into another context.`,
    );
  const value: Version = { subject, version, id, guid: guidOf(content), ...content, ts: nowMs, deleted: false };
  const changes: Change[] = [
    ...reserved.changes,
    { kind: 'version', subject, version, value },
    ...replacements(state, value),
  ];
  if (context !== DEFAULT_CONTEXT && !state.hasContextRecord(context))
    changes.unshift({ kind: 'context', context, value: true });
  return { changes, result: value };
}

/** Plans that no new schema gets an id up to this one. An import still can. The result is the highest reserved id. */
export function planReservation(state: RegistryState, wanted: number): Plan<{ readonly highestId: number }> {
  const reserved = state.highestId(ALL);
  const changes: Change[] = wanted > reserved ? [{ kind: 'highest-id', context: ALL, value: wanted }] : [];
  return { changes, result: { highestId: Math.max(wanted, reserved) } };
}

/** A restore loses the last schemas, and producers and other systems still have their ids. */
function planRestoreJump(state: RegistryState): ReturnType<typeof planReservation> {
  if (state.newRestore === undefined) return planReservation(state, 0);
  const { changes, result } = planReservation(state, Math.min(state.highestIdOfAll + RESTORE_JUMP_IDS, NUMBER_MAX));
  return { changes: [...changes, { kind: 'restore', value: state.newRestore }], result };
}

/** Returns what to store, and a version of the context that has it already. */
function storedContent(
  state: RegistryState,
  proposal: Proposal,
  forms: SchemaForms,
  version: number,
): { readonly content: Content; readonly twin?: Version | undefined } {
  const { subject, completed, normalize, isImport, asLatest } = proposal;
  // An import keeps the text, and so its guid, unless it is a Protobuf descriptor in base64.
  if (isImport && !normalize && /[";{]/.test(completed.schema)) return { content: completed };
  const parts = {
    ...completed,
    references: normalize ? sortedReferences(completed) : completed.references,
    metadata: isImport
      ? completed.metadata
      : numberedMetadata(completed, version, asLatest || proposal.version !== undefined),
  };
  const twins = [forms.text, forms.former]
    .map((schema) => ({ ...parts, schema }))
    .flatMap((content) => state.withGuid(guidOf(content)).filter((each) => isSame(each, content)))
    .filter((each) => contextOf(each.subject) === contextOf(subject));
  const twin = printedAs(twins, forms);
  return { content: { ...parts, schema: twin?.schema ?? forms.text }, twin };
}

/**
 * Returns the changes for what a new version replaces: soft-deleted versions with its id, and the version that an import
 * overwrites. A referenced version stays, because its referrers would change. @throws Rejection
 */
function replacements(state: RegistryState, { subject, version, id }: Version): Change[] {
  const isFree = (each: Version): boolean => state.referrersOf(each).length === 0;
  const changes = state
    .versions(subject)
    .filter((each) => each.deleted && each.id === id && each.version < version && isFree(each))
    .map((each): Change => ({ kind: 'version', subject, version: each.version, value: undefined }));
  const occupant = state.version({ subject, version });
  if (occupant === undefined || occupant.id === id) return changes;
  const context = contextOf(subject);
  if (isFree(occupant)) return [...changes, { kind: 'highest-id', context, value: state.highestId(context) }];
  throw notPermitted(
    `Version ${version} of ${quoted(subject)} has the id ${occupant.id}, and is referenced. Import as another version.`,
  );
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
