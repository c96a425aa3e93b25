import { type Client, MoldauError } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import type { MirrorDifference, MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../../cluster/call.ts';
import { selectsTopic } from '../../cluster/link-scope.ts';
import type { Registries } from '../../cluster/registries.ts';
import { configOf, listTopics, sourceTopics, withConfigs } from '../../cluster/topics.ts';
import type { StateSync, SyncRound } from '../state-sync.ts';
import { IMPORTED, inheritJumps, jumpOf, reservingVersion, SCHEMAS_TOPIC } from './schema-ids.ts';

/** Imports the schemas of a registry. A link without one has them only if it copies the registry's topic. */
export const SCHEMA_SYNC: StateSync = {
  name: 'schemas',
  everyMs: 2_000,

  async copy(clusters, { link, mayChange, handover }, call) {
    if (!importsSchemas(link)) return [];
    try {
      const findings = await registriesOf(clusters).copy(link, mayChange, call);
      return findings.map(({ message, remedy, severity }) => ({
        topic: '',
        message: `${message}: ${remedy}`,
        // A long import must not be awaited while the source is closed to producers.
        severity: severity === 'pending' && handover?.isFinal === false ? 'loss' : severity,
      }));
    } catch (error) {
      const message = `schemas are not imported: ${failureOf(error, call.signal).message}`;
      return [{ topic: '', message, severity: 'loss' }];
    }
  },

  async differences(clusters, { link }, call) {
    if (!importsSchemas(link)) return await uncopiedRegistries(clusters.source, link, call);
    const findings = await registriesOf(clusters).compare(link, call);
    return findings.map(({ message, remedy }) => ({ kind: 'schemas', message, remedy }));
  },

  async check(clusters, { link, asked }, call) {
    const isAsked = Boolean(asked.sourceRegistry);
    if (!importsSchemas(link)) return;
    if ((await sourceTopics(clusters.source, link, call)).some(({ name }) => name === SCHEMAS_TOPIC)) {
      const message = `schemas cannot be imported into a read-only copy of ${SCHEMAS_TOPIC}: add --exclude-topics ${SCHEMAS_TOPIC}, or leave out --source-registry`;
      throw new MoldauError('INVALID_ARGUMENT', message);
    }
    // Fails for a wrong URL or login. What it finds is shown as differences.
    if (isAsked) await registriesOf(clusters).compare(link, call);
  },

  reverse(_clusters, { link: { name }, store, oldStore }, call) {
    const topics = oldStore.link(name).failoverPoints.map(({ topic }) => topic);
    return inheritJumps({ store, name }, { oldStore, topics }, call);
  },

  /** The ids also jump in a planned failover, because nothing closes the registry of the source. */
  async finish(clusters, { link, store }, call) {
    if (!importsSchemas(link)) return;
    try {
      const stored = { target: clusters.target, store, name: link.name };
      const jump = (known: number) => jumpOf(stored, { registry: IMPORTED, known }, call).then(reservingVersion);
      await registriesOf(clusters).endImport(link, jump, call);
    } catch (error) {
      const { code, message } = failureOf(error, call.signal);
      throw new MoldauError(
        code,
        `the topics are writable, but the registry accepts no new schemas yet (${message}). Run the failover again`,
      );
    }
  },
};

/** Resolves when the target has the schemas that the source has now, except those that it refuses. @throws MoldauError */
export async function importPresent(
  clusters: Clusters,
  { link, mayChange }: Pick<SyncRound, 'link' | 'mayChange'>,
  call: Call,
): Promise<void> {
  if (!importsSchemas(link)) return;
  const left = (await registriesOf(clusters).copy(link, mayChange, call)).find(
    ({ severity }) => severity === 'pending',
  );
  if (left !== undefined) throw new MoldauError('REQUEST_TIMED_OUT', left.message);
}

export function importsSchemas({ sourceRegistry }: MirrorLink): boolean {
  return sourceRegistry !== '';
}

function registriesOf({ registries }: Pick<Clusters, 'registries'>): Registries {
  if (registries !== undefined) return registries;
  throw new MoldauError('INVALID_ARGUMENT', 'this program has no clients of the registries: use moldau mirror');
}

/** Finds the topics of registries by their usual name, or by the config that Moldau's registry gives to another. */
async function uncopiedRegistries(source: Client, link: MirrorLink, call: Call): Promise<MirrorDifference[]> {
  const { topics } = await listTopics(source, call);
  const others = topics.filter(({ name, partitionCount }) => partitionCount === 1 && !selectsTopic(link, name));
  // A mirror needs no rights on topics that it does not copy.
  const configured = (await unlessError('TOPIC_AUTHORIZATION_FAILED', withConfigs(source, others, call))) ?? [];
  const marked = new Set(configured.filter((it) => configOf(it, 'backup.order') === 'schemas').map((it) => it.name));
  return others
    .filter(({ name }) => name === SCHEMAS_TOPIC || marked.has(name))
    .map(({ name }) => ({
      kind: 'schemas',
      message: `the source has schemas in ${name} that the mirror does not copy, so records that name them cannot be decoded here`,
      remedy: `add ${name} to --topics, or import them with --source-registry and --registry`,
    }));
}
