import { partsOf } from '@moldau/client/parts';
import { type MirrorLink, MirrorTransition } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { controlOf, decidedLink, scopeOf } from '../link/adoption.ts';
import type { LinkStore } from '../link/link-store.ts';
import { MirrorControl } from '../link/mirror-control.ts';
import { SourceRecord } from './source-record.ts';

const PEER_MS = 3_000;

/**
 * Runs the steps of a failback as a transition of the old source's record, unless another process has done them.
 *
 * @param of the reversed link, and the store of the old source
 * @param work ends by storing the link
 * @throws MoldauError
 */
export async function withFailback(
  clusters: Clusters,
  { link, store }: { readonly link: MirrorLink; readonly store: LinkStore },
  call: Call,
  work: (call: Call) => Promise<void>,
): Promise<void> {
  const { target } = clusters;
  const { name, generation } = link;
  const control =
    store.find(name)?.sourceClusterId === link.sourceClusterId
      ? await controlOf({ target, store, name }, call)
      : await MirrorControl.open(target, link, call);
  await control.awaitRunner(call);
  await store.refresh(call);
  // A record may have outlived its link.
  if (control.state.phase === 'copying' && store.find(name) === undefined) await control.tryTo('delete', {}, call);
  const isDone = (): boolean => control.state.phase === 'copying' && control.state.takeoverGeneration === generation;
  if (isDone()) return;
  if (!(await control.tryTo('fail-back', { generation, scope: scopeOf(link) }, call))) throw control.overtaken();
  await control.run(call, async (leased) => {
    await work(control.guarded(leased));
    await store.put(decidedLink(control.state), name, link, leased);
    await control.proceed('failed-back', leased);
  });
  await confirmFence(clusters, link, { ...call, timeoutMs: PEER_MS });
}

/** Tells the cluster that took over that this one is closed. Without the right to do so, its own copier finds that out. */
async function confirmFence(clusters: Clusters, link: MirrorLink, call: Call): Promise<void> {
  const value = MirrorTransition.create({ event: 'followed', generation: link.generation });
  try {
    await (await SourceRecord.open(clusters, link, call))?.alter({ change: { kind: 'transition', value } }, call);
  } catch (error) {
    const reason = failureOf(error, call.signal).message;
    partsOf(clusters.target).ports.logger.info('the new source is not told of the failback', { reason });
  }
}
