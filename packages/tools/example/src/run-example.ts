import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import type { DevContext } from '@moldau/local-cluster';
import type { Attention } from './attention.ts';
import { CommittedRecords } from './committed-records.ts';
import { CONFIRMER_ID, confirmOrders } from './confirmations.ts';
import { DATABASE, pausePrices, startConnectors, WORKER_ID, type WorkerAccess } from './connectors.ts';
import { takeOverEarlierData } from './old-formats/index.ts';
import { runView } from './run-view.ts';
import { SIGNALS_ID, signalsTopology } from './signals.ts';
import { runStrategy, STRATEGIES } from './strategies.ts';
import { boundInternalTopics } from './topic-bounds.ts';
import { ensureExampleTopics } from './topics.ts';

const RESTART_MS = 2_000;
/** Time for the last prices to pass all parts. Records that wait for a resting group would be reported as a problem. */
const DRAIN_MS = 8_000;
const CLIENT_ID = 'trading-example';

interface ExampleOptions {
  /** Whether the REST API of the example's worker needs no login. */
  readonly isOpen: boolean;
  /** Called after each start of that worker, and without one when the example rests. */
  readonly onWorker: (worker: WorkerAccess | undefined) => void;
  readonly attention: Attention;
}

interface Pipeline extends ExampleOptions {
  /** Folder for the database and the state. */
  readonly directory: string;
  readonly skip: number;
  readonly seen: CommittedRecords;
}

/** Runs the live view until the signal aborts, and the pipeline while somebody looks at it. */
export async function runExample(context: DevContext, options: ExampleOptions): Promise<void> {
  const { bootstrap, logger, data } = context;
  const directory = path.join(data, 'example');
  mkdirSync(directory, { recursive: true });
  await using client = createClient({ bootstrap, logger, clientId: CLIENT_ID });
  await ensureExampleTopics(client, Math.min(3, bootstrap.length));
  const skip = await takeOverEarlierData(client, data);
  const seen = new CommittedRecords();
  await Promise.all([
    runView(context, { client, seen, file: path.join(directory, DATABASE), attention: options.attention }),
    runWhileWatched(context, { ...options, directory, skip, seen }),
  ]);
}

async function runWhileWatched(context: DevContext, pipeline: Pipeline): Promise<void> {
  const { notices, signal, dataOption } = context;
  const { attention } = pipeline;
  while (!signal.aborted) {
    const rest = new AbortController();
    let worker: WorkerAccess | undefined;
    const onWorker = (started: WorkerAccess | undefined): void => {
      worker = started;
      pipeline.onWorker(started);
    };
    const drain = async (): Promise<void> => {
      await attention.until('unwatched', signal);
      if (worker === undefined || signal.aborted) return;
      await pausePrices(worker).catch((error: unknown) => notices.tell(`example, connectors: ${String(error)}`));
      await delay(DRAIN_MS, undefined, { signal }).catch(() => undefined);
    };
    await Promise.all([
      runPipeline({ ...context, signal: AbortSignal.any([signal, rest.signal]) }, { ...pipeline, onWorker }),
      drain().then(() => rest.abort()),
    ]);
    onWorker(undefined);
    if (signal.aborted) return;
    notices.tell(`the example rests until you open the console, or run npx moldau dev status${dataOption}`);
    await attention.until('watched', signal);
    if (!signal.aborted) notices.tell('the example continues');
  }
}

/** Runs the connectors, the topology, the strategies and the queue until the signal aborts. */
async function runPipeline(context: DevContext, pipeline: Pipeline): Promise<void> {
  const { bootstrap, logger, signal } = context;
  const { isOpen, onWorker, directory, skip, seen } = pipeline;
  const stopped = once(signal, 'abort');
  const options = { bootstrap, logger, clientId: CLIENT_ID };
  await using client = createClient(options);
  await Promise.all([
    keepRunning(context, 'view', () => seen.follow(client, signal)),
    keepRunning(context, 'connectors', async () => {
      const login = { user: 'example', password: randomUUID() };
      await using worker = await startConnectors({
        client: options,
        directory,
        skip,
        isOpen,
        login,
      });
      onWorker({ url: worker.url, login });
      await boundInternalTopics(client, WORKER_ID);
      await Promise.race([worker.closed, stopped]);
    }),
    keepRunning(context, 'topology', async () => {
      await using app = await signalsTopology().run({
        applicationId: SIGNALS_ID,
        client,
        guarantee: 'exactly-once',
        stateDirectory: path.join(directory, 'state'),
        commitIntervalMs: 1_000,
        sessionTimeoutMs: 6_000,
        onBadRecord: 'skip',
        onOffsetOutOfRange: 'earliest',
      });
      await boundInternalTopics(client, SIGNALS_ID);
      await Promise.race([app.closed, stopped]);
    }),
    ...STRATEGIES.map((name) =>
      keepRunning(context, `strategy ${name}`, async () => {
        // The console draws a group and a producer as one if the client has the id of the group.
        await using own = createClient({ ...options, clientId: `trading-${name}` });
        await runStrategy(own, name, signal);
      }),
    ),
    keepRunning(context, 'queue', async () => {
      await using own = createClient({ ...options, clientId: CONFIRMER_ID });
      await confirmOrders(own, signal);
    }),
  ]);
}

/** Starts a part again when it fails, as it does when the user has killed most nodes. The cluster must not end with it. */
async function keepRunning({ notices, signal }: DevContext, name: string, run: () => Promise<void>): Promise<void> {
  let told = '';
  while (!signal.aborted) {
    try {
      await run();
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      if (reason !== told && !signal.aborted) notices.tell(`example, ${name}: ${reason}`);
      told = reason;
    }
    await delay(RESTART_MS, undefined, { signal }).catch(() => undefined);
  }
}
