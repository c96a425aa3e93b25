/** A plan has the topic ids of one cluster. These functions make it for the cluster that the client uses now. */
import { type AbortSignalLike, sleep } from '@moldau/base';
import type { Topology } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import type { Context } from './context.ts';
import { isTransient, retryMs } from './failures.ts';
import type { Settings } from './options.ts';
import type { Plan } from './plan.ts';
import { prepareTopics } from './prepare-topics.ts';

/** Prepares the topics, and does it again if the client has moved meanwhile. @throws TopologyError, MoldauError */
export async function currentPlan(topology: Topology, settings: Settings): Promise<Plan> {
  for (;;) {
    let hasMoved = false;
    const stopListening = settings.client.onFailover(() => {
      hasMoved = true;
    });
    try {
      const plan = await prepareTopics(topology, settings);
      if (!hasMoved) return plan;
    } catch (error) {
      if (!hasMoved) throw error;
    } finally {
      stopListening();
    }
  }
}

/** Returns the plan for the cluster that has taken over; undefined if the signal aborts. @throws TopologyError, MoldauError */
export async function planAfterFailover(context: Context, stop: AbortSignalLike): Promise<Plan | undefined> {
  const { plan, settings, logger, timers } = context;
  for (let failures = 1; !stop.aborted; failures++) {
    try {
      await checkMirrored(context, stop);
      return await currentPlan(plan.topology, settings);
    } catch (error) {
      if (!isTransient(error)) throw error;
      logger.warn('streams.restart_failed', { err: error });
      await sleep(timers, retryMs(failures), stop);
    }
  }
  return undefined;
}

/** A missing internal topic would be created again, and the application would go on without its state. */
async function checkMirrored({ plan, settings }: Context, signal: AbortSignalLike): Promise<void> {
  const existing = new Set(await settings.client.admin().listTopics({ signal }));
  const missing = plan.layout
    .flatMap(({ sources, stores }) => [
      ...sources.map(({ topic }) => topic),
      ...stores.map((store) => plan.names.changelog(store)),
    ])
    .find((topic) => !existing.has(topic));
  if (missing === undefined) return;
  const advice = `the mirror must copy the sources and ${settings.applicationId}-*. To start over, run "moldau streams reset"`;
  throw new TopologyError(`the cluster that has taken over has no topic ${missing}: ${advice}`);
}
