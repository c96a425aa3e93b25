import type { Client } from '@moldau/client';
import { MIRROR_GUARD } from '@moldau/client/parts';
import { MirrorLink } from '@moldau/proto';
import { type Call, mapConcurrently } from '../cluster/call.ts';
import { isWorking } from '../cluster/link-scope.ts';
import { listCopies } from '../cluster/topics.ts';
import { finalEnds, promoteTopic, stopTopics } from '../failover/promotion.ts';
import { restoreOldCopies } from '../history/old-copies.ts';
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

interface OpenedSource {
  readonly peerClusterId: string;
  readonly topics: readonly string[];
  readonly copies: readonly string[];
  readonly warnings: readonly string[];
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
): Promise<OpenedSource> {
  const change = { kind: 'opening', value: { topics } } as const;
  const { record, openedTopics } = await alterMirror(client, { name, peerClusterId, change, validateOnly }, call);
  const opened = { peerClusterId: record?.peerClusterId ?? '', topics: openedTopics, copies: [], warnings: [] };
  if (topics.length > 0 || record?.target?.phase !== 'unspecified') return opened;
  await using store = await LinkStore.open(client, call);
  const own = store.find(name);
  const link = MirrorLink.create({ name, ...record.target.scope });
  const copies = own && isWorking(own) ? [] : await listCopies(client, link, call);
  const warnings: string[] = [];
  if (own?.sourceClusterId === record.peerClusterId && isWorking(own))
    warnings.push(`the mirror is already reversed. To open its copies too: moldau mirror failover ${name} --force`);
  if (!validateOnly) {
    // Another failback may begin meanwhile.
    const guarded = {
      ...call,
      [MIRROR_GUARD]: { name, peerClusterId: record.peerClusterId, turn: record.target.turn },
    };
    const context = { target: client, name, store, acceptsLoss: true, note: (text: string) => warnings.push(text) };
    await stopTopics(client, copies, guarded);
    await mapConcurrently(copies, async (copy) => {
      await restoreOldCopies(context, copy, guarded);
      await finalEnds(client, copy, guarded);
      await promoteTopic(client, copy, guarded);
    });
  }
  return { ...opened, copies: copies.map((it) => it.name), warnings };
}
