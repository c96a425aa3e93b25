/** The versions of Java and Python that third-party programs run on. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import { runTool, type Tool } from './tool.ts';

/** Option of `java`. Without it, Java warns when a jar loads a native library, as Kafka's codecs and RocksDB do. */
export const JAVA_NATIVE_ACCESS = '--enable-native-access=ALL-UNNAMED';
const JAVA_VERSION_MIN = 25;
const ANSWER_DEADLINE_MS = 60_000;

/** @throws DevError if the `java` on PATH is missing or too old */
export async function requireJava(signal: AbortSignal): Promise<void> {
  const remedy = `Install openjdk-${JAVA_VERSION_MIN}-jdk-headless of Debian 13, or openjdk=${JAVA_VERSION_MIN} of conda-forge`;
  const need = `Java ${JAVA_VERSION_MIN} or later must be on PATH. ${remedy}`;
  const [version = ''] = (await ask({ program: 'java', argv: ['--version'], signal }, need)).split('\n');
  if (!(Number(/\d+/.exec(version)) >= JAVA_VERSION_MIN)) throw new DevError(`java is ${version}. ${need}`);
}

/**
 * Returns the version in `.python-version` of the checkout. It is the latest one for which all our packages have wheels:
 * `lz4` has none for 3.15.
 */
export function pythonVersion(): string {
  return readFileSync(path.join(checkout(), '.python-version'), 'utf8').trim();
}

/** Returns the path of the Python of {@link pythonVersion}. @throws DevError if there is none */
export function findPython(signal: AbortSignal): Promise<string> {
  const version = pythonVersion();
  const program = `python${version}`;
  const argv = ['-c', 'import sys; print(sys.executable)'];
  // Managers of versions, such as pyenv, look for `.python-version` in the working directory.
  const question = { program, argv, directory: checkout(), signal };
  return ask(question, `${program} must be on PATH. Install python=${version} of conda-forge`);
}

function checkout(): string {
  return path.join(import.meta.dirname, '../../../..');
}

/** Returns the program's output. @throws DevError that ends with `need` */
async function ask(question: Omit<Tool, 'deadlineMs'>, need: string): Promise<string> {
  try {
    return await runTool({ ...question, deadlineMs: ANSWER_DEADLINE_MS });
  } catch (error) {
    if (!(error instanceof DevError)) throw error;
    throw new DevError(`${error.message}. ${need}`);
  }
}
