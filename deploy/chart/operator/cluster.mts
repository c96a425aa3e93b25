/** The calls of the cluster. They use only what the client and the command of version 0.3.0 have, whose image may still run the operator. */
import type { Admin, Client, FeaturesDescription } from '@moldau/client';
import { Addresses } from './addresses.mts';
import type { ClusterStep, ClusterView } from './view.mts';

const LOOK = { timeoutMs: 5000 };
const CHANGE = { timeoutMs: 20_000 };
const CORDONS = 'cordoned.log.dirs';

export interface ClusterAccess {
  connect(): Client;
  /** Reads the present files. Absent without TLS. */
  readonly certificates?: (() => Readonly<Record<'ca' | 'cert' | 'key', string>>) | undefined;
  /** Runs `moldau`, which has the planner of moves. */
  command(argv: readonly string[]): Promise<void>;
}

export class Cluster {
  readonly addresses: Addresses;
  readonly #access: ClusterAccess;
  #client: Client | undefined;

  constructor(access: ClusterAccess) {
    this.#access = access;
    this.addresses = new Addresses(() => access.certificates?.());
  }

  /** A connection may lead to a pod that has just gone, so only the failure of a new client counts. */
  async look(): Promise<ClusterView> {
    if (this.#client === undefined) return await this.#lookOnce();
    return await this.#lookOnce().catch(() => this.#lookOnce());
  }

  async #lookOnce(): Promise<ClusterView> {
    try {
      const admin = this.#admin();
      const quorum = await admin.describeQuorum(LOOK);
      if (quorum.leaderId < 0) throw new Error('no controller is active');
      // No step depends on this call. It waits a second for a silent controller.
      const [features] = await Promise.allSettled([admin.describeFeatures(LOOK)]);
      const levels = features.status === 'fulfilled' ? levelsOf(features.value) : undefined;
      // In this order, the topics have all replicas that a broker got before its cordon.
      const { brokers } = await admin.describeCluster(LOOK);
      return { quorum, levels, brokers, topics: await admin.describeTopics([], CHANGE) };
    } catch (error) {
      // The next client reads renewed certificates, and accepts a cluster that was founded again.
      const failed = this.#client;
      this.#client = undefined;
      await failed?.close();
      throw error;
    }
  }

  /** Reserves the stop of a node, or returns the first reason against it. */
  async whyNotStop(nodeId: number): Promise<string | undefined> {
    try {
      const { allowed, reasons } = await this.#admin().mayStop(nodeId, CHANGE);
      return allowed ? undefined : reasons.slice(0, 1).join();
    } catch (error) {
      // Nothing relies on a node that has never joined.
      if (error instanceof Error && 'code' in error && error.code === 'BROKER_ID_NOT_REGISTERED') return undefined;
      throw error;
    }
  }

  async take(step: ClusterStep): Promise<void> {
    const admin = this.#admin();
    switch (step.kind) {
      case 'cordon':
        return await this.#setCordons(step.brokerIds, ['*']);
      case 'uncordon':
        await this.#cancelMoves(step.brokerIds);
        return await this.#setCordons(step.brokerIds, []);
      case 'drain':
        return await this.#access.command([
          'broker',
          'drain',
          ...step.brokerIds.map(String),
          '--yes',
          ...(step.rate === '' ? [] : ['--rate', step.rate]),
        ]);
      case 'unregister':
        for (const id of step.brokerIds) await admin.unregisterBroker(id, CHANGE);
        return;
      case 'add-voter': {
        const { nodeId, directoryId, address } = step.voter;
        return await admin.addVoter({ nodeId, directoryId, address }, CHANGE);
      }
      case 'remove-voter':
        return await admin.removeVoter({ nodeId: step.voter.nodeId, directoryId: step.voter.directoryId }, CHANGE);
      default:
        return step satisfies never;
    }
  }

  /** The cordons of single directories stay. */
  async #setCordons(brokerIds: readonly number[], whole: readonly '*'[]): Promise<void> {
    for (const id of brokerIds) {
      const target = { type: 'broker', name: String(id) } as const;
      const [described] = await this.#admin().describeConfigs([target], CHANGE);
      const before = described?.entries.find(({ name }) => name === CORDONS)?.value ?? '';
      const paths = before.split(',').filter((path) => !['', '*'].includes(path.trim()));
      await this.#admin().alterConfigs(
        [{ ...target, setting: CORDONS, value: [...paths, ...whole].join() || undefined }],
        CHANGE,
      );
    }
  }

  async #cancelMoves(brokerIds: readonly number[]): Promise<void> {
    const moves = (await this.#admin().listPartitionReassignments([], CHANGE))
      .filter(({ removingReplicas }) => removingReplicas.some((id) => brokerIds.includes(id)))
      .map(({ topic, partition }) => ({ topic, partition }));
    if (moves.length > 0) await this.#admin().alterPartitionReassignments(moves, CHANGE);
  }

  #admin(): Admin {
    this.#client ??= this.#access.connect();
    return this.#client.admin();
  }
}

function levelsOf({ levels, nodes }: FeaturesDescription): ClusterView['levels'] {
  const isMetadata = ({ name }: { readonly name: string }): boolean => name === 'metadata.version';
  return {
    inForce: levels.find(isMetadata)?.level ?? 0,
    supported: Math.min(...nodes.map(({ supported }) => supported.find(isMetadata)?.maxLevel ?? 0)),
  };
}
