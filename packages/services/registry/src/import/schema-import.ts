import { isDeepStrictEqual } from 'node:util';
import { counted, quoted } from '@moldau/base';
import {
  type RegistryCallOptions as Call,
  qualified,
  type RegistryClient,
  RegistryError,
  type SchemaVersion,
} from '@moldau/registry-client';
import { configOf } from '../core/fields.ts';
import { Rejection } from '../core/rejection.ts';
import { GLOBAL_SCOPE } from '../core/subject-name.ts';
import { type Finding, type ImportPlan, nameOf, notImported, planImport } from './import-plan.ts';
import { type Listing, readListing, scopeOf, unlessNotFound, versionsIn } from './listing.ts';

/** Time after which all versions and configs are compared, and refused ones tried again. A config costs two requests. */
const FULL_ROUND_MS = 300_000;
/** Versions that one round adds, so that a long import reports its progress. */
const ADDED_MAX = 1_000;
/** Scopes whose configs are compared at the same time. */
const CONFIGS_AT_ONCE = 8;

type Both<T> = Readonly<Record<'source' | 'target', T>>;
type MayChange = () => Promise<boolean>;
/** A subject or a context; undefined is the default context. */
type Scope = string | undefined;

/**
 * Makes a Moldau registry follow one with Confluent's API, with the same ids and versions. It stores nothing, and
 * several may run. The target is in the mode IMPORT until {@link endImport}. All methods throw RegistryError.
 */
export class SchemaImport {
  readonly #registries: Both<RegistryClient>;
  /** What the last round has read before its changes, and what it could not do. */
  #last: (Both<Listing> & { readonly findings: readonly Finding[] }) | undefined;
  /** The scopes whose configs need no comparison before the next full round, with what was not copied. */
  readonly #configs = new Map<Scope, readonly Finding[]>();
  #fullRoundMs = -Infinity;

  constructor(registries: Both<RegistryClient>) {
    this.#registries = registries;
  }

  /** Lists the versions that cannot be imported, and those that only the target has. It changes nothing. */
  async compare(call: Call): Promise<Finding[]> {
    const { refused, extra } = planOf(await this.#read(call));
    const own = extra.slice(0, 1).map(
      (first): Finding => ({
        message: `the registry here has ${counted(extra.length, 'version')} that the source lacks, such as ${nameOf(first)}`,
        remedy: 'delete those that the source has deleted permanently; the ids of others may collide with new ones',
        severity: 'harmless',
      }),
    );
    return [...refused, ...own];
  }

  /** Does one round. `mayChange` is asked before each change that the target would still accept after the import. */
  async copy(mayChange: MayChange, call: Call): Promise<Finding[]> {
    const { target } = this.#registries;
    if ((await globalMode(target, call)) !== 'IMPORT') {
      if (!(await mayChange())) return [];
      await target.setMode('IMPORT', { ...call, subject: GLOBAL_SCOPE, force: true });
      this.#fullRoundMs = -Infinity;
    }
    if (performance.now() - this.#fullRoundMs >= FULL_ROUND_MS) {
      this.#fullRoundMs = performance.now();
      this.#last = undefined;
      this.#configs.clear();
    }
    const listings = await this.#read(call);
    const ownModes = await this.#ownModes(listings.source, call);
    const last = this.#last;
    if (last?.source === listings.source && last.target === listings.target && ownModes.length === 0)
      return [...last.findings];
    const findings = [...ownModes, ...(await this.#copyVersions(planOf(listings), mayChange, call))];
    // An alias among the configs would redirect the versions that are still to come.
    if (!findings.some(({ severity }) => severity === 'pending'))
      findings.push(...(await this.#copyConfigs(listings.source, mayChange, call)));
    const isComplete = ownModes.length === 0 && (await mayChange());
    this.#last = isComplete ? { ...listings, findings } : undefined;
    return findings;
  }

  async #read(call: Call): Promise<Both<Listing>> {
    const source = await readListing(this.#registries.source, this.#last?.source, call);
    return { source, target: await readListing(this.#registries.target, this.#last?.target, call) };
  }

  /** Finds the contexts whose own mode hides the global one. They may give out ids. */
  async #ownModes(source: Listing, call: Call): Promise<Finding[]> {
    const findings: Finding[] = [];
    for (const context of source.keys()) {
      const subject = scopeOf(context);
      const mode = await this.#registries.target.mode({ ...call, subject });
      if (mode === 'IMPORT') continue;
      const message = `the context ${quoted(context)} has its own mode ${mode} here, so its schemas are not imported`;
      findings.push({ message, remedy: `run moldau schema mode --reset ${subject ?? ''}`.trim(), severity: 'loss' });
    }
    return findings;
  }

  async #copyVersions({ added, deleted, refused }: ImportPlan, mayChange: MayChange, call: Call): Promise<Finding[]> {
    const { target } = this.#registries;
    const findings = [...refused];
    const aliases = new Map<string, string | undefined>();
    const change = ({ subject }: SchemaVersion, send: () => Promise<unknown>) =>
      refusalOf(async () => {
        if (!aliases.has(subject)) aliases.set(subject, (await target.config({ ...call, subject })).alias);
        // The request would change the versions of another subject.
        if (aliases.get(subject)) throw new Rejection('invalidSubject', 'the subject is an alias here');
        await send();
        this.#configs.delete(subject);
      });
    const missing = new Set(added);
    for (const [at, each] of added.entries()) {
      if (added.length - missing.size >= ADDED_MAX) {
        const message = `the import of schemas has ${counted(added.length - at, 'version')} left`;
        findings.push({ message, remedy: 'wait for the copier', severity: 'pending' });
        break;
      }
      const why = await change(each, () =>
        target.register(each.subject, each, { ...call, id: each.id, version: each.version }),
      );
      if (why === undefined) missing.delete(each);
      else findings.push(notImported(each, why, 'remove the cause, or delete it permanently in the source'));
    }
    for (const each of deleted.filter((version) => !missing.has(version))) {
      if (!(await mayChange())) break;
      // Another copier may have deleted it.
      const why = await change(each, () => unlessNotFound(target.deleteVersion(each.subject, each.version, call)));
      if (why === undefined) continue;
      const message = `${nameOf(each)} is deleted in the source, but not here (${why})`;
      findings.push({ message, remedy: 'use moldau schema delete', severity: 'harmless' });
    }
    return findings;
  }

  async #copyConfigs(source: Listing, mayChange: MayChange, call: Call): Promise<Finding[]> {
    const contexts = [...source.keys()].map(scopeOf);
    const scopes = new Set([...contexts, ...versionsIn(source).map(({ subject }) => subject)]);
    const due = [...scopes].filter((scope) => !this.#configs.has(scope));
    const copy = async (subject: Scope): Promise<void> => {
      const scope = { ...call, subject, defaultToGlobal: contexts.includes(subject) };
      const why = await refusalOf(() => this.#copyConfig(scope, mayChange));
      if (why === undefined) return;
      const message = `the config of ${subject ? quoted(subject) : 'the registry'} is not copied as it is (${why})`;
      this.#configs.set(subject, [{ message, remedy: 'change it in the source', severity: 'harmless' }]);
    };
    while (due.length > 0) await Promise.all(due.splice(0, CONFIGS_AT_ONCE).map(copy));
    return [...this.#configs.values()].flat();
  }

  /** A context gets the config that applies to it in the source, and a subject only its own. @throws Rejection too */
  async #copyConfig(scope: Call & { subject: Scope; defaultToGlobal: boolean }, mayChange: MayChange): Promise<void> {
    const { source, target } = this.#registries;
    const given = (await unlessNotFound(source.config(scope))) ?? {};
    const wanted = configOf({ ...given });
    const existing = (await unlessNotFound(target.config(scope))) ?? {};
    if (!isDeepStrictEqual(wanted, existing)) {
      if (!(await mayChange())) return;
      if (Object.keys(existing).some((name) => !(name in wanted))) await unlessNotFound(target.deleteConfig(scope));
      if (Object.keys(wanted).length > 0) await target.setConfig(wanted, scope);
    }
    const unknown = Object.keys(given).find((name) => !(name in wanted));
    if (unknown !== undefined) throw new Rejection('badRequest', `this registry has no setting ${quoted(unknown)}`);
    this.#configs.set(scope.subject, []);
  }
}

/** A version that no record names. It has the last id that is skipped. */
type Reservation = Pick<SchemaVersion, 'subject' | 'version' | 'id' | 'schema'>;

/**
 * Lets the target of an import accept new schemas. Their ids follow the result of `jump`, which gets the highest id in use.
 *
 * @throws RegistryError
 */
export async function endImport(
  target: RegistryClient,
  jump: (highestId: number) => Promise<Reservation>,
  call: Call,
): Promise<void> {
  const listing = await readListing(target, undefined, call);
  const highestIds = [...listing.values()].map(({ highestId = 0 }) => highestId);
  const reservation = await jump(
    [...highestIds, ...versionsIn(listing).map(({ id }) => id)].reduce((max, id) => Math.max(max, id), 0),
  );
  if ((await unlessNotFound(target.reserveIds(reservation.id, call))) === undefined)
    await importReservation(target, listing, reservation, call);
  if ((await globalMode(target, call)) === 'IMPORT') await target.deleteMode({ ...call, subject: GLOBAL_SCOPE });
}

/** Only Moldau's registry reserves ids. Any other continues after the highest id that a context has had. */
async function importReservation(
  target: RegistryClient,
  listing: Listing,
  { subject: name, version, id, schema }: Reservation,
  call: Call,
): Promise<void> {
  for (const [context, { all }] of listing) {
    if (all.some((each) => each.id === id && each.deleted)) continue;
    const subject = qualified(name, context);
    await target.setMode('IMPORT', { ...call, subject: GLOBAL_SCOPE, force: true });
    await target.register(subject, { schema }, { ...call, id, version });
    await unlessNotFound(target.deleteVersion(subject, version, call));
  }
}

function globalMode(registry: RegistryClient, call: Call): Promise<string> {
  return registry.mode({ ...call, subject: GLOBAL_SCOPE });
}

function planOf({ source, target }: Both<Listing>): ImportPlan {
  return planImport({ source: versionsIn(source), target: versionsIn(target) });
}

/** Returns why one item is refused. @throws RegistryError for a failure that the other items would meet too */
async function refusalOf(work: () => Promise<void>): Promise<string | undefined> {
  try {
    await work();
    return undefined;
  } catch (error) {
    if (error instanceof Rejection) return error.message;
    if (!(error instanceof RegistryError)) throw error;
    if (error.retriable || error.failure === 'aborted' || error.status === 401 || error.status === 403) throw error;
    return error.message;
  }
}
