/**
 * Builds and parses the addresses of pages. An address is in the URL's fragment:
 * `#/topics/orders/messages?partition=0`. Browsers do not resolve `..` there, so even a group with that name has a
 * link. They also do not send the fragment, so filters with personal data do not reach the logs of a proxy.
 */

export interface Address {
  /** The decoded parts of the path. */
  readonly parts: readonly string[];
  readonly query: URLSearchParams;
}

/** Parameters of a query. Those that are undefined or empty are left out. A list repeats its parameter. */
export type Query = Readonly<Record<string, string | number | bigint | boolean | readonly string[] | undefined>>;

/** A template tag that URL-encodes the names in a path: encoded`/topics/${name}`. */
export function encoded(texts: TemplateStringsArray, ...names: readonly (string | number | bigint)[]): string {
  return String.raw({ raw: texts }, ...names.map((name) => encodeURIComponent(String(name))));
}

/** A template tag that builds the `href` of a page: link`/topics/${name}`. */
export function link(texts: TemplateStringsArray, ...names: readonly (string | number | bigint)[]): string {
  return `#${encoded(texts, ...names)}`;
}

/** Returns `?a=1&b=2`, or nothing if no parameter has a value. */
export function queryOf(query: Query | URLSearchParams): string {
  const entries = query instanceof URLSearchParams ? [...query] : Object.entries(query);
  const given = entries.flatMap(([name, value]): [string, string][] =>
    value === undefined || value === '' ? [] : [value].flat().map((each) => [name, `${each}`]),
  );
  return given.length === 0 ? '' : `?${new URLSearchParams(given)}`;
}

/** Parses a fragment, with or without `#`. A part with invalid escapes is taken as it is written. */
export function parseAddress(fragment: string): Address {
  const [path = '', ...query] = fragment.replace(/^#?\/?/, '').split('?');
  return { parts: path === '' ? [] : path.split('/').map(decodeName), query: new URLSearchParams(query.join('?')) };
}

function decodeName(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch (error) {
    if (error instanceof URIError) return part;
    throw error;
  }
}

/** Returns the parts at the `*` of a pattern such as `topics/*`, or undefined if the path has another form. */
export function matchPath(pattern: string, parts: readonly string[]): readonly string[] | undefined {
  const wanted = pattern === '' ? [] : pattern.split('/');
  const fits = wanted.length === parts.length && wanted.every((part, at) => part === '*' || part === parts[at]);
  return fits ? parts.filter((_, at) => wanted[at] === '*') : undefined;
}
