/**
 * Says which changes a viewer is offered. The brokers answer, and still check each change. A change is also offered if
 * they cannot say, as for the creation of a topic over the Kafka protocol.
 */
import type { AccessData, CreateAclRequest } from '@moldau/gateway';
import { useEffect } from 'preact/hooks';
import { queryOf } from '../state/address.ts';
import { session, useSession, viewerOf } from '../state/session.ts';
import { Store, useStore } from '../state/store.ts';
import { CLUSTER, get } from './request.ts';

type Operation = CreateAclRequest['operation'];

/** The queries of rights, of which one is enough for a change. */
export type Needs = readonly string[];

/** An answer is asked for again after this time. All buttons that need one right share it. */
const ANSWER_AGE_MS_MAX = 15_000;
/** A page needs a few answers for each of its rows at most. */
const ANSWERS_MAX = 1_000;

const answers = new Store<ReadonlyMap<string, boolean>>(new Map());
const askedAtMs = new Map<string, number>();

export function onCluster(operation: Operation): Needs {
  return [queryOf({ operation, resource_type: 'CLUSTER', resource_name: 'kafka-cluster' })];
}

/** Without a name: on any topic. The right to create or delete topics may also be one on the cluster. */
export function onTopic(operation: Operation, name?: string): Needs {
  const wider = operation === 'CREATE' || operation === 'DELETE' ? onCluster(operation) : [];
  return [queryOf({ operation, resource_type: 'TOPIC', resource_name: name }), ...wider];
}

export function onGroup(operation: Operation, name: string): Needs {
  return [queryOf({ operation, resource_type: 'GROUP', resource_name: name })];
}

/** A registry that checks logins decides by the ACLs of its topic, and the console for one that does not. */
export function onSchemas(operation: 'CREATE' | 'ALTER_CONFIGS'): Needs {
  return [...onCluster('ALTER'), ...onTopic(operation, '_schemas')];
}

export function onTransaction(id: string | null): Needs {
  const own =
    id === null ? [] : [queryOf({ operation: 'WRITE', resource_type: 'TRANSACTIONAL_ID', resource_name: id })];
  return [...onCluster('ALTER'), ...own];
}

/** Returns whether the viewer is offered a change. Most changes need Alter on the cluster. */
export function useMay(needs: Needs = onCluster('ALTER')): boolean {
  return useMayOnceKnown(needs) ?? false;
}

/** Like {@link useMay}, but undefined while the viewer waits for the answer. */
export function useMayOnceKnown(needs: Needs): boolean | undefined {
  const current = useSession();
  const known = useStore(answers);
  const viewer = viewerOf(current);
  useEffect(() => {
    if (!current.is_read_only) for (const query of needs) ask(viewer, query);
  });
  if (current.is_read_only) return false;
  const given = needs.map((query) => known.get(viewer + query));
  if (given.includes(true)) return true;
  if (!given.includes(undefined)) return false;
  // Without logins, clusters rarely have ACLs, so the viewer need not wait.
  return current.needs_sign_in ? undefined : true;
}

function ask(viewer: string, query: string): void {
  const key = viewer + query;
  if (Date.now() - (askedAtMs.get(key) ?? 0) < ANSWER_AGE_MS_MAX || viewer !== viewerOf(session.value)) return;
  if (askedAtMs.size >= ANSWERS_MAX) askedAtMs.clear();
  askedAtMs.set(key, Date.now());
  const keep = (isOffered: boolean): void => {
    if (answers.value.get(key) !== isOffered)
      answers.set(new Map([...answers.value].slice(-ANSWERS_MAX)).set(key, isOffered));
  };
  get<AccessData>(`${CLUSTER}/access${query}`).then(
    ({ is_allowed }) => keep(is_allowed),
    () => keep(answers.value.get(key) ?? true),
  );
}
