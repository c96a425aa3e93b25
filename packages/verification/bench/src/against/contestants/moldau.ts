import { LocalCluster } from '@moldau/local-cluster';
import { KafkaAdmin } from '../clients/kafka-admin.ts';
import { KafkaClient } from '../clients/kafka-client.ts';
import { pidsOf } from '../process-usage.ts';
import type { Rivals } from '../rivals.ts';
import { BROKERS, type Cluster, CONTROLLERS, type Contestant } from './contestant.ts';
import { SECURITIES, type Security, setUpSecurity } from './moldau-security.ts';

const RESTARTED = 'broker-1';
/** By default a slow follower leaves the ISR for a while. Moldau would then wait for two copies, and Kafka for three. */
export const KEEP_SLOW_FOLLOWERS = ['replica.slow.time.max.ms', '0'] as const;

/** Each differs from `flushed`, which has the defaults, in one respect. */
export type Variant = 'flushed' | 'replicated' | 'unvalidated' | Security;

/** Three controllers and three brokers of this checkout, measured with Kafka's client. */
export function moldau({ variant, tls }: { variant: Variant; tls: boolean }, rivals: Rivals): Contestant {
  const security = tls ? 'TLS' : SECURITIES.find((each) => each === variant);
  return {
    name: `Moldau, ${variant}${tls ? ', TLS' : ''}`,
    system: 'moldau',
    validatesBatches: variant !== 'unvalidated',
    start: async (directory, signal) => {
      // The installation must not count as time until the cluster is ready.
      await rivals.kafkaClassPath();
      const locks = security && (await setUpSecurity(security, directory));
      const cluster = await LocalCluster.start({
        data: directory,
        brokers: BROKERS,
        controllers: CONTROLLERS,
        port: 0,
        restart: false,
        ...locks?.cluster,
        settings: new Map([KEEP_SLOW_FOLLOWERS, ...(locks?.cluster.settings ?? [])]),
      });
      const topicConfigs = new Map([['durability', variant === 'replicated' ? variant : 'flushed']]);
      if (variant === 'unvalidated') topicConfigs.set('batch.validation.enable', 'false');
      const bootstrap = cluster.kafkaBootstrap;
      return new MoldauCluster(
        cluster,
        async () => {
          await new KafkaAdmin(bootstrap, signal).untilReady();
          await locks?.createUser(bootstrap);
        },
        new KafkaClient({ bootstrap, listener: locks?.listener, rivals, directory, topicConfigs, signal }),
      );
    },
  };
}

class MoldauCluster implements Cluster {
  readonly client: KafkaClient;
  readonly untilReady: () => Promise<void>;
  readonly #cluster: LocalCluster;

  constructor(cluster: LocalCluster, untilReady: () => Promise<void>, client: KafkaClient) {
    this.#cluster = cluster;
    this.untilReady = untilReady;
    this.client = client;
  }

  brokerPids(): number[] {
    return pidsOf(this.#cluster, 'broker');
  }

  pids(): number[] {
    return pidsOf(this.#cluster);
  }

  async restartBroker(): Promise<void> {
    await this.#cluster.kill(RESTARTED);
    this.#cluster.start(RESTARTED);
  }

  close(): Promise<void> {
    return this.#cluster.killAll();
  }
}
