import { NO_LEADER, type NodeId } from '@moldau/base';
import { shuffled } from '../pick.ts';
import { runUntilContent } from '../world/guarantee.ts';
import { BROKER_IDS, zoneName } from '../world/names.ts';
import { CALL, insistOn } from './operator-requests.ts';
import { SHARED_TOPIC, type Stage } from './stage.ts';

/** In the other seeds the zone stays drained during the later actions. */
const UNDRAIN_SHARE = 0.5;

/** The shared topic and the cluster prefer different zones, and the topic's first is drained. The leaders must follow. */
export async function preferAndDrainZones(stage: Stage): Promise<boolean> {
  const [a = '', b = '', c = ''] = shuffled(stage.random, BROKER_IDS.map(zoneName));
  const set = (name: string, setting: string, value: string): Promise<void> =>
    insistOn(
      stage,
      'zoner',
      (admin) => admin.alterConfigs([{ type: name === '' ? 'cluster' : 'topic', name, setting, value }], CALL),
      { codes: ['UNKNOWN_TOPIC_OR_PARTITION'] },
    );
  await set(SHARED_TOPIC, 'leader.preferred.zones', `${a},${b}`);
  await set('', 'leader.preferred.zones', `${a},${c}`);
  const usual = { shared: [a, b, c], others: [a, c, b] };
  await awaitLeaders(stage, usual);
  await set('', 'leader.drained.zones', a);
  await awaitLeaders(stage, { shared: [b, c, a], others: [c, b, a] });
  if (stage.random.chance(UNDRAIN_SHARE)) {
    await set('', 'leader.drained.zones', '');
    await awaitLeaders(stage, usual);
  }
  return true;
}

/** Fails the seed unless each partition comes to be led from the first of these zones with a healthy in-sync replica. */
async function awaitLeaders(stage: Stage, zones: Record<'shared' | 'others', readonly string[]>): Promise<void> {
  const { world } = stage;
  await runUntilContent(world, world.options.healMsMax, () => {
    const { topics, brokers } = stage.image;
    return [...topics.values()].flatMap(({ name, partitions }) => {
      const place = (id: NodeId): number => zones[name === SHARED_TOPIC ? 'shared' : 'others'].indexOf(zoneName(id));
      return partitions
        .filter(
          ({ leader, isr }) =>
            leader === NO_LEADER || isr.some((id) => place(id) < place(leader) && !brokers.get(id)?.demotion),
        )
        .map(
          ({ partition, leader, isr }) => `${name}/${partition} is led by ${leader}, not from the best zone of ${isr}`,
        );
    });
  });
}
