import { ListenError } from '@moldau/base';
import { pinoLogger } from '@moldau/host';
import { HOST } from '@moldau/local-cluster';
import { AdjustableClock } from './clock/adjustable-clock.ts';
import { EmbeddedCluster } from './embedded-cluster.ts';
import { Faults } from './faults/faults.ts';
import { LastingFaults } from './faults/lasting-faults.ts';
import { ClusterNode, type SharedResources } from './node/cluster-node.ts';
import { memoryMachine, REAL_MACHINE } from './node/machine.ts';
import { type ClusterOptions, checkOptions } from './options.ts';
import { planCluster } from './plan.ts';
import { topicSpec } from './topic-spec.ts';
import type { Cluster } from './types.ts';

/**
 * Another process may take a free port before the cluster listens on it. So many attempts fail only for another reason.
 */
const ATTEMPTS_MAX = 10;

/**
 * Starts a complete cluster within this process. Resolves when it serves.
 *
 * @throws MoldauError INVALID_ARGUMENT with the option; any other error that prevents the start
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  checkOptions(options);
  const topics = (options.topics ?? []).map(topicSpec);
  const cluster = await openCluster(options);
  try {
    // The folder may have some of the topics already.
    const there = isPersistent(options) ? await cluster.client().admin().listTopics() : [];
    const missing = topics.filter(({ name }) => !there.includes(name));
    if (missing.length > 0) await cluster.createTopics(missing);
    if (options.queues !== undefined) {
      const client = cluster.client();
      await Promise.all(options.queues.map((queue) => client.ensureQueue(queue)));
      await client.close();
    }
    return cluster;
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

async function openCluster(options: ClusterOptions): Promise<EmbeddedCluster> {
  for (let attempt = 1; ; attempt++) {
    const cluster = await createCluster(options);
    try {
      await cluster.open();
      return cluster;
    } catch (error) {
      // The close repeats the error that is handled here.
      await cluster.close().catch(() => undefined);
      // A cluster on a folder keeps its ports, so a retry would fail again.
      const isOther = !(error instanceof ListenError) || isPersistent(options);
      if (isOther || attempt === ATTEMPTS_MAX) throw error;
    }
  }
}

async function createCluster(options: ClusterOptions): Promise<EmbeddedCluster> {
  const { logLevel = 'silent' } = options;
  const clock = new AdjustableClock();
  const faults = new Faults();
  const lastingFaults = new LastingFaults();
  const planned = await planCluster(options);
  const brokers = planned.filter(({ plan }) => plan.role === 'broker');
  const brokerIds = new Map(brokers.map(({ plan }) => [`${HOST}:${plan.grpcPort}`, plan.id]));
  const newMachine = isPersistent(options) ? () => REAL_MACHINE : memoryMachine;
  const resources: SharedResources = {
    clock,
    faults,
    lastingFaults,
    brokerAt: (address) => brokerIds.get(address),
    bucketMachine: newMachine(),
    logger: pinoLogger({ level: logLevel }),
    logThreshold: { level: logLevel === 'silent' ? 'error' : logLevel },
  };
  const nodes = planned.map(({ plan, config }) => new ClusterNode(plan, config, newMachine(), resources));
  return new EmbeddedCluster(nodes, { clock, faults, lastingFaults, isPersistent: isPersistent(options) });
}

function isPersistent({ disk = 'memory' }: ClusterOptions): boolean {
  return disk !== 'memory';
}
