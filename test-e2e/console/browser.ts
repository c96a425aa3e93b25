import axe from 'axe-core';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, type TestContext } from 'vitest';
import { DESKTOP, installChromium, launchChromium, PHONE } from './chromium.ts';

/** Long enough for a busy machine. */
const WAIT_MS = 60_000;
/** Chromium logs each response with an error status. Rejections of the API are ordinary, and the pages show them. */
const REJECTION = /^Failed to load resource: the server responded with a status of (4\d\d|50[1-4])/;

/** Opens an address in a new browser context, which ends with the test. Skips the test if there is no Chromium. */
export type OpenPage = (context: TestContext, url: string, options?: BrowserContextOptions) => Promise<Page>;

/**
 * Provides one Chromium for the tests of a file. Call it at the top level. A test fails if its page logs an error,
 * throws, or violates the Content-Security-Policy, which Chromium logs as an error.
 */
export async function browserOfFile(): Promise<OpenPage> {
  const installed = await installChromium();
  let browser: Promise<Browser> | undefined;
  afterAll(async () => (await browser)?.close());
  return async (context, url, options = {}) => {
    if (installed.missing !== undefined) return context.skip(installed.missing);
    browser ??= launchChromium(installed.folder);
    const session = await (await browser).newContext({ viewport: DESKTOP, timezoneId: 'UTC', ...options });
    session.setDefaultTimeout(WAIT_MS);
    const faults: string[] = [];
    session.on('weberror', (event) => faults.push(event.error().stack ?? event.error().message));
    session.on('console', (message) => {
      const rejection = REJECTION.test(message.text()) && message.location().url.includes('/api/');
      if (message.type() === 'error' && !rejection) faults.push(`${message.text()} (${message.location().url})`);
    });
    context.onTestFinished(async () => {
      // Closing breaks the requests that are on their way.
      const seen = [...faults];
      await session.close();
      context.expect(seen, 'errors in the browser').toEqual([]);
    });
    const page = await session.newPage();
    await page.goto(url);
    return page;
  };
}

/** Returns what axe-core finds on the page as it is now: all its rules in the light theme, contrast also in the dark. */
export async function accessibilityFaults(page: Page): Promise<readonly string[]> {
  if (await page.evaluate('typeof axe === "undefined"')) await page.evaluate(axe.source);
  const faults: string[] = [];
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    const only = colorScheme === 'dark' ? { runOnly: ['color-contrast', 'link-in-text-block'] } : {};
    const found = await page.evaluate<string[]>(`
      axe.run(${JSON.stringify({ resultTypes: ['violations'], preload: false, ...only })}).then(({ violations }) =>
        violations.flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => [id, html, failureSummary].join(': '))))`);
    faults.push(...found.map((fault) => `${colorScheme}: ${fault}`));
  }
  return faults;
}

/** Returns by how many pixels the page is wider than a phone. */
export async function overflowOnPhone(page: Page): Promise<number> {
  const before = page.viewportSize() ?? DESKTOP;
  await page.setViewportSize(PHONE);
  const widthPx = await page.evaluate<number>('document.documentElement.scrollWidth');
  await page.setViewportSize(before);
  return Math.max(0, widthPx - PHONE.width);
}
