import type { Ports } from '@moldau/base';
import type { SpaceReserve } from '@moldau/log';
import { ConfigError } from '@moldau/settings';
import { idleAuthorizerSettings } from './authorizer-settings.ts';
import { LOG_RESERVE_BYTES } from './full-disk.ts';
import type { NodeConfig } from './node-config.ts';
import { brokerConfig, controllerConfig } from './roles.ts';
import type { RunningRole } from './running-role.ts';
import { openStorage } from './storage/open-storage.ts';

/**
 * Starts the roles of this node. The controller starts first, because the broker of a combined node registers with it.
 * Each role is added to `running` as soon as it runs, so that the caller can close it if the next one fails.
 */
export async function startRoles(
  config: NodeConfig,
  ports: Ports,
  running: RunningRole[],
  {
    stop,
    reserve,
    openSegmentsMax,
  }: { readonly stop: AbortSignal; readonly reserve: SpaceReserve; readonly openSegmentsMax: number },
): Promise<void> {
  if (config.roles.has('controller')) {
    const { QuorumDirectoryError, start } = await import('@moldau/controller');
    running.push(await rejectedAsConfig(start(ports, { ...controllerConfig(config), reserve }), QuorumDirectoryError));
  }
  if (config.roles.has('broker')) {
    const ignored = idleAuthorizerSettings(config.settings);
    if (ignored.length > 0)
      ports.logger.warn('every client may do everything, because authorizer.class.name is not set', { ignored });
    const [{ start }, { DirectoryRejectedError }, { startDespiteDamagedMetadata }] = await Promise.all([
      import('@moldau/broker'),
      import('@moldau/log'),
      import('./damaged-metadata.ts'),
    ]);
    const opened = config.storage && (await openStorage(config.storage, ports));
    const given = brokerConfig(config, ports);
    const ofBroker = {
      ...given,
      metadataReserve: reserve,
      log: { ...given.log, openSegmentsMax, reserveBytes: LOG_RESERVE_BYTES },
      objectStorage: opened?.storage,
    };
    const starting = startDespiteDamagedMetadata(ports, config, () => start(ports, ofBroker, stop));
    const broker = await rejectedAsConfig(starting, DirectoryRejectedError);
    running.push(broker);
    // Once the bucket is in use, an expired key must not keep a broker down.
    if (opened?.rejection !== undefined && broker.inspect().image.storeId === '')
      throw new ConfigError(opened.rejection);
  }
}

/** Reports a directory that belongs to another node as a wrong setting. */
async function rejectedAsConfig<T>(
  starting: Promise<T>,
  Rejected: abstract new (...args: never[]) => Error,
): Promise<T> {
  try {
    return await starting;
  } catch (error) {
    if (error instanceof Rejected) throw new ConfigError(error.message, { cause: error });
    throw error;
  }
}
