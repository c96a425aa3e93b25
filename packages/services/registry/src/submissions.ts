/** Answers the requests that bring a schema. The core decides, and the checker does the slow work between its steps. */
import { createHash } from 'node:crypto';
import type { SchemaSource } from '@moldau/schemas';
import type { Checker, Forms } from './checker/checker.ts';
import { type VersionName, type Visibility, versionOf, versionsOf } from './core/queries.ts';
import { sourceOf } from './core/references.ts';
import {
  candidatesOf,
  checkAddable,
  comparisonsOf,
  type Proposal,
  planVersion,
  proposalOf,
  type Submission,
  storedText,
} from './core/registration.ts';
import type { Plan, RegistryState, Version } from './core/registry-state.ts';
import { quoted, Rejection } from './core/rejection.ts';

/** With so many reasons, further versions are not compared. */
const MESSAGES_MAX = 100;

/** All methods throw a Rejection. */
export class Submissions {
  readonly #state: RegistryState;
  readonly #checker: Checker;
  /** Hashes of the forms of stored versions. Another registry, or an earlier release, may have printed them differently. */
  readonly #digests = new WeakMap<Version, Forms | undefined>();

  constructor(state: RegistryState, checker: Checker) {
    this.#state = state;
    this.#checker = checker;
  }

  async planRegistration(submission: Submission, signal: AbortSignal): Promise<Plan<Version>> {
    const proposal = proposalOf(this.#state, submission);
    const { subject, id, version, live, isImport, config } = proposal;
    const wanted = live.filter(
      (each) => (version ?? each.version) === each.version && (!isImport || (id ?? each.id) === each.id),
    );
    const existing = await this.#find(proposal, wanted, signal);
    if (existing !== undefined) {
      if ((id ?? existing.id) === existing.id) return { changes: [], result: existing };
      throw new Rejection('idDoesNotMatch', `The schema has the id ${existing.id}, not ${id}. Send no id.`);
    }
    checkAddable(this.#state, proposal);
    const forms = await this.#forms(proposal, signal);
    const messages = isImport ? [] : await this.#compare(proposal, undefined, signal);
    if (messages.length === 0) return planVersion(this.#state, proposal, storedText(proposal, forms), Date.now());
    throw new Rejection(
      'incompatibleSchema',
      `The schema is incompatible with an earlier schema of ${quoted(subject)} at the level ${config.compatibilityLevel}. ${messages.join(' ')} Change the schema, or the level of the subject.`,
    );
  }

  async lookup(submission: Submission, visibility: Visibility, signal: AbortSignal): Promise<Version> {
    const versions = versionsOf(this.#state, submission.subject, visibility);
    const found = await this.#find(proposalOf(this.#state, submission), versions, signal);
    if (found !== undefined) return found;
    throw new Rejection('schemaNotFound', `Schema not found in ${quoted(submission.subject)}. Register it first.`);
  }

  /** Compares with one version, or as a registration does. A subject without versions accepts any valid schema. */
  async incompatibilities(
    submission: Submission,
    name: VersionName | undefined,
    signal: AbortSignal,
  ): Promise<string[]> {
    const proposal = proposalOf(this.#state, submission);
    const only =
      typeof name === 'number' ? versionOf(this.#state, proposal.subject, name, 'live') : name && proposal.live.at(-1);
    await this.#forms(proposal, signal);
    if (name === undefined && (await this.#find(proposal, proposal.live, signal))) return [];
    return await this.#compare(proposal, only, signal);
  }

  /** Returns the text of a version for a request's `format`. Only `serialized` changes it, and only for Protobuf. */
  async formatted(version: Version, format: string | undefined, signal: AbortSignal): Promise<Version> {
    if (format !== 'serialized' || version.schemaType !== 'PROTOBUF') return version;
    const schema = await this.#checker.serialized(this.#stored(version), signal);
    return { ...version, schema };
  }

  async #find(proposal: Proposal, versions: readonly Version[], signal: AbortSignal): Promise<Version | undefined> {
    const candidates = candidatesOf(proposal, versions);
    const same = candidates.find(({ schema }) => schema === proposal.content.schema);
    if (same !== undefined || candidates.length === 0) return same;
    const form = proposal.normalize ? 'normalized' : 'text';
    const wanted = digest((await this.#forms(proposal, signal))[form]);
    for (const version of candidates) if ((await this.#digestsOf(version, signal))?.[form] === wanted) return version;
    return undefined;
  }

  async #compare(proposal: Proposal, only: Version | undefined, signal: AbortSignal): Promise<string[]> {
    const proposed = this.#proposed(proposal);
    const messages: string[] = [];
    for (const { version, direction } of comparisonsOf(proposal, only)) {
      const found = await unlessInvalid(() => {
        const earlier = this.#stored(version);
        const [reader, writer] = direction === 'backward' ? [proposed, earlier] : [earlier, proposed];
        return this.#checker.incompatibilities({ reader, writer }, signal);
      });
      const where =
        direction === 'backward'
          ? `The new schema cannot read data of version ${version.version}`
          : `Version ${version.version} cannot read data of the new schema`;
      if (found instanceof Rejection) messages.push(`Version ${version.version} cannot be compared. ${found.message}`);
      else messages.push(...found.map((reason) => `${where}: ${reason}`));
      if (messages.length >= MESSAGES_MAX) break;
    }
    return messages;
  }

  #forms(proposal: Proposal, signal: AbortSignal): Promise<Forms> {
    return this.#checker.forms(this.#proposed(proposal), signal);
  }

  /**
   * Returns the source of a proposal. An import is checked leniently, because the other registry may have been lenient.
   */
  #proposed({ subject, content, isImport }: Proposal): SchemaSource {
    return { ...sourceOf(this.#state, subject, content), isRegistered: isImport };
  }

  #stored(version: Version): SchemaSource {
    return { ...sourceOf(this.#state, version.subject, version), isRegistered: true };
  }

  /** Returns undefined for a version that another registry has accepted and this one cannot parse. */
  async #digestsOf(version: Version, signal: AbortSignal): Promise<Forms | undefined> {
    if (this.#digests.has(version)) return this.#digests.get(version);
    const forms = await unlessInvalid(() => this.#checker.forms(this.#stored(version), signal));
    const digests =
      forms instanceof Rejection ? undefined : { text: digest(forms.text), normalized: digest(forms.normalized) };
    this.#digests.set(version, digests);
    return digests;
  }
}

async function unlessInvalid<T>(work: () => Promise<T>): Promise<T | Rejection> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Rejection && error.reason === 'invalidSchema') return error;
    throw error;
  }
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('base64');
}
