import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { requiredLevel } from '@moldau/base';
import { createClient } from '@moldau/client';
import type { DevContext } from '@moldau/local-cluster';
import { CommittedRecords } from './committed-records.ts';
import { CONFIRMER_ID, confirmOrders } from './confirmations.ts';
import { DATABASE, startConnectors, type WorkerLogin } from './connectors.ts';
import { guaranteeOf, takeOverEarlierData } from './earlier-data.ts';
import { runView } from './run-view.ts';
import { SIGNALS_ID, signalsTopology } from './signals.ts';
import { runStrategy, STRATEGIES } from './strategies.ts';
import { ensureExampleTopics } from './topics.ts';

const RESTART_MS = 2_000;

interface ExampleOptions {
  /** Whether the REST API of the example's worker needs no login. */
  readonly isOpen: boolean;
  /** Called after each start of that worker. */
  readonly onWorker: (worker: { readonly url: string; readonly login: WorkerLogin }) => void;
}

/** Runs the connectors, the topology, the strategies, the queue and the live view until the signal aborts. */
export async function runExample(context: DevContext, { isOpen, onWorker }: ExampleOptions): Promise<void> {
  const { bootstrap, logger, data, signal } = context;
  const stopped = signal.aborted ? Promise.resolve() : once(signal, 'abort');
  const options = { bootstrap, logger, clientId: 'trading-example' };
  const directory = path.join(data, 'example');
  mkdirSync(directory, { recursive: true });
  await using client = createClient(options);
  await ensureExampleTopics(client, Math.min(3, bootstrap.length));
  const skip = await takeOverEarlierData(client, data);
  const guarantee = await guaranteeOf(client);
  if (guarantee === 'at-least-once')
    context.notices.tell(`the example runs without transactions, which need ${requiredLevel(6)}`);
  const seen = new CommittedRecords();
  await Promise.all([
    runView(context, { client, seen, file: path.join(directory, DATABASE) }),
    keepRunning(context, 'view', () => seen.follow(client, signal)),
    keepRunning(context, 'connectors', async () => {
      const login = { user: 'example', password: randomUUID() };
      await using worker = await startConnectors({
        client: options,
        directory,
        skip,
        guarantee,
        isOpen,
        login,
      });
      onWorker({ url: worker.url, login });
      await Promise.race([worker.closed, stopped]);
    }),
    keepRunning(context, 'topology', async () => {
      await using app = await signalsTopology().run({
        applicationId: SIGNALS_ID,
        client,
        guarantee,
        stateDirectory: path.join(directory, 'state'),
        commitIntervalMs: 500,
        sessionTimeoutMs: 6_000,
        onBadRecord: 'skip',
      });
      await Promise.race([app.closed, stopped]);
    }),
    ...STRATEGIES.map((name) =>
      keepRunning(context, `strategy ${name}`, async () => {
        // The console draws a group and a producer as one if the client has the id of the group.
        await using own = createClient({ ...options, clientId: `trading-${name}` });
        await runStrategy(own, name, { guarantee, signal });
      }),
    ),
    guarantee === 'exactly-once' &&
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
