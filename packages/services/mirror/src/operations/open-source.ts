import type { Client } from '@moldau/client';
import { MirrorLink } from '@moldau/proto';
import { type Call, mapConcurrently } from '../cluster/call.ts';
import { isWorking } from '../cluster/link-scope.ts';
import { listCopies } from '../cluster/topics.ts';
import { finalEnds, promoteTopic, stopTopics } from '../failover/promotion.ts';
import { LinkStore } from '../link/link-store.ts';
import { alterMirror } from '../link/mirror-control.ts';

export interface SourceOpening {
  readonly name: string;
  /** Needed only if several clusters have a mirror of this name. */
  readonly peerClusterId?: string | undefined;
  /** Names, or prefixes with `*`. Default: all, and topics can be created again. */
  readonly topics?: readonly string[] | undefined;
  readonly validateOnly?: boolean | undefined;
}

/**
 * Makes the topics that a failover has closed writable, without asking the other cluster. It also gives up an unfinished
 * failback, whose topics (`copies`) may already have lost their tails to saved topics.
 *
 * @throws MoldauError
 */
export async function openSource(
  client: Client,
  { name, peerClusterId = '', topics = [], validateOnly = false }: SourceOpening,
  call: Call,
): Promise<{ readonly peerClusterId: string; readonly topics: readonly string[]; readonly copies: readonly string[] }> {
  const change = { kind: 'opening', value: { topics } } as const;
  const { record, openedTopics } = await alterMirror(client, { name, peerClusterId, change, validateOnly }, call);
  const scope = topics.length === 0 && record?.target?.phase === 'unspecified' ? record.target.scope : undefined;
  const own = scope && (await LinkStore.open(client, call)).find(name);
  const copies =
    scope === undefined || (own && isWorking(own))
      ? []
      : await listCopies(client, MirrorLink.create({ name, ...scope }), call);
  if (!validateOnly) {
    await stopTopics(client, copies, call);
    await mapConcurrently(copies, (copy) => finalEnds(client, copy, call).then(() => promoteTopic(client, copy, call)));
  }
  return { peerClusterId: record?.peerClusterId ?? '', topics: openedTopics, copies: copies.map((it) => it.name) };
}
