import { existsSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { downloadFolder, ensureJars, JAVA_NATIVE_ACCESS, KAFKA_VERSION } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { installDebian } from '../support/debian.ts';
import { cached, type Installed, programsIn, step, withPrograms } from '../support/installed.ts';
import { installPython } from '../support/python.ts';
import type { Command } from './client-process.ts';

/*
 * Installs third-party clients, each from its own registry with its ordinary tool, into the cache of downloads. A
 * client that cannot be installed is reported with the reason, and is not a failure: a machine need not have Python or
 * Debian's tools.
 *
 * In the workspace's lockfile, the npm clients would be installed by everyone who runs `npm start`. Container images
 * need registries that not every machine reaches. The clients are pinned, but not their dependencies, and kcat has the
 * version of the Debian release.
 */

/** The programs that drive the clients. */
export const PROGRAMS: string = fileURLToPath(new URL('clients', import.meta.url));

/**
 * Exact versions, because the results in the table are valid for these. After the clients come codecs that they do not
 * include.
 */
const PYPI = [
  'confluent-kafka==2.16.2',
  'kafka-python==3.0.13',
  'python-snappy==0.7.3',
  'lz4==4.4.5',
  'zstandard==0.26.0',
];
const NPM = ['kafkajs@2.2.4', '@platformatic/kafka@2.20.0', 'kafkajs-snappy@1.1.0', 'lz4-napi@2.10.0'];
/** The Debian release determines the version. */
const DEBIAN = ['kcat'];
/** Kafka's tools, which include its client. */
const MAVEN = [`org.apache.kafka:kafka-tools:${KAFKA_VERSION}`];
const MAVEN_STREAMS = [
  `org.apache.kafka:kafka-streams:${KAFKA_VERSION}`,
  `org.apache.kafka:kafka-streams-test-utils:${KAFKA_VERSION}`,
];

const PROGRAMS_JAR = 'programs.jar';
const AOT_CACHE = 'classes.aot';

export interface InstalledClients {
  readonly python: Installed;
  readonly npm: Installed;
  readonly debian: Installed;
  readonly java: Installed;
}

/** Installs the clients that are not in the cache. This takes seconds the first time, and no time later. */
export async function installClients(): Promise<InstalledClients> {
  const [python, npm, debian, java] = await Promise.all([
    installPythonClients(),
    installNpmClients(),
    installKcat(),
    installJava(),
  ]);
  return { python, npm, debian, java };
}

export function installPythonClients(): Promise<Installed> {
  return installPython('clients', PYPI);
}

export function installKcat(): Promise<Installed> {
  return installDebian('kcat', DEBIAN, async (folder) => {
    const kcat = kcatIn(folder);
    await step(kcat.program, ['-V'], kcat.env);
  });
}

/** Returns a folder with our programs, whose parent has the `node_modules` with the clients. */
async function installNpmClients(): Promise<Installed> {
  return await withPrograms(await cached(downloadFolder('npm', NPM), installNpm), programsIn(PROGRAMS, '.mjs'));
}

export async function installFromNpm(folder: string, packages: readonly string[]): Promise<void> {
  writeFileSync(path.join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
  const quiet = ['--no-package-lock', '--no-audit', '--no-fund', '--ignore-scripts'];
  await step('npm', ['install', '--prefix', folder, ...quiet, ...packages]);
}

async function installNpm(folder: string): Promise<void> {
  await installFromNpm(folder, NPM);
  const file = path.join(folder, 'imports.mjs');
  const names = NPM.map((name) => name.slice(0, name.lastIndexOf('@')));
  writeFileSync(file, names.map((name) => `import '${name}';\n`).join(''));
  await step(process.execPath, [file]);
}

export function installJava(): Promise<Installed> {
  return installJars({ name: 'kafka-tools', packages: MAVEN }, PROGRAMS, 'JavaWarmUp');
}

export function installKafkaStreams(): Promise<Installed> {
  const programs = fileURLToPath(new URL('../streams/kafka-streams', import.meta.url));
  return installJars({ name: 'kafka-streams', packages: MAVEN_STREAMS }, programs);
}

/**
 * Installs the jars, and compiles our programs once for each content.
 *
 * @param warmUp a program whose classes go into an ahead-of-time cache, from which each later JVM loads them faster
 */
export async function installJars(
  wanted: { name: string; packages: readonly string[] },
  programs: string,
  warmUp?: string,
): Promise<Installed> {
  try {
    const jars = path.dirname(await ensureJars({ ...wanted, signal: new AbortController().signal }));
    const sources = programsIn(programs, '.java');
    return await withPrograms({ folder: path.dirname(jars) }, sources, async (folder) => {
      symlinkSync(jars, path.join(folder, 'jars'));
      const files = Object.keys(sources).map((name) => path.join(folder, name));
      const quick = '-J-XX:TieredStopAtLevel=1';
      const classes = path.join(folder, 'classes');
      await step('javac', [quick, '-cp', path.join(jars, '*'), '-d', classes, ...files]);
      if (warmUp === undefined) return;
      // The cache takes classes only from jars.
      await step('jar', ['--create', '--file', path.join(folder, PROGRAMS_JAR), '-C', classes, '.']);
      await step('java', [
        `-XX:AOTCacheOutput=${path.join(folder, AOT_CACHE)}`,
        ...javaOptions(folder, PROGRAMS_JAR),
        warmUp,
      ]);
    });
  } catch (error) {
    if (!(error instanceof DevError)) throw error;
    return { missing: error.message };
  }
}

/** Runs a class of Kafka or of our own program, as Kafka's shell scripts do. Its log output is disabled. */
export function javaIn(folder: string, name: string): Command {
  const cache = path.join(folder, AOT_CACHE);
  const options = existsSync(cache)
    ? [`-XX:AOTCache=${cache}`, ...javaOptions(folder, PROGRAMS_JAR)]
    : javaOptions(folder, 'classes');
  return { program: 'java', first: [...options, name], env: {} };
}

/** @param programs the jar or the folder, within `folder`, that has our classes */
function javaOptions(folder: string, programs: string): string[] {
  const classPath = [path.join(folder, programs), path.join(folder, 'jars', '*')].join(path.delimiter);
  const quick = ['-Xmx256m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData'];
  // The JVM ignores a cache that another version has written. Its warning must not mix with the program's output.
  const quiet = ['-Xlog:disable', '-Xlog:all=warning:stderr', '-Dorg.slf4j.simpleLogger.defaultLogLevel=off'];
  return [...quick, ...quiet, JAVA_NATIVE_ACCESS, '-cp', classPath];
}

/** Runs Python with the installed clients. */
export function pythonIn(folder: string): Command {
  const env = { PYTHONDONTWRITEBYTECODE: '1', PYTHONUNBUFFERED: '1' };
  return { program: path.join(folder, 'bin/python'), first: [], env };
}

/** Runs kcat with the libraries that were unpacked with it. The other libraries are those of the machine. */
export function kcatIn(folder: string): Command {
  const machine = { x64: 'x86_64', arm64: 'aarch64' }[process.arch as string] ?? process.arch;
  const libraries = path.join(folder, `usr/lib/${machine}-linux-gnu`);
  return { program: path.join(folder, 'usr/bin/kcat'), first: [], env: { LD_LIBRARY_PATH: libraries } };
}
