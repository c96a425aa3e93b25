import { readFileSync } from 'node:fs';

/** The code blocks of a guide to single sign-on, or of one of its sections. */
export class Recipe {
  readonly #section: string;

  /**
   * @param place the name of the guide, and after a `#` the heading of the section, if any
   * @param replacements the test's own texts for those of the page, such as addresses
   */
  constructor(place: string, replacements: Readonly<Record<string, string>> = {}) {
    const [name, heading] = place.split('#');
    const page = readFileSync(new URL(`../../../../docs/guide/${name}.md`, import.meta.url), 'utf8');
    const section = heading === undefined ? page : page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`));
    if (section === undefined) throw new Error(`the guide ${name} has no section "${heading}"`);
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
