/** The last step of a whole failover: the target says that it has taken over, and clients with a standby move to it. */

import { listValue, NO_ERROR } from '@moldau/base';
import type { Client } from '@moldau/client';
import { errorFromWire, MIRROR_GUARD, partsOf } from '@moldau/client/parts';
import { MIRRORS_TOPIC } from '@moldau/metadata';
import { AlterConfigsRequest, ApiService, ConfigChange, type MirrorLink } from '@moldau/proto';
import { FAILOVER_POINT_CONFIG, TAKEOVERS_CONFIG, takeoverText, takeoverValue } from '@moldau/settings';
import type { Call } from '../cluster/call.ts';
import { agreedPoints } from '../cluster/link-scope.ts';
import { someNames } from '../cluster/some-names.ts';
import { listTopics, setConfigs } from '../cluster/topics.ts';
import type { LinkStore } from '../link/link-store.ts';

/** Longest failover point of a topic. The older versions of Kafka's DescribeConfigs limit a value to this length. */
const POINT_LENGTH_MAX = 32_767;

interface Announcement {
  readonly target: Client;
  /** Of the link that has failed over. */
  readonly name: string;
  readonly note: (text: string) => void;
}

/** Announces the takeover once all links from the same source have failed over: a client moves as a whole. @throws MoldauError */
export async function announceTakeover(of: Announcement, store: LinkStore, call: Call): Promise<void> {
  const { target, name, note } = of;
  const { sourceClusterId: clusterId } = store.link(name);
  const links = store.linksFrom(clusterId);
  const waiting = links.filter(({ state }) => state !== 'failed-over').map((link) => link.name);
  if (waiting.length > 0)
    return note(
      `clients with a standby move only when the other mirrors of this source have failed over too: ${someNames(waiting)}`,
    );
  const generation = Math.max(...links.map((link) => link.generation));
  if (generation === 0) return;
  for (const link of links) await storePoints(of, link, call);
  const older = await takeoversBefore(target, { clusterId, generation }, call);
  await changeTakeovers(
    target,
    { listChange: 'append', value: takeoverText({ clusterId, numbers: [generation] }) },
    call,
  );
  if (older.length > 0) await changeTakeovers(target, { listChange: 'subtract', value: older.join() }, call);
}

async function takeoversBefore(
  target: Client,
  { clusterId, generation }: { readonly clusterId: string; readonly generation: number },
  call: Call,
): Promise<string[]> {
  const [described] = await target.admin().describeConfigs([{ type: 'topic', name: MIRRORS_TOPIC }], call);
  const stored = listValue(described?.entries.find((entry) => entry.name === TAKEOVERS_CONFIG.name)?.value ?? '');
  return stored.filter((item) => {
    const value = takeoverValue(item);
    return value?.clusterId === clusterId && (value.numbers[0] ?? 0) < generation;
  });
}

async function storePoints({ target, note }: Announcement, link: MirrorLink, call: Call): Promise<void> {
  const { sourceClusterId: clusterId } = link;
  // Beyond a divergence, the position of a client may stand for other records than the copy has.
  const ends = new Map(agreedPoints(link).map(({ topicId, endOffsets }) => [topicId, endOffsets]));
  const topics = (await listTopics(target, call)).topics.flatMap((topic) => {
    const numbers = ends.get(topic.topicId);
    if (numbers === undefined) return [];
    const point = takeoverText({ clusterId, numbers });
    if (point.length <= POINT_LENGTH_MAX) return [{ ...topic, point }];
    note(
      `topic ${topic.name} has too many partitions to tell clients their ends: its consumers without a group get LOG_TRUNCATED, and must seek`,
    );
    return [{ ...topic, point: takeoverText({ clusterId, numbers: [] }) }];
  });
  await setConfigs(target, topics, ({ point }) => ({ [FAILOVER_POINT_CONFIG.name]: point }), call);
}

/** The controller changes the list, so that failovers from two sources do not overwrite each other. */
async function changeTakeovers(
  target: Client,
  change: Pick<ConfigChange, 'listChange' | 'value'>,
  call: Call,
): Promise<void> {
  const { calls, metadata } = partsOf(target);
  const changes = [
    ConfigChange.create({
      resourceType: 'topic',
      resourceName: MIRRORS_TOPIC,
      name: TAKEOVERS_CONFIG.name,
      ...change,
    }),
  ];
  const request = AlterConfigsRequest.create({ changes, guard: call[MIRROR_GUARD] });
  const response = await calls.any((channel, limits) => channel.call(ApiService.alterConfigs, request, limits), call);
  metadata.saw(response.metadataOffset);
  const failure = response.outcomes.find(({ errorCode }) => errorCode !== NO_ERROR);
  if (failure === undefined) return;
  throw errorFromWire(
    failure.errorCode,
    `the topics are writable, but clients with a standby may not know it (${failure.message}): run the failover again`,
  );
}
