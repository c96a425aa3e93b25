import { setTimeout as sleep } from 'node:timers/promises';
import { durationText } from '@moldau/base';
import { type OutboxTable, outboxTable } from '@moldau/client/parts';
import { creationSql, type OutboxDatabase } from '@moldau/connectors/outbox';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { settings } from '../../input/settings.ts';
import { write } from '../../io.ts';
import { checkDefinition, differencesOf, storeDefinition, storedConfigs } from '../connect/changes.ts';
import type { Definition } from '../connect/definitions.ts';
import { type Rest, restClient } from '../connect/rest-client.ts';
import { statusOf } from '../connect/show.ts';
import { type DatabaseSettings, databaseSettings } from './database-url.ts';
import {
  databaseParts,
  failInDatabase,
  fixedSettings,
  IDENTITY,
  type OutboxOptions,
  openDatabase,
  PARTS,
} from './outbox-parts.ts';

const POLL_MS = 100;

interface CreateOptions extends OutboxOptions {
  readonly set?: readonly string[];
}

/** Checks the worker and the database before it changes either. After a failure the next run continues there. */
export async function createOutbox(context: Context, options: CreateOptions): Promise<number> {
  const table = outboxTable(options.table);
  const login = await databaseSettings(context, options.database);
  const rest = await restClient(context, options);
  const connector = await checkDefinition(context, rest, definitionOf(table, login, options));
  if (connector.problems.length > 0) return await context.show({ ...PARTS, items: [], errors: connector.problems });
  const stored = await storedConfigs(rest);
  checkIsAlone(connector, stored);
  using database = await openDatabase(context, table, login);
  const { exists } = await database.checkCreate().catch(failInDatabase);

  const isNew = !stored.has(connector.name);
  const changed = differencesOf(connector, stored.get(connector.name)).map(({ setting }) => setting);
  if (context.options.dryRun === true) context.note('nothing was changed: --dry-run');
  else {
    await database.create().catch(failInDatabase);
    if (changed.length > 0) await storeDefinition(rest, connector, stored.get(connector.name));
    await untilWorking(context, { rest, database, name: connector.name, isChanged: !isNew && changed.length > 0 });
  }
  const change = isNew ? 'create' : changed.length > 0 ? `change ${changed.join(', ')}` : 'none';
  return await context.show({
    ...PARTS,
    items: [
      ...databaseParts(table, login).map((each) => ({ ...each, change: exists[each.part] ? 'none' : 'create' })),
      { part: 'connector', name: connector.name, change },
    ],
  });
}

export async function printSql(context: Context, options: { readonly table?: string }): Promise<number> {
  const statements = Object.values(creationSql(outboxTable(options.table)));
  if (context.options.output !== 'table')
    return await context.show({ kind: 'StatementList', items: statements.map((sql) => ({ sql })), columns: [] });
  await write(context.io.stdout, `${statements.join('\n')}\n`);
  return EXIT.done;
}

function definitionOf(table: OutboxTable, login: DatabaseSettings, options: CreateOptions): Definition {
  const fixed = fixedSettings(table, login, options);
  const own = settings(options.set ?? []);
  const [taken] = own.find(([setting]) => Object.hasOwn(fixed, setting) || setting === 'database.dbname') ?? [];
  if (taken !== undefined) throw usageError(`--set cannot change ${taken}`, 'use --name, --table and --database');
  return {
    name: fixed.name,
    config: new Map([...Object.entries({ ...fixed, ...login }), ...own]),
    initialState: undefined,
  };
}

/** @throws CliError if the name belongs to another connector, or the table has another connector */
function checkIsAlone({ name, config }: Definition, stored: ReadonlyMap<string, ReadonlyMap<string, string>>): void {
  for (const [other, its] of stored) {
    const differing = IDENTITY.find((setting) => its.get(setting) !== config.get(setting));
    if (other !== name && differing === undefined)
      throw usageError(`the connector ${other} publishes this outbox already`, `write --name ${other}`);
    if (other === name && differing !== undefined) {
      const hint = `choose another --name; if the outbox has moved, first run npx moldau connect delete ${name}`;
      throw usageError(`the connector ${name} exists with another ${differing}`, hint);
    }
  }
}

/** Waits until the task runs and reads its slot. After a change, a failure may still be that of the old settings. */
async function untilWorking(
  context: Context,
  { rest, database, name, isChanged }: { rest: Rest; database: OutboxDatabase; name: string; isChanged: boolean },
): Promise<void> {
  for (const endMs = context.io.nowMs() + context.call.timeoutMs; ; await sleep(POLL_MS)) {
    const status = statusOf(await rest('GET', ['connectors', name, 'status']));
    const { state = status.state, trace = '', note = '' } = status.tasks[0] ?? {};
    if (state === 'RUNNING' && (await database.state().catch(failInDatabase)).isStreaming) return;
    const isHeld = status.state === 'PAUSED' || status.state === 'STOPPED';
    if (!isHeld && (state !== 'FAILED' || isChanged) && context.io.nowMs() < endMs) continue;
    const reason = trace.split('\n', 1)[0] || note;
    // A note only says what the task is waiting for. An error comes with a trace.
    if (!isHeld && state !== 'FAILED' && trace === '') {
      const late = `the connector ${name} has not started to publish within ${durationText(context.call.timeoutMs)}`;
      throw new CliError('FAILED', `${late}, but it has not failed${note && `. Its status says: ${note}`}`, {
        exitCode: EXIT.someFailed,
        hint: 'run this command again to wait longer; PostgreSQL creates the slot only after its open transactions have ended',
      });
    }
    const advice = isHeld
      ? `run npx moldau connect resume ${name}`
      : `remove the cause, and run npx moldau connect restart ${name}`;
    throw new CliError('FAILED', `the connector ${name} does not publish: it is ${state}. ${reason}`.trim(), {
      exitCode: EXIT.someFailed,
      hint: `events wait in the table; ${advice}`,
    });
  }
}
