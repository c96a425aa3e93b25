/**
 * Below level 17 brokers could not remove a tail, so a failback deleted the topic and created it again. In between, an
 * empty topic was the template with its replicas and configs. After an interruption it is all that is left of the topic.
 */
import { present } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import type { FailoverPoint } from '@moldau/proto';
import { type Call, mapConcurrently } from '../cluster/call.ts';
import { configOf, listTopics, type Topic, withConfigs } from '../cluster/topics.ts';
import { savedName } from '../history/saved-topics.ts';

/** Creates the topics that an interrupted failback has deleted, and deletes all templates. @throws MoldauError */
export async function finishRecreations(target: Client, points: readonly FailoverPoint[], call: Call): Promise<void> {
  const topics = new Map((await listTopics(target, call)).topics.map((topic) => [topic.name, topic]));
  await mapConcurrently(points, async (point) => {
    const [template, topic] = [topics.get(savedName(point, 0)), topics.get(point.topic)];
    if (template === undefined) return;
    const [found] = await withConfigs(target, topic === undefined ? [] : [topic], call);
    if (found === undefined) await createLike(target, template, point.topic, call);
    else if (configOf(found, 'mirror.source.topic.id') !== point.topicId) {
      const message = `a client has created topic ${point.topic} while the failback replaced it: stop its producers, delete the topic, and run failback again`;
      throw new MoldauError('TOPIC_ALREADY_EXISTS', message);
    }
    await target.admin().deleteTopics([template.name], call);
  });
}

async function createLike(target: Client, model: Topic, name: string, call: Call): Promise<void> {
  const { partitions } = present((await target.admin().describeTopics([model.name], call))[0], 'the topic');
  const { configs } = present((await withConfigs(target, [model], call))[0], 'the configs');
  const own = [...configs.values()].filter(({ source }) => source === 'topic');
  const assignments = partitions.map(({ partition, replicas, addingReplicas }) => ({
    partition,
    brokerIds: replicas.filter((id) => !addingReplicas.includes(id)),
  }));
  const wanted = { name, assignments, configs: Object.fromEntries(own.map((each) => [each.name, each.value])) };
  await target.admin().createTopics([wanted], call);
}
