import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Client } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE } from '@moldau/connectors';
import { type ConsoleOptions, startConsole } from '@moldau/console';
import { pinoLogger } from '@moldau/host';
import { startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { type Cluster, type ClusterOptions, startCluster } from '@moldau/testing';
import type { Locator, Page } from 'playwright-core';
import { afterAll } from 'vitest';

const listen = '127.0.0.1:0';

/** A cluster of two brokers with ACLs, a registry, a Connect worker, and a console that knows them all. */
export interface Site {
  readonly url: string;
  readonly cluster: Cluster;
  readonly client: Client;
  readonly registry: RegistryClient;
  readonly workerUrl: string;
  /** Starts another console of the cluster, and returns its address. */
  serve(options: Partial<ConsoleOptions>): Promise<string>;
}

/** Starts a site that ends with the tests of the file. Call it at the top level. */
export async function siteOfFile(
  moreSettings: Readonly<Record<string, number>> = {},
  options: Pick<ClusterOptions, 'brokers' | 'disk'> = {},
): Promise<Site> {
  const stack = new AsyncDisposableStack();
  afterAll(() => stack.disposeAsync());
  const folder = stack.adopt(mkdtempSync(path.join(tmpdir(), 'moldau-console-')), (made) =>
    rmSync(made, { recursive: true }),
  );
  const settings = {
    'authorizer.class.name': 'StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
    'auto.leader.rebalance.enable': false,
    'series.step.ms': 500,
    ...moreSettings,
  };
  const cluster = stack.use(await startCluster({ brokers: 2, settings, ...options }));
  const logger = pinoLogger({ level: 'error' });
  const client = { bootstrap: cluster.bootstrap };
  const registry = stack.use(await startRegistry({ client, listen }));
  const worker = stack.use(
    await startWorker({
      client: { ...client, logger },
      logLevel: 'error',
      listen,
      plugins: [CONNECTORS_ENTRY_FILE],
      directories: [folder],
    }),
  );
  const connect = new Map([['main', { url: worker.url }]]);
  const serve = async (options: Partial<ConsoleOptions>): Promise<string> =>
    stack.use(await startConsole({ client, listen, registry, connect, auditLogger: logger, ...options })).url;
  return {
    url: await serve({}),
    cluster,
    client: cluster.client(),
    registry: new RegistryClient({ url: registry.url }),
    workerUrl: worker.url,
    serve,
  };
}

/** Opens another page of the console without loading the document again, and waits until the last one has left. */
export async function visit(page: Page, address: string): Promise<void> {
  await page.evaluate(`new Promise((resolve) => {
    const before = location.hash;
    location.hash = ${JSON.stringify(address)};
    if (location.hash === before) resolve();
    else addEventListener('hashchange', () => setTimeout(resolve), { once: true });
  })`);
}

/** Waits until the main part shows the text. */
export function shown(page: Page, text: string | RegExp): Promise<void> {
  return page.getByRole('main').getByText(text).filter({ visible: true }).first().waitFor();
}

/** Returns the texts of the buttons in the main part, except those of problems. */
export function offered(page: Page): Promise<string[]> {
  return page.locator('main .button:not(.problems *)').allTextContents();
}

/** Presses the button with exactly this name. */
export function press(within: Page | Locator, name: string): Promise<void> {
  return within.getByRole('button', { name, exact: true }).click();
}

/** Presses a button, and fills the fields of the dialog that opens. */
export async function openDialog(
  page: Page,
  button: string,
  fields: Readonly<Record<string, string>> = {},
): Promise<Locator> {
  await press(page, button);
  const dialog = page.getByRole('dialog');
  await fill(dialog, fields);
  return dialog;
}

/** Fills fields by their labels, and chooses from lists by the texts of their options. */
export async function fill(within: Page | Locator, fields: Readonly<Record<string, string>>): Promise<void> {
  for (const [label, value] of Object.entries(fields)) {
    const field = within.getByLabel(label, { exact: true });
    if ((await field.evaluate((element) => element.tagName)) === 'SELECT') await field.selectOption({ label: value });
    else await field.fill(value);
  }
}

/** Presses the button of a dialog that makes its change, and waits until the dialog has closed. */
export async function confirm(dialog: Locator, button: string): Promise<void> {
  await press(dialog, button);
  await dialog.waitFor({ state: 'detached' });
}
