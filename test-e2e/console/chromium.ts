import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { type Browser, chromium } from 'playwright-core';
import { installDebian } from '../support/debian.ts';
import { type Installed, step } from '../support/installed.ts';

const PACKAGES = ['chromium-headless-shell', 'chromium-common', 'fonts-inter', 'fonts-dejavu-core'];
const PROGRAM = 'usr/lib/chromium/chromium-headless-shell';

export const PHONE = { width: 390, height: 844 } as const;
export const DESKTOP = { width: 1360, height: 850 } as const;

/**
 * Unpacks Debian's Chromium with the libraries that the machine lacks. It sees only the fonts that come with it, so a
 * page has the same layout on every machine.
 */
export function installChromium(): Promise<Installed> {
  return installDebian('chromium', PACKAGES, async (folder) => {
    const fonts = '<dir prefix="relative">usr/share/fonts</dir>';
    const cache = `<cachedir>${path.join(folder, 'font-cache')}</cachedir>`;
    writeFileSync(path.join(folder, 'fonts.conf'), `<fontconfig>${fonts}${cache}</fontconfig>`);
    await step(path.join(folder, PROGRAM), ['--version'], environmentOf(folder));
  });
}

/** Starts the browser that {@link installChromium} has put into the folder. */
export function launchChromium(folder: string): Promise<Browser> {
  return chromium.launch({
    executablePath: path.join(folder, PROGRAM),
    env: { ...process.env, ...environmentOf(folder) },
    args: ['--disable-gpu', '--font-render-hinting=none'],
  });
}

function environmentOf(folder: string): Record<string, string> {
  const libraries = ['usr/lib', 'lib']
    .map((part) => path.join(folder, part))
    .filter(existsSync)
    .flatMap((part) => readdirSync(part).flatMap((name) => (name.includes('-linux-') ? path.join(part, name) : [])))
    // PulseAudio's library finds its other half by an absolute path.
    .flatMap((part) => [part, path.join(part, 'pulseaudio')]);
  return { LD_LIBRARY_PATH: libraries.join(':'), FONTCONFIG_FILE: path.join(folder, 'fonts.conf') };
}
