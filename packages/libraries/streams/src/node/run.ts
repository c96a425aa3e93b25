import { type KnownOptions, warnOfUnknownOptions } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { expose } from '@moldau/host';
import { type Application, startApplication } from '../runtime/application.ts';
import { type ApplicationOptions, settingsOf } from '../runtime/options.ts';
import { memoryStateDirectory } from '../state/memory-databases.ts';
import type { StateDirectory } from '../state/task-state.ts';
import type { Topology } from '../topology/topology.ts';
import type { QueryOptions } from './query-options.ts';
import { startQueryServer } from './query-server.ts';

/** Options of {@link runTopology}. */
export interface RunOptions extends ApplicationOptions {
  /**
   * Folder for the state of this instance, which no other instance may use. Default: the state is kept in memory, and
   * each start restores it from the changelogs.
   */
  readonly stateDirectory?: string | undefined;
  /** Starts an HTTP server for queries, tasks and metrics; `{}` on a free port of loopback. Default: none. */
  readonly queries?: QueryOptions | undefined;
}

const RUN_OPTIONS: KnownOptions<keyof RunOptions> = {
  names: {
    applicationId: true,
    client: true,
    guarantee: true,
    commitIntervalMs: true,
    sessionTimeoutMs: true,
    idleWaitMs: true,
    quietAfterMs: true,
    wallClockDelayMs: true,
    standbyCount: true,
    autoOffsetReset: true,
    onOffsetOutOfRange: true,
    replicationFactor: true,
    createOutputTopics: true,
    compression: true,
    onBadRecord: true,
    deadLetterTopic: true,
    retiredStores: true,
    emptyStores: true,
    onRestore: true,
    stateDirectory: true,
    queries: true,
  },
  renamed: {
    droppedTopic: 'deadLetterTopic',
    group: 'applicationId',
    groupId: 'applicationId',
    bootstrap: 'client',
    processingGuarantee: 'guarantee',
    delivery: 'guarantee',
    stateDir: 'stateDirectory',
    numStandbyReplicas: 'standbyCount',
    maxTaskIdleMs: 'idleWaitMs',
    fromBeginning: 'autoOffsetReset',
    applicationServer: 'queries',
  },
};

const QUERY_OPTIONS: KnownOptions<keyof QueryOptions> = {
  names: { listen: true, advertise: true, token: true, authorize: true, tls: true, insecure: true },
  renamed: { host: 'listen', port: 'listen' },
};

/**
 * Runs a topology as one instance of an application. Resolves when its topics are checked and created.
 *
 * @throws TopologyError if it does not fit the topics, or the state of an earlier topology; MoldauError; DiskError
 */
export async function runTopology(topology: Topology, options: RunOptions): Promise<Application> {
  const settings = settingsOf(options);
  const { logger } = options.client.ports;
  warnOfUnknownOptions(logger, 'streams.run', options, RUN_OPTIONS);
  warnOfUnknownOptions(logger, 'queries', options.queries, QUERY_OPTIONS);
  const server = options.queries && (await startQueryServer(options.queries, logger));
  try {
    const application = await startApplication(
      topology,
      { ...settings, queryAddress: server?.url },
      {
        directory: await directoryOf(options),
        expose: async (source) => (await expose([source])).toString(),
        queryServer: server,
      },
    );
    server?.mount(application, topology);
    return application;
  } catch (error) {
    await server?.close();
    throw error;
  }
}

async function directoryOf({ stateDirectory, client }: RunOptions): Promise<StateDirectory> {
  if (stateDirectory === undefined) return memoryStateDirectory(client.ports);
  if (typeof stateDirectory !== 'string' || stateDirectory === '')
    throw new MoldauError('INVALID_ARGUMENT', 'stateDirectory must be the path of a folder');
  // LevelDB is a native module, which tests of a topology need not load.
  const { openStateDirectory } = await import('./level-databases.ts');
  return await openStateDirectory(stateDirectory, client.ports);
}
