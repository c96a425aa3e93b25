import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import { DOWNLOADS, downloadFolder, fillOnce } from './download-cache.ts';
import { findPython, pythonVersion, requireJava } from './languages.ts';
import { withLock } from './lock.ts';
import { runTool } from './tool.ts';

/*
 * Third-party programs. Each is installed from its own registry with its usual tool, at an exact version, into the
 * cache of downloads.
 */

/** Version of all Kafka packages. */
export const KAFKA_VERSION = '4.4.0';
/** Without a logger Kafka does not print why it fails. The API is named too, because Kafka would bring an older one. */
const LOGGER = ['api', 'simple'].map((part) => `org.slf4j:slf4j-${part}:2.0.20`);
/** Long, because compiling Go modules takes minutes on a busy machine. */
const INSTALL_DEADLINE_MS = 600_000;

export interface Installation {
  /** Name of the folder, to which a hash is added. */
  readonly name: string;
  /** Packages with exact versions. */
  readonly packages: readonly string[];
  readonly signal: AbortSignal;
}

/** Runs one installation step in the program's folder. */
export type InstallStep = (
  program: string,
  argv: readonly string[],
  env?: Readonly<Record<string, string>>,
) => Promise<void>;

/**
 * Returns the folder with these packages. Calls `install` to fill it on first use. @throws DevError if the installation
 * fails
 */
export async function ensureInstalled(
  { name, packages, signal }: Installation,
  install: (folder: string, step: InstallStep) => Promise<void>,
): Promise<string> {
  const folder = downloadFolder(name, packages);
  const step: InstallStep = async (program, argv, env = {}) => {
    process.stderr.write(`installing: ${program} ${argv.join(' ')}\n`);
    const run = () => runTool({ program, argv, directory: folder, env, deadlineMs: INSTALL_DEADLINE_MS, signal });
    // Runs of one tool take turns, because they write to the same cache, such as Maven's repository.
    await withLock(path.join(DOWNLOADS, `${path.basename(program)}.lock`), run, signal);
  };
  try {
    await fillOnce(folder, () => install(folder, step), signal);
  } catch (error) {
    if (!(error instanceof DevError)) throw error;
    throw new DevError(`installation failed: ${error.message}`);
  }
  return folder;
}

/** Installs npm packages (`name@version`) without their scripts, and returns the folder of their project. @throws DevError */
export function ensureNpm(wanted: Installation): Promise<string> {
  return ensureInstalled(wanted, async (folder, step) => {
    writeFileSync(path.join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
    const quiet = ['--no-package-lock', '--no-audit', '--no-fund', '--ignore-scripts'];
    await step('npm', ['install', '--prefix', folder, ...quiet, ...wanted.packages]);
  });
}

/** Installs packages of conda-forge (`name=version`), and returns the folder with their `bin`. @throws DevError */
export async function ensureConda(wanted: Installation): Promise<string> {
  const create = ['create', '--quiet', '--yes', '--override-channels', '--channel', 'conda-forge'];
  const folder = await ensureInstalled(wanted, (parent, step) =>
    step('micromamba', [...create, '--prefix', path.join(parent, 'env'), ...wanted.packages]),
  );
  return path.join(folder, 'env');
}

/** Installs wheels (`name==version`) into a virtual environment, and returns its folder. @throws DevError */
export function ensurePython(wanted: Installation): Promise<string> {
  const name = `${wanted.name}-python${pythonVersion()}`;
  return ensureInstalled({ ...wanted, name }, async (folder, step) => {
    await step(await findPython(wanted.signal), ['-m', 'venv', folder]);
    await step(path.join(folder, 'bin/pip'), ['install', '--quiet', '--only-binary', ':all:', ...wanted.packages]);
  });
}

/**
 * Installs these jars (`group:artifact:version`) with their dependencies and a logger, and returns their class path.
 *
 * @throws DevError if that fails, or Java is too old
 */
export async function ensureJars(wanted: Installation): Promise<string> {
  await requireJava(wanted.signal);
  const packages = [...wanted.packages, ...LOGGER];
  const folder = await ensureInstalled({ ...wanted, packages }, async (where, step) => {
    writeFileSync(path.join(where, 'pom.xml'), projectOf(packages));
    const copy = ['dependency:copy-dependencies', '-DoutputDirectory=jars', '-DincludeScope=runtime'];
    await step('mvn', ['--batch-mode', '--quiet', ...copy]);
  });
  return path.join(folder, 'jars', '*');
}

/** Returns a Maven project whose only content is the dependencies on these jars. */
function projectOf(coordinates: readonly string[]): string {
  const dependencies = coordinates.map((one) => {
    const [group, artifact, version] = one.split(':');
    return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version></dependency>`;
  });
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>moldau</groupId><artifactId>jars</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies>
    ${dependencies.join('\n    ')}
  </dependencies>
</project>
`;
}
