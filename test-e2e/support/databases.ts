/** PostgreSQL, PgBouncer and MariaDB on loopback, with a password and with TLS for the name localhost. */

import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { configOf, RetriableError } from '@moldau/connect';
import { freePort, killOnExit } from '@moldau/harness';
import { CONNECTION_FIELDS, openDatabase } from '../../packages/services/connectors/src/sql/connection.ts';
import type { Cell, Database } from '../../packages/services/connectors/src/sql/database.ts';
import { SET_TEXT_FORMS } from '../../packages/services/connectors/src/sql/drivers/postgres.ts';
import { installConda } from './conda.ts';
import { installDebian } from './debian.ts';
import type { Installed } from './installed.ts';
import { until } from './until.ts';

export const USER = 'moldau';
export const PASSWORD = 'se cret';
/** The servers refuse to run as root. */
const NOBODY = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;
/** Large parts of the packages that the servers do not load. */
const UNUSED = /\/(doc|man|locale|bitcode|libLLVM[^/]*|libz3[^/]*|include)$/;

/** Returns the folder that has `usr/lib/postgresql`. */
export async function installPostgres(): Promise<Installed> {
  if (postgresPrograms('/') !== undefined) return { folder: '/' };
  return installDebian('postgresql', ['?name("^postgresql-[0-9]+$")']);
}

/** Returns the folder that has `bin/initdb`. */
export function installPostgres18(): Promise<Installed> {
  return installConda('postgresql', ['postgresql=18.6']);
}

/** Returns the folder that has `usr/sbin/pgbouncer`. */
export function installPgBouncer(): Promise<Installed> {
  return installDebian('pgbouncer', ['pgbouncer']);
}

/** Returns the folder that has `usr/sbin/mariadbd`. */
export function installMariadb(): Promise<Installed> {
  return installDebian('mariadb', ['mariadb-server-core']);
}

/** Opens a connection with the settings of the SQL connectors. Its session has times in ISO 8601 and UTC. */
export async function connectTo(
  settings: Readonly<Record<string, string>>,
  directories: string[] = [],
): Promise<Database> {
  const config = configOf({ config: CONNECTION_FIELDS }, settings);
  const database = await openDatabase({ config, directories }, { isReadOnly: false });
  const url = config['connection.url'];
  if (url.includes('postgresql:')) await database.query({ sql: SET_TEXT_FORMS.replaceAll('LOCAL ', '') });
  if (url.includes('mariadb:')) await database.query({ sql: "SET time_zone = '+00:00'" });
  return database;
}

/** Runs statements on a new connection. Returns the rows of the last. */
export async function runOn(
  opening: Promise<Pick<Database, 'query' | 'close'>>,
  statements: readonly string[],
): Promise<readonly (readonly Cell[])[]> {
  const database = await opening;
  try {
    let rows: readonly (readonly Cell[])[] = [];
    for (const sql of statements) ({ rows } = await database.query({ sql }));
    return rows;
  } finally {
    database.close();
  }
}

/** A server with its data in a temporary folder. */
export class DatabaseServer implements AsyncDisposable {
  readonly port: number;
  /** Of the SQL connectors. */
  readonly settings: Readonly<Record<string, string>>;
  readonly #product: 'postgresql' | 'mariadb';
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'moldau-database-'));
  readonly #root: string;
  #command: readonly string[] = [];
  #postgresSettings: readonly string[] = [];
  #child: ChildProcess | undefined;

  private constructor(product: 'postgresql' | 'mariadb', installed: string, port: number) {
    this.#product = product;
    this.port = port;
    this.settings = {
      'connection.url': `jdbc:${product}://localhost:${port}/${product === 'mariadb' ? 'test' : 'postgres'}`,
      'connection.user': USER,
      'connection.password': PASSWORD,
    };
    if (NOBODY) chownSync(this.#folder, NOBODY.uid, NOBODY.gid);
    // The checkout may lie in a folder that only root can enter.
    this.#root = spawnSync('test', ['-x', installed], { ...NOBODY }).status === 0 ? installed : this.#file('root');
    if (this.#root !== installed) copyInstalled({ from: installed, to: this.#root });
    const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', 'key.pem'];
    const name = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost'];
    this.#run(['openssl', 'req', '-x509', ...key, ...name, '-out', 'cert.pem']);
    chmodSync(this.#file('key.pem'), 0o600);
  }

  /** `settings` are `name=value`. */
  static async postgres(installed: string, settings: readonly string[] = []): Promise<DatabaseServer> {
    const server = new DatabaseServer('postgresql', installed, await freePort());
    const programs = postgresPrograms(server.#root);
    writeFileSync(server.#file('password'), PASSWORD);
    const login = ['-U', USER, '-A', 'scram-sha-256', '--pwfile', 'password'];
    server.#run([`${programs}/initdb`, '-D', 'data', '-E', 'UTF8', '--locale', 'C', '--no-sync', ...login]);
    return server.#startPostgres(settings);
  }

  static async mariadb(installed: string): Promise<DatabaseServer> {
    const server = new DatabaseServer('mariadb', installed, await freePort());
    const usr = path.join(server.#root, 'usr');
    const data = server.#file('data');
    mkdirSync(data);
    if (NOBODY) chownSync(data, NOBODY.uid, NOBODY.gid);
    const small = ['--innodb-log-file-size=4M', '--innodb-buffer-pool-size=16M', '--innodb-flush-log-at-trx-commit=2'];
    const command = [`${usr}/sbin/mariadbd`, '--no-defaults', `--basedir=${usr}`, `--datadir=${data}`, ...small];
    const [tables] = ['mysql/mysql', 'mariadb/mariadb']
      .map((name) => `${usr}/share/${name}_system_tables.sql`)
      .filter(existsSync);
    server.#run(
      [...command, '--bootstrap'],
      `CREATE DATABASE mysql;\nUSE mysql;\n${readFileSync(String(tables), 'utf8')}`,
    );
    const login = `GRANT ALL ON *.* TO ${USER}@'%' IDENTIFIED BY '${PASSWORD}';`;
    writeFileSync(server.#file('init.sql'), `CREATE DATABASE IF NOT EXISTS test CHARACTER SET utf8mb4;\n${login}\n`);
    const files = Object.entries({
      'init-file': 'init.sql',
      socket: 'socket',
      'ssl-cert': 'cert.pem',
      'ssl-key': 'key.pem',
    });
    server.#command = [
      ...command,
      ...files.map(([option, name]) => `--${option}=${server.#file(name)}`),
      ...[`--port=${server.port}`, '--bind-address=127.0.0.1', '--skip-name-resolve', '--default-time-zone=+03:00'],
      ...['--sql-mode=', '--max-allowed-packet=1M'],
      // Each query of the catalog creates and deletes files, which must not wait for the disk work of other tests.
      '--tmpdir=/dev/shm',
    ];
    return server.#startFirst();
  }

  /** Starts a streaming standby of this PostgreSQL. Its physical slot is `standby_PORT`, and outlives it. */
  async standby(settings: readonly string[] = []): Promise<DatabaseServer> {
    const standby = new DatabaseServer('postgresql', this.#root, await freePort());
    const copy = ['-D', 'data', '-d', this.#login(), '--checkpoint=fast', '--no-sync', '--no-manifest'];
    const follow = ['--write-recovery-conf', '--create-slot', `--slot=standby_${standby.port}`];
    standby.#run([`${postgresPrograms(this.#root)}/pg_basebackup`, ...copy, ...follow]);
    return standby.#startPostgres([...this.#postgresSettings, 'hot_standby_feedback=on', ...settings]);
  }

  /** Starts PgBouncer in transaction mode before this PostgreSQL, without TLS. */
  async pgBouncer(installed: string, poolSize = 1): Promise<DatabaseServer> {
    const pool = new DatabaseServer('postgresql', installed, await freePort());
    const lines = [
      ...['[databases]', `postgres = ${this.#login()}`, '[pgbouncer]'],
      ...['listen_addr = 127.0.0.1', `listen_port = ${pool.port}`, 'unix_socket_dir ='],
      ...['auth_type = md5', 'auth_file = users', 'pool_mode = transaction', `default_pool_size = ${poolSize}`],
    ];
    writeFileSync(pool.#file('pgbouncer.ini'), lines.join('\n'));
    writeFileSync(pool.#file('users'), `"${USER}" "${PASSWORD}"\n`);
    pool.#command = [path.join(pool.#root, 'usr/sbin/pgbouncer'), 'pgbouncer.ini'];
    return pool.#startFirst();
  }

  /** The URL of this PostgreSQL with its login, as applications write it. */
  get url(): string {
    return `postgres://${USER}:${encodeURIComponent(PASSWORD)}@127.0.0.1:${this.port}/postgres`;
  }

  /** The certificate of the server, which signed itself. */
  get certificate(): string {
    return readFileSync(this.#file('cert.pem'), 'utf8');
  }

  /** Runs statements on a new connection. Returns the rows of the last. */
  sql(...statements: string[]): ReturnType<typeof runOn> {
    return runOn(connectTo(this.settings), statements);
  }

  /** Resolves when the server takes queries. */
  async start(): Promise<void> {
    const [program = '', ...argv] = this.#command;
    const child = spawn(program, argv, { ...this.#options(), stdio: ['ignore', 'ignore', 'pipe'] });
    this.#child = child;
    killOnExit(child);
    let log = '';
    child.stderr.on('data', (chunk) => {
      log = (log + chunk).slice(-2000);
    });
    await until(`${this.#product} takes queries`, async () => {
      if (child.exitCode !== null) throw new Error(`${this.#product} has ended: ${log}`);
      try {
        return (await this.sql('SELECT 1')).length === 1;
      } catch (error) {
        if (error instanceof RetriableError) return false;
        throw error;
      }
    });
  }

  /** Ends all processes of the server at once and without a checkpoint. The next start recovers from the log. */
  crash(): Promise<void> {
    return this.signal(this.#product === 'postgresql' ? 'SIGQUIT' : 'SIGKILL');
  }

  /** Sends SIGKILL to the server and to each of its processes. */
  async kill(): Promise<void> {
    const pid = this.#child?.pid;
    // A stopped server starts no further process, and keeps the ids of those that have ended.
    if (!this.#child?.kill('SIGSTOP')) return;
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8');
    for (const child of children.match(/\d+/g) ?? []) process.kill(Number(child), 'SIGKILL');
    await this.signal('SIGKILL');
  }

  /** Sends a signal, and resolves when the server has ended. */
  async signal(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child?.kill(signal)) await once(child, 'exit');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.crash();
    rmSync(this.#folder, { recursive: true, maxRetries: 20 });
  }

  #startPostgres(settings: readonly string[]): Promise<DatabaseServer> {
    this.#postgresSettings = settings;
    const programs = postgresPrograms(this.#root);
    const network = [`port=${this.port}`, 'listen_addresses=127.0.0.1', 'unix_socket_directories='];
    const tls = ['ssl=on', 'ssl_cert_file=../cert.pem', 'ssl_key_file=../key.pem'];
    // A zone and a style that differ from those of the connectors.
    const all = [...network, ...tls, 'wal_level=logical', 'jit=off', 'timezone=ABC-3', 'datestyle=German', ...settings];
    this.#command = [`${programs}/postgres`, '-D', 'data', ...all.flatMap((setting) => ['-c', setting])];
    return this.#startFirst();
  }

  async #startFirst(): Promise<DatabaseServer> {
    try {
      await this.start();
    } catch (error) {
      await this[Symbol.asyncDispose]();
      throw error;
    }
    return this;
  }

  #login(): string {
    return `host=127.0.0.1 port=${this.port} dbname=postgres user=${USER} password='${PASSWORD}'`;
  }

  #run([program = '', ...argv]: readonly string[], input = ''): void {
    execFileSync(program, argv, { ...this.#options(), input, stdio: 'pipe' });
  }

  #options(): { cwd: string; env: NodeJS.ProcessEnv } {
    const libraries = ['usr/lib', 'lib']
      .map((folder) => path.join(this.#root, folder))
      .filter(existsSync)
      .flatMap((folder) =>
        readdirSync(folder).flatMap((name) => (name.includes('-linux-') ? path.join(folder, name) : [])),
      );
    return { ...NOBODY, cwd: this.#folder, env: { PATH: '/usr/bin:/bin', LD_LIBRARY_PATH: libraries.join(':') } };
  }

  #file(name: string): string {
    return path.join(this.#folder, name);
  }
}

function postgresPrograms(root: string): string | undefined {
  const versions = path.join(root, 'usr/lib/postgresql');
  const folders = existsSync(versions)
    ? readdirSync(versions).map((version) => path.join(versions, version, 'bin'))
    : [];
  return [path.join(root, 'bin'), ...folders].findLast((folder) => existsSync(path.join(folder, 'initdb')));
}

/** conda-forge's programs have the path of their folder compiled in. Leading slashes keep the length of that path. */
function copyInstalled({ from, to }: { from: string; to: string }): void {
  cpSync(from, to, { recursive: true, verbatimSymlinks: true, filter: (file) => !UNUSED.test(file) });
  if (!existsSync(path.join(to, 'bin/postgres'))) return;
  const bytesOf = (text: string): string => Buffer.from(text).toString('latin1');
  const old = bytesOf(from);
  const moved = bytesOf(to).padStart(old.length, '/');
  if (moved.length > old.length) throw new Error(`PostgreSQL cannot move to ${to}: set TMPDIR to a shorter path`);
  for (const name of ['postgres', 'initdb', 'pg_basebackup']) {
    const program = path.join(to, 'bin', name);
    writeFileSync(program, readFileSync(program, 'latin1').split(old).join(moved), 'latin1');
  }
}
