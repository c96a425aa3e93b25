import { readFileSync } from 'node:fs';

const PAGE = new URL('../../../../docs/guide/sso-providers.md', import.meta.url);

/** The code blocks of one provider's section in the guide to single sign-on. */
export class Recipe {
  readonly #section: string;

  /** @param replacements the test's own texts for those of the page, such as addresses */
  constructor(provider: string, replacements: Readonly<Record<string, string>> = {}) {
    const section = readFileSync(PAGE, 'utf8')
      .split(/^## /m)
      .find((text) => text.startsWith(`${provider}\n`));
    if (section === undefined) throw new Error(`the page has no section "${provider}"`);
    this.#section = Object.entries(replacements).reduce((text, [old, own]) => text.replaceAll(old, own), section);
  }

  /** The settings of the brokers, each as `name=value`. */
  get settings(): string[] {
    return this.block('properties').split(/\s+/);
  }

  /** Returns the arguments of the command `moldau NOUN`, from the noun on. */
  command(noun: string): string[] {
    return this.block('sh', `npx moldau ${noun}`)
      .split(/[\s\\]+/)
      .slice(2);
  }

  block(language: string, start = ''): string {
    const text = new RegExp(`\`{3}${language}\\s+(${start}[^\`]+)`).exec(this.#section)?.[1];
    if (text === undefined) throw new Error(`the section has no block of ${language} that starts with "${start}"`);
    return text.trim();
  }
}
