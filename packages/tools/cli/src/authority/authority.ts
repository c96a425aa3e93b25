/**
 * A small certificate authority in a directory. Only its owner can read any of it, and git ignores it.
 *
 * ```
 * authority.pem   the key and the certificate of the authority
 * ca.pem          the certificate alone
 * nodes/HOST/     keystore.pem, ca.pem, security.properties or node.properties
 * users/NAME/     keystore.pem, ca.pem, client.properties
 * ```
 */

import { randomBytes, X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import path from 'node:path';
import { DAY_MS } from '@moldau/base';
import { type KeyPair, KeyStoreError, readKeyStore, retryWhileBusy } from '@moldau/host';
import { CliError, EXIT, usageError } from '../cli-error.ts';
import { canIssue, hostsOf, makeCertificate } from './certificates.ts';
import {
  ADMINISTRATOR,
  type Holder,
  KEY_STORE,
  NODE_COMMON_NAME,
  nodeHolder,
  propertiesFile,
  TRUST_STORE,
  userHolder,
} from './holder.ts';

export interface AuthorityOptions {
  readonly directory: string;
  /** For each machine its names and addresses, separated by commas. */
  readonly nodes?: readonly string[];
  readonly users?: readonly string[];
  /** How long certificates are valid; never longer than the authority. Default 365. */
  readonly days?: number | undefined;
  /** Checks everything and writes nothing. */
  readonly dryRun?: boolean | undefined;
}

export interface IssuedCertificate extends Holder {
  readonly folder: string;
  readonly validToMs: number;
}

const AUTHORITY_FILE = 'authority.pem';
const AUTHORITY_DAYS = 3650;
const DAYS_DEFAULT = 365;
const THIS_MACHINE = 'localhost,127.0.0.1,::1';

/** Makes an authority, and certificates for the nodes (default: this machine) and an administrator. @throws CliError */
export function initAuthority(options: AuthorityOptions): Promise<IssuedCertificate[]> {
  const { directory, nodes = [], users = [] } = options;
  return withFileErrors(async () => {
    const holders = holdersOf({
      nodes: nodes.length > 0 ? nodes : [THIS_MACHINE],
      users: [...new Set([ADMINISTRATOR, ...users])],
    });
    if ((await namesIn(directory)).length > 0) {
      throw failure(
        `${directory} is not empty, and nothing is overwritten`,
        'add certificates with moldau security issue, or choose another --dir',
      );
    }
    return await sign(options, await createAuthority(options), holders, createFolder);
  });
}

/**
 * Makes what the directory lacks: the authority, and the certificates of these nodes and of the administrator. The
 * folder of a node gets no settings.
 *
 * @throws CliError
 */
export async function completeAuthority(options: AuthorityOptions): Promise<IssuedCertificate[]> {
  const missing: Holder[] = [];
  for (const holder of holdersOf({ ...options, users: [ADMINISTRATOR] })) {
    const file = path.join(folderOf(options, holder), KEY_STORE);
    if (existsSync(file)) await checkHosts(file, holder);
    else missing.push(holder);
  }
  if (missing.length === 0) return [];
  const isNew = (await namesIn(options.directory)).length === 0;
  const authority = isNew
    ? await createAuthority(options)
    : await readAuthority(options.directory, 'put it back, or choose an empty --dir for a new cluster');
  return await sign(options, authority, missing, (signed) =>
    signed.holder.kind === 'user' ? createFolder(signed) : create(signed.folder, storeFiles(signed)),
  );
}

/** Makes certificates for further nodes and users. @throws CliError */
export function issueCertificates(options: AuthorityOptions): Promise<IssuedCertificate[]> {
  return withFileErrors(async () => {
    const holders = holdersOf(options);
    if (holders.length === 0) throw usageError('name at least one --node or --user');
    const authority = await readAuthority(options.directory);
    const taken = holders.map((holder) => folderOf(options, holder)).find((folder) => existsSync(folder));
    if (taken === undefined) return await sign(options, authority, holders, createFolder);
    throw failure(`${taken} exists, and nothing is overwritten`, 'use moldau security renew');
  });
}

/** Replaces the key stores of these holders (default: all). A node keeps its hosts and gains the given ones. @throws CliError */
export function renewCertificates(options: AuthorityOptions): Promise<IssuedCertificate[]> {
  return withFileErrors(async () => {
    const named = holdersOf(options);
    const authority = await readAuthority(options.directory);
    const holders: Holder[] = [];
    for (const holder of named.length > 0 ? named : await allHolders(options.directory)) {
      const folder = folderOf(options, holder);
      // Where case is ignored, a certificate for the user Ann would replace that of the user ann.
      if (existsSync(folder) && !(await namesIn(path.dirname(folder))).includes(holder.name))
        throw failure(`${folder} belongs to a name that differs in case`, 'spell the name like its folder');
      const old = await readStore(path.join(folder, KEY_STORE), 'use moldau security issue');
      holders.push({ ...holder, hosts: [...new Set([...(await hostsOf(old)), ...holder.hosts])] });
    }
    return await sign(options, authority, holders, replaceKeyStore);
  });
}

async function createAuthority({ directory, dryRun }: AuthorityOptions): Promise<KeyPair> {
  // The name is unique, so that a trust store can have an old and a new authority.
  const commonName = `Moldau authority ${randomBytes(4).toString('hex')}`;
  const authority = await makeCertificate({
    kind: 'authority',
    commonName,
    validToMs: Date.now() + AUTHORITY_DAYS * DAY_MS,
  });
  if (!dryRun)
    await create(directory, [
      [AUTHORITY_FILE, authority.key + authority.cert],
      [TRUST_STORE, authority.cert],
      ['.gitignore', '*\n'],
    ]);
  return authority;
}

async function checkHosts(file: string, { hosts }: Holder): Promise<void> {
  const hint = `use moldau security renew --node ${hosts.join()}`;
  const certificate = new X509Certificate((await readStore(file, hint)).cert);
  const lacking = hosts.find((host) => !(isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)));
  if (lacking !== undefined) throw failure(`${file} is not valid for ${lacking}`, hint);
}

interface SignedCertificate {
  readonly holder: Holder;
  readonly folder: string;
  readonly keyStore: string;
  readonly trustStore: string;
}

async function sign(
  options: AuthorityOptions,
  authority: KeyPair,
  holders: readonly Holder[],
  save: (signed: SignedCertificate) => Promise<void>,
): Promise<IssuedCertificate[]> {
  const validToMs = Date.now() + (options.days ?? DAYS_DEFAULT) * DAY_MS;
  const issued: IssuedCertificate[] = [];
  for (const holder of holders) {
    const commonName = holder.kind === 'node' ? NODE_COMMON_NAME : holder.name;
    const { key, cert } = await makeCertificate({ ...holder, commonName, validToMs }, authority);
    const folder = folderOf(options, holder);
    if (!options.dryRun) await save({ holder, folder, keyStore: key + cert, trustStore: authority.cert });
    issued.push({ ...holder, folder, validToMs: new X509Certificate(cert).validToDate.getTime() });
  }
  return issued;
}

function createFolder(signed: SignedCertificate): Promise<void> {
  return create(signed.folder, [...storeFiles(signed), propertiesFile(signed.holder, signed.folder)]);
}

function storeFiles({ keyStore, trustStore }: SignedCertificate): [name: string, text: string][] {
  return [
    [KEY_STORE, keyStore],
    [TRUST_STORE, trustStore],
  ];
}

async function replaceKeyStore({ folder, keyStore }: SignedCertificate): Promise<void> {
  const next = `${KEY_STORE}.${randomBytes(4).toString('hex')}`;
  await create(folder, [[next, keyStore]]);
  await retryWhileBusy(() => rename(path.join(folder, next), path.join(folder, KEY_STORE)));
}

/** Writes new files that only their owner can read. It fails if one exists. */
export async function create(folder: string, files: readonly (readonly [name: string, text: string])[]): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  for (const [name, text] of files)
    await writeFile(path.join(folder, name), text, { flag: 'wx', mode: 0o600, flush: true });
}

function holdersOf({ nodes = [], users = [] }: Pick<AuthorityOptions, 'nodes' | 'users'>): Holder[] {
  const holders = [...nodes.map(nodeHolder), ...users.map(userHolder)];
  const seen = new Set<string>();
  for (const option of holders.map(({ kind, name }) => `--${kind} ${name}`)) {
    if (seen.has(option)) throw usageError(`${option} is given twice`);
    seen.add(option);
  }
  return holders;
}

async function allHolders(directory: string): Promise<Holder[]> {
  const holders: Holder[] = [];
  for (const kind of ['node', 'user'] as const) {
    for (const name of await namesIn(path.join(directory, `${kind}s`))) {
      const holder = { kind, name, hosts: [] };
      if (existsSync(path.join(folderOf({ directory }, holder), KEY_STORE))) holders.push(holder);
    }
  }
  return holders;
}

export function folderOf({ directory }: AuthorityOptions, { kind, name }: Holder): string {
  return path.resolve(directory, `${kind}s`, name);
}

async function namesIn(directory: string): Promise<string[]> {
  return existsSync(directory) ? (await readdir(directory)).sort() : [];
}

async function readAuthority(
  directory: string,
  hint = 'make an authority with moldau security init, or name its --dir',
): Promise<KeyPair> {
  const file = path.join(directory, AUTHORITY_FILE);
  const authority = await readStore(file, hint);
  const { ca, validToDate } = new X509Certificate(authority.cert);
  if (!ca || !canIssue(authority)) throw failure(`${file} is not an authority with a P-256 key`, hint);
  if (validToDate.getTime() < Date.now()) throw failure(`${file} has expired`, hint);
  return authority;
}

async function readStore(file: string, hint: string): Promise<KeyPair> {
  if (!existsSync(file)) throw failure(`${file} does not exist`, hint);
  try {
    return await readKeyStore(await readFile(file));
  } catch (cause) {
    throw cause instanceof KeyStoreError ? failure(`${file} cannot be used: ${cause.message}`) : cause;
  }
}

/** Runs the work, and turns an error of the file system into a CliError. */
export async function withFileErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (!(cause instanceof Error && 'syscall' in cause)) throw cause;
    throw failure(cause.message, '--dir must be a directory that you may read and write');
  }
}

function failure(message: string, hint = ''): CliError {
  return new CliError('FAILED', message, { exitCode: EXIT.someFailed, hint });
}
