import type { Logger, NodeId } from '@moldau/base';
import { ConfigError } from '@moldau/settings';
import type { NodeConfig } from '../node-config.ts';
import { autoShards, isOvercommitted, type Resources, SHARDS_MAX } from './shard-count.ts';
import { shardDirectory, shardId } from './shard-plan.ts';
import { shardsWithReplicas, storedShardIds } from './stored-shards.ts';

/**
 * Returns the number of shards to run. It includes every shard that has replicas on this machine.
 *
 * @throws ConfigError if the settings leave out such a shard; DiskError
 */
export async function unitSize(
  config: NodeConfig,
  resources: Resources,
  logger: Pick<Logger, 'warn'>,
): Promise<number> {
  if (!config.roles.has('broker')) return 1;
  const wanted = config.shards === 'auto' ? autoShards(resources) : config.shards;
  const possible = Array.from({ length: SHARDS_MAX }, (_, index) => shardId(config, index));
  const stored = await storedShardIds(config);
  const leftOut = (count: number): NodeId[] => stored.filter((id) => !possible.slice(0, count).includes(id));
  const needed = await shardsWithReplicas(config, leftOut(wanted));
  const underived = needed.find((id) => !possible.includes(id));
  if (underived !== undefined) {
    throw new ConfigError(
      `broker ${underived} has replicas in the directories of this node, but no shard gets its id: set node.id and broker.shard.id.step as they were`,
    );
  }
  const shards = Math.max(wanted, ...needed.map((id) => possible.indexOf(id) + 1));
  if (shards > wanted && config.shards !== 'auto') {
    throw new ConfigError(
      `broker.shards=${wanted} leaves out shards that still have replicas: ${needed.map((id) => `broker ${id}`).join(', ')}. ` +
        `Start with broker.shards=${shards}, empty each of them with moldau broker remove ID, and then lower the number`,
    );
  }
  if (shards > wanted)
    logger.warn('more shards run than auto would choose, because they have replicas', { shards, auto: wanted });
  if (shards > 1 && isOvercommitted(shards, resources))
    logger.warn('the shards have too few cores or too little memory', { shards, ...resources });
  for (const brokerId of leftOut(shards)) {
    const directories = [config.nodeDir, ...config.logDirs].map((directory) => shardDirectory(directory, brokerId));
    logger.warn(
      'an empty shard no longer runs: run moldau broker remove, and after its success delete the directories',
      {
        brokerId,
        directories,
      },
    );
  }
  return shards;
}
