import path from 'node:path';
import { replaceDirectoryWhileStopped } from '@moldau/server';
import { ConfigError } from '@moldau/settings';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';
import type { ServerCommandOptions } from '../server/server.ts';

/** Gives up a data directory of a broker on this machine that cannot start without it. It asks no cluster. */
export async function replaceWhileStopped(
  context: Context,
  brokerId: number,
  directory: string,
  { config, set = [] }: ServerCommandOptions,
): Promise<number> {
  try {
    await replaceDirectoryWhileStopped({
      ...(config !== undefined && { configFile: config }),
      sets: set,
      env: context.io.env,
      brokerId,
      // The broker has stored absolute paths. The id of a directory has no slash.
      name: /[\\/]/.test(directory) ? path.resolve(directory) : directory,
      approve: async (items) => {
        await context.show({
          kind: 'StoredReplicaList',
          items,
          columns: [
            { header: 'TOPIC', value: (each) => each.topic },
            { header: 'PARTITION', value: (each) => each.partition, right: true },
            { header: 'OTHER-COPIES', value: (each) => (each.isSoleCopy ? 'none' : 'assigned') },
          ],
        });
        const only = items.filter(({ isSoleCopy }) => isSoleCopy).map(keyOf);
        const loss =
          only.length === 0 ? '' : `; its records of ${only.join(', ')} are LOST, because no other broker has a copy`;
        return await context.mayChange(
          `broker ${brokerId} gives up ${directory} for good${loss}. This cannot be undone`,
        );
      },
    });
  } catch (error) {
    if (error instanceof ConfigError) throw new CliError('FAILED', error.message, { exitCode: EXIT.someFailed });
    throw error;
  }
  if (context.options.dryRun !== true) context.note(`start broker ${brokerId}: it then recreates its replicas`);
  return EXIT.done;
}
