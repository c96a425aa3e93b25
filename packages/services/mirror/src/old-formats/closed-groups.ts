import type { Client } from '@moldau/client';
import type { MirrorLink } from '@moldau/proto';
import { CLOSED_GROUP_CONFIGS } from '@moldau/settings';
import type { Call } from '../cluster/call.ts';
import { setConfigs, targetTopics } from '../cluster/topics.ts';

/** Below level 18 a failover has stopped the groups of its source by configs of topics. Removes them. @throws MoldauError */
export async function removeGroupFence(oldSource: Client, link: MirrorLink, call: Call): Promise<void> {
  const names = CLOSED_GROUP_CONFIGS.map(({ name }) => name);
  const fenced = (await targetTopics(oldSource, link, call)).filter((it) => names.some((name) => it.configs.has(name)));
  await setConfigs(oldSource, fenced, () => Object.fromEntries(names.map((name) => [name, undefined])), call);
}
