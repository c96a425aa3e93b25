/** Answers the requests that bring a schema. The core decides, and the checker does the slow work between its steps. */
import { createHash } from 'node:crypto';
import { present, quoted } from '@moldau/base';
import type { SchemaForms, SchemaSource } from '@moldau/schemas';
import type { Checker } from './checker/checker.ts';
import { reservationProblems, reservedNames } from './core/data-contract.ts';
import { type VersionName, type Visibility, versionOf, versionsOf } from './core/queries.ts';
import { sourceOf } from './core/references.ts';
import {
  candidatesOf,
  checkAddable,
  comparisonsOf,
  type Proposal,
  planVersion,
  printedAs,
  proposalOf,
  reusableVersions,
  type Submission,
} from './core/registration.ts';
import type { Plan, RegistryState, Version } from './core/registry-state.ts';
import { orRejection, Rejection } from './core/rejection.ts';
import { policyOf } from './core/settings.ts';

/** With so many reasons, further versions are not compared. */
const MESSAGES_MAX = 100;

/** All methods throw a Rejection. */
export class Submissions {
  readonly #state: RegistryState;
  readonly #checker: Checker;
  /** Hashes of the keys of stored versions. Another registry, or an earlier release, may have printed them differently. */
  readonly #digests = new WeakMap<Version, Map<string, string | Rejection>>();

  constructor(state: RegistryState, checker: Checker) {
    this.#state = state;
    this.#checker = checker;
  }

  async planRegistration(submission: Submission, signal: AbortSignal): Promise<Plan<Version>> {
    const proposal = proposalOf(this.#state, submission);
    const { subject, id, isImport, config } = proposal;
    const existing = await this.#find(proposal, reusableVersions(proposal), signal);
    if (existing !== undefined) {
      if ((id ?? existing.id) === existing.id) return { changes: [], result: existing };
      throw new Rejection('idDoesNotMatch', `The schema has the id ${existing.id}, not ${id}. Send no id.`);
    }
    checkAddable(this.#state, proposal);
    const forms = await this.#forms(proposal, signal);
    if (proposal.keepsTags && !isImport) await this.#checkTags(proposal, signal);
    const messages = isImport ? [] : await this.#compare(proposal, undefined, signal);
    if (messages.length === 0) return planVersion(this.#state, proposal, forms, Date.now());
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
    if (
      name === undefined &&
      (await this.#find(proposal, proposal.asLatest ? proposal.live.slice(-1) : proposal.live, signal))
    )
      return [];
    return await this.#compare(proposal, only, signal);
  }

  /** Returns the text of a version in a `format`. Each one changes the schemas of only one type. */
  async formatted(version: Version, kind: 'serialized' | 'resolved', signal: AbortSignal): Promise<string> {
    if (version.schemaType !== (kind === 'serialized' ? 'PROTOBUF' : 'AVRO')) return version.schema;
    return present((await this.#checker.run({ kind, source: this.#stored(version) }, signal))[0], 'the text');
  }

  /** Returns why a stored schema, or a part of it, cannot be used for data. */
  async gapsOf(version: Version, signal: AbortSignal): Promise<readonly string[]> {
    const gaps = await orRejection(['invalidSchema', 'schemaTooLarge'], () =>
      this.#checker.run({ kind: 'gaps', source: this.#stored(version) }, signal),
    );
    return gaps instanceof Rejection ? [gaps.message] : gaps;
  }

  /** Several versions can have one key, so the text decides first. */
  async #find(proposal: Proposal, versions: readonly Version[], signal: AbortSignal): Promise<Version | undefined> {
    const { content, normalize } = proposal;
    const { direct, resolved } = candidatesOf(proposal, versions);
    const same = direct.find(({ schema }) => schema === content.schema);
    if (same !== undefined || direct.length + resolved.length === 0) return same;
    const forms = await this.#forms({ ...proposal, isLenient: true }, signal);
    const printed = printedAs(direct, forms);
    if (printed !== undefined) return printed;
    const wanted = digest(forms.key);
    for (const [at, version] of [...direct, ...resolved].entries())
      if ((await this.#digestOf(version, { normalize, resolve: at >= direct.length }, signal)) === wanted)
        return version;
    return undefined;
  }

  async #compare(proposal: Proposal, only: Version | undefined, signal: AbortSignal): Promise<string[]> {
    const proposed = this.#proposed(proposal);
    const policy = policyOf(proposal.config) ?? 'STRICT';
    const messages = await this.#fieldProblems(proposal, only ?? proposal.live.at(-1), signal);
    for (const { version, direction } of comparisonsOf(proposal, only)) {
      const found = await orRejection(['invalidSchema'], () => {
        const earlier = this.#stored(version);
        const [reader, writer] = direction === 'backward' ? [proposed, earlier] : [earlier, proposed];
        return this.#checker.run({ kind: 'compare', reader, writer, policy }, signal);
      });
      const where =
        direction === 'backward'
          ? `The new schema cannot read data of version ${version.version}`
          : `Version ${version.version} cannot read data of the new schema`;
      if (found instanceof Rejection)
        messages.push(
          `Version ${version.version} cannot be compared. ${found.message} A soft delete of it keeps its id, and ends the comparison.`,
        );
      else messages.push(...found.map((reason) => `${where}: ${reason}`));
      if (messages.length >= MESSAGES_MAX) break;
    }
    return messages;
  }

  /** A warning would not do: serializers show none, and would write a field without its tag unencrypted. */
  async #checkTags(proposal: Proposal, signal: AbortSignal): Promise<void> {
    const latest = proposal.live.at(-1);
    if (latest === undefined) return;
    const dropped = await this.#checker.run(
      { kind: 'tags', previous: this.#stored(latest), next: this.#proposed(proposal) },
      signal,
    );
    if (dropped.length === 0) return;
    const advice = 'This registry does not copy tags for propagateSchemaTags. Put them into the new schema.';
    throw new Rejection('invalidSchema', [...dropped.slice(0, MESSAGES_MAX), advice].join(' '));
  }

  async #fieldProblems(proposal: Proposal, previous: Version | undefined, signal: AbortSignal): Promise<string[]> {
    const { config, completed: next } = proposal;
    if (config.validateFields !== true) return [];
    const reserved = [...reservedNames(next)];
    const used = await this.#checker.run({ kind: 'fields', source: this.#proposed(proposal), reserved }, signal);
    return reservationProblems({ next, previous, used }).slice(0, MESSAGES_MAX);
  }

  #forms(proposal: Proposal, signal: AbortSignal): Promise<SchemaForms> {
    return this.#checker.forms(this.#proposed(proposal), proposal.normalize, signal);
  }

  #proposed({ subject, content, isLenient }: Proposal): SchemaSource {
    return { ...sourceOf(this.#state, subject, content), isRegistered: isLenient };
  }

  #stored(version: Version): SchemaSource {
    return { ...sourceOf(this.#state, version.subject, version), isRegistered: true };
  }

  /** Returns a Rejection for a version that another registry has accepted and this one cannot parse. */
  async #digestOf(
    version: Version,
    form: { readonly normalize: boolean; readonly resolve: boolean },
    signal: AbortSignal,
  ): Promise<string | Rejection> {
    const compute = async (): Promise<string> => {
      const resolved = form.resolve && { schema: await this.formatted(version, 'resolved', signal), references: [] };
      return digest((await this.#checker.forms(this.#stored({ ...version, ...resolved }), form.normalize, signal)).key);
    };
    const known = this.#digests.get(version) ?? new Map<string, string | Rejection>();
    const name = JSON.stringify(form);
    const found = known.get(name) ?? (await orRejection(['invalidSchema'], compute));
    this.#digests.set(version, known.set(name, found));
    return found;
  }
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('base64');
}
