/** The configs that follow from the declaration of a queue: a tool tries to change them, and the checkers see them. */
import { present } from '@moldau/base';
import type { Admin, Client } from '@moldau/client';
import { type ClusterImage, declaredQueue, groupConfigValue, topicConfigValue } from '@moldau/metadata';
import { JOB_TOPIC, LETTER_TOPIC, type QueuePlan, VERSION_BYTES } from '../../job-plan.ts';
import type { JobContext } from '../../jobs/declarations.ts';
import { pick } from '../../pick.ts';
import { clientMachine, expectMoldauError, sleep } from '../../workloads/client-machine.ts';
import type { Machine } from '../../world/machine.ts';
import { CALL } from '../operator-requests.ts';

const PAUSE_MS_MAX = 1_500;
const REFUSALS = ['POLICY_VIOLATION', 'TOPIC_AUTHORIZATION_FAILED'] as const;

interface Config {
  readonly type: 'topic' | 'group';
  readonly name: string;
  readonly setting: string;
}

function configsOf({ name, isOrdered }: QueuePlan): Config[] {
  const ofGroup = ['errors.deadletterqueue.topic.name', 'share.isolation.level', ...(isOrdered ? ['share.order'] : [])];
  return [
    ...ofGroup.map((setting) => ({ type: 'group', name, setting }) as const),
    { type: 'topic', name: JOB_TOPIC, setting: 'queue.groups' },
    { type: 'topic', name: JOB_TOPIC, setting: 'queue.id.window.ms' },
    { type: 'topic', name: LETTER_TOPIC, setting: 'retention.ms' },
  ];
}

/** Creates a tool that removes the configs which it does not know, for the time of the faults. */
export function configToolMachine({ world, plan }: JobContext): Machine<Client> {
  const random = world.random.fork('workload config tool');
  const endMs = world.nowMs + world.options.faultPhaseMs;
  return clientMachine(world, 'config-tool', (client, ports) => {
    const run = async (): Promise<void> => {
      for (; world.nowMs < endMs; await sleep(ports, random.between(0, PAUSE_MS_MAX))) {
        const config = present(pick(random, plan.queues.flatMap(configsOf)), 'a config');
        await client
          .admin()
          .alterConfigs([{ ...config, value: undefined }], { ...CALL, force: true })
          .catch((error: unknown) => expectMoldauError(world, error, REFUSALS));
      }
    };
    run().catch((error: unknown) => world.fail(error));
  });
}

export function noteDeclarations({ world, plan }: JobContext, image: ClusterImage): void {
  for (const queue of plan.queues) {
    const stored = declaredQueue(image, JOB_TOPIC, queue.name);
    const configs = configsOf(queue).map(({ type, name, setting }) =>
      lineOf(setting, (type === 'group' ? groupConfigValue : topicConfigValue)(image, name, setting)),
    );
    const version = stored?.isStored ? stored.maxBytes / VERSION_BYTES : undefined;
    world.ghost.jobs.add({ kind: 'declared', queue: queue.name, version, configs });
  }
}

/** Returns the configs of a queue in a cluster that no ghost watches. */
export function describeConfigs(admin: Admin, queue: QueuePlan): Promise<string[]> {
  return Promise.all(
    configsOf(queue).map(async ({ setting, ...target }) => {
      const [described] = await admin.describeConfigs([target]);
      return lineOf(setting, described?.entries.find(({ name }) => name === setting)?.value);
    }),
  );
}

/** The order of a list has no effect. */
function lineOf(setting: string, value = ''): string {
  return `${setting}=${value.split(',').sort().join()}`;
}
