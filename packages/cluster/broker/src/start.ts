import { type AbortSignalLike, abortable, assert, DiskError, type Ports, RequestError, RpcError } from '@moldau/base';
import { LOG_DIRECTORY_CONFIG_DEFAULT, LogDirectory, SpaceWaits } from '@moldau/log';
import { MetadataStore, oldLevelOf } from '@moldau/metadata';
import { Broker } from './broker.ts';
import type { BrokerConfig } from './config.ts';
import { ControllerLink } from './controller-link/controller-link.ts';
import { loadRecoveryNotes } from './lifecycle/quorum-recovery.ts';
import { awaitConversion } from './old-formats/await-conversion.ts';
import { DataDirectories, type OpenDirectory } from './partitions/directories/data-directories.ts';
import { DirectoryRoster } from './partitions/directories/directory-roster.ts';
import { MoveLedger } from './partitions/directories/move-ledger.ts';
import { ReleaseLedger } from './partitions/strays/release-ledger.ts';
import { DiskWatch } from './sick-parts/disk-watch.ts';

/**
 * Starts a broker: opens the data directories, listens, and begins the registration. Resolves when the broker listens.
 * It serves clients once {@link Broker.health} reports that it is ready.
 *
 * @param stop ends the wait for the active controller of a broker whose metadata is empty or below level 18, with an RpcError,
 *   and the wait for space for its metadata, with a DiskError
 * @throws ListenError when the listen address is not available; DiskError; DirectoryRejectedError, or RequestError with
 *   code INCONSISTENT_CLUSTER_ID, when a directory belongs to another cluster
 */
export async function start(ports: Ports, config: BrokerConfig, stop?: AbortSignalLike): Promise<Broker> {
  assert(
    config.logDirectories.length > 0 && config.controllers.length > 0,
    'a broker has a data directory and a controller',
  );
  const logger = ports.logger.child({ comp: 'broker', brokerId: config.nodeId });
  const link = new ControllerLink(ports, logger, {
    bootstrap: config.controllers,
    clientId: `broker-${config.nodeId}`,
  });
  let directories: DataDirectories | undefined;
  await ports.disk.makeDirectory(config.metadataDirectory);
  const storeWaits = new SpaceWaits({ ...ports, logger }, config.metadataDirectory, {
    stop,
    reserve: config.metadataReserve,
  });
  const keyValues = storeWaits.store(await withAdvice(storeWaits.run(() => ports.openStore(config.metadataDirectory))));
  try {
    const store = new MetadataStore(keyValues);
    const image = await withAdvice(store.load());
    let clusterId = config.clusterId ?? image.clusterId;
    if (image.clusterId !== '' && image.clusterId !== clusterId) {
      const found = `${config.metadataDirectory} holds metadata of cluster ${image.clusterId}`;
      throw new RequestError(
        'INCONSISTENT_CLUSTER_ID',
        `${found}, but this broker belongs to cluster ${clusterId}: use another directory`,
      );
    }
    if (image.clusterId === '' || oldLevelOf(image) !== undefined) {
      logger.info('waiting for the active controller', { controllers: link.addresses });
      link.requireHistoryOf(() => image);
      const stopped = (): Error => new RpcError({ code: 'cancelled', message: 'the broker is closing' });
      const controller = await abortable(awaitConversion(ports, logger, link, config.nodeId), stop, stopped);
      clusterId ||= controller.clusterId;
    }
    let broker: Broker | undefined;
    const roster = await withAdvice(DirectoryRoster.open(keyValues));
    const ledger = await withAdvice(MoveLedger.open(keyValues, Math.floor(ports.clock.wallMs())));
    const releases = await withAdvice(ReleaseLedger.open(storeWaits.losingAtStop(ports), keyValues, config.nodeId));
    const recoveryNotes = await withAdvice(loadRecoveryNotes(keyValues));
    const disks = new DiskWatch(ports, logger, config.logDirectories);
    const open: OpenDirectory = (path, mustExist) =>
      openDirectory({ ...ports, disk: disks.disk }, config, { path, clusterId, mustExist }, ledger, () => broker);
    directories = await DataDirectories.open(logger, roster, config, open);
    broker = new Broker(ports, logger, config, {
      clusterId,
      image,
      store,
      keyValues,
      storeWaits,
      directories,
      disks,
      ledger,
      releases,
      recoveryNotes,
      link,
    });
    await broker.open();
    return broker;
  } catch (error) {
    link.close();
    storeWaits.stop();
    await directories?.close({ clean: true });
    await keyValues.close();
    throw error;
  }
}

/**
 * Says what to do about a store that cannot be read. The broker does not empty it by itself: without the roster, it could
 * take a data directory that is not mounted for a new one.
 */
async function withAdvice<T>(reading: Promise<T>): Promise<T> {
  try {
    return await reading;
  } catch (cause) {
    if (!(cause instanceof DiskError) || cause.code !== 'EIO') throw cause;
    const advice = `If this persists, check that all of log.dirs are mounted, move ${cause.path} away, and start the broker. Keep that folder until the cluster is healthy`;
    const message = `the broker cannot read its copy of the metadata: ${cause.message}. ${advice}`;
    throw new DiskError('EIO', cause.path, message, { cause });
  }
}

/**
 * Events of a directory before the broker exists need no handler: the broker checks the state of each directory when it
 * opens.
 */
async function openDirectory(
  ports: Ports,
  config: BrokerConfig,
  of: { readonly path: string; readonly clusterId: string; readonly mustExist: boolean },
  ledger: MoveLedger,
  broker: () => Broker | undefined,
): Promise<LogDirectory> {
  const { nodeId, logObserver } = config;
  const openedMs = Math.floor(ports.clock.wallMs());
  const directory = await LogDirectory.open(
    ports,
    {
      ...of,
      nodeId,
      config: { ...LOG_DIRECTORY_CONFIG_DEFAULT, ...config.log },
      ...(logObserver && { observer: logObserver }),
    },
    {
      onFlushed: (logs) => broker()?.storage.flushed(logs),
      onOffline: (reason, noted) => broker()?.storage.directoryFailed(directory, reason, noted),
      onDamaged: (log) => broker()?.storage.logDamaged(log),
    },
  );
  try {
    await ledger.putVoidAside(directory, openedMs);
  } catch (error) {
    await directory.close({ clean: false });
    throw error;
  }
  return directory;
}
