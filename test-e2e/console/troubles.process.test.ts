import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { sampled } from '../support/tier.ts';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from './browser.ts';
import { PHONE } from './chromium.ts';
import { addSmallDisk } from './pictures/small-disk.ts';
import {
  CURABLE,
  DEAD_BROKER,
  entryOf,
  FAILED_CONNECTOR,
  FILLING_DISK,
  goToCause,
  STUCK_CONSUMER,
} from './pictures/troubles.ts';
import { siteOfFile } from './site.ts';

const stepMs = 500;
const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
const disk = stack.adopt(mkdtempSync(path.join(tmpdir(), 'moldau-troubles-')), (made) =>
  rmSync(made, { recursive: true }),
);
const hasSmallDisk = await addSmallDisk(stack, disk);
const open = await browserOfFile();
const site = await siteOfFile({ 'series.step.ms': stepMs, 'group.normal.wait.ms': 2_000 }, { brokers: 3, disk });
const scene = {
  ...site,
  stepMs,
  workersUrl: `${site.url}/api/connect/main`,
  killBroker: (id: number) => site.cluster.kill(id),
};

test.for([...sampled([...new Set([FAILED_CONNECTOR, ...CURABLE])], 1), DEAD_BROKER])(
  'troubles: the first screen shows $name, and one click its cause',
  async (trouble, context) => {
    if (trouble === FILLING_DISK && !hasSmallDisk) context.skip('there are no mount namespaces');
    await using cure = new AsyncDisposableStack();
    await trouble.stage(scene, cure);
    const page = await open(context, site.url, { viewport: PHONE });
    await entryOf(page, trouble).waitFor();
    if (trouble === STUCK_CONSUMER) {
      await page.getByRole('heading', { name: 'Data stops in 1 place' }).waitFor();
      expect([await accessibilityFaults(page), await overflowOnPhone(page)]).toEqual([[], 0]);
    }
    if (trouble === DEAD_BROKER) {
      await page.setViewportSize({ width: 1280, height: 850 });
      const brokers = page.getByRole('region', { name: 'Brokers' });
      await brokers.getByText('Broker down').waitFor();
      expect(await brokers.evaluate((table) => table.scrollWidth - table.clientWidth)).toBe(0);
      await page.getByRole('row', { name: /Leader Active/ }).waitFor();
      await page.route('**/overview', (route) => route.fulfill({ status: 504, json: { message: 'late' } }));
      await page.getByRole('region', { name: 'Controllers' }).getByText('Unknown').first().waitFor();
      await page.setViewportSize(PHONE);
    }
    await goToCause(page, trouble);
    await page
      .locator('header')
      .getByText(/^\d problems?$/)
      .waitFor();
    if (trouble === STUCK_CONSUMER) await page.getByRole('dialog').getByText('12,50').first().waitFor();
    if (trouble === FAILED_CONNECTOR) {
      await entryOf(page, trouble).waitFor();
      const masking = await site.serve({ masks: [{ topic: 'refunds', part: 'value' }] });
      for (const route of ['problems', 'overview']) {
        const text = await (await fetch(`${masking}/api/v3/clusters/-/${route}`)).text();
        expect([text.includes('may quote a masked record'), text.includes('JSON')]).toEqual([true, false]);
      }
    }
  },
);
