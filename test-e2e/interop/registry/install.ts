import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { downloadFolder } from '@moldau/harness';
import { cached, type Installed, programsIn, step, withPrograms } from '../../support/installed.ts';
import { installPython } from '../../support/python.ts';
import type { Command } from '../client-process.ts';
import { installFromNpm, installJars, javaIn, pythonIn } from '../install.ts';

const PROGRAMS = import.meta.dirname;
const PYPI = ['confluent-kafka[avro,json,protobuf]==2.16.2'];
const CONFLUENT_JS = '@confluentinc/schemaregistry@1.10.1';
/** Its dependencies for encryption and rules: the SDKs of three clouds, 150 MB, which no serializer imports. */
const UNUSED = /^(@aws-sdk|@azure|@google-cloud|@smithy|@types|@hackbg)\/|^(@bufbuild\/cel|node-vault|jsonata)$/;
const KAFKAJS = '@kafkajs/confluent-schema-registry@4.1.0';
/** Maven Central lacks Confluent's artifacts. Flink's jar contains `kafka-schema-registry-client` 7.5.3 under another package name. */
const MAVEN = ['org.apache.flink:flink-sql-avro-confluent-registry:2.3.0'];

export type ClientName = 'confluent-js' | 'kafkajs' | 'confluent-python' | 'confluent-java';

/** Returns the command of each client's program, or the reason why it could not be installed. */
export async function installRegistryClients(): Promise<Record<ClientName, Command | string>> {
  const [confluent, kafkajs, python, java] = await Promise.all([
    cached(downloadFolder('npm', [CONFLUENT_JS]), installConfluentJs).then(withOurPrograms),
    cached(downloadFolder('npm', [KAFKAJS]), (folder) => installFromNpm(folder, [KAFKAJS])).then(withOurPrograms),
    installPython('registry-client', PYPI),
    installJars({ name: 'registry-client', packages: MAVEN }, PROGRAMS),
  ]);
  const commandOf = (installed: Installed, command: (folder: string) => Command): Command | string =>
    installed.missing === undefined ? command(installed.folder) : installed.missing;
  return {
    'confluent-js': commandOf(confluent, (folder) => nodeIn(folder, 'confluent.mjs')),
    kafkajs: commandOf(kafkajs, (folder) => nodeIn(folder, 'kafkajs.mjs')),
    'confluent-python': commandOf(python, (folder) => ({
      ...pythonIn(folder),
      first: [path.join(PROGRAMS, 'confluent.py')],
    })),
    'confluent-java': commandOf(java, (folder) => javaIn(folder, 'RegistryClient')),
  };
}

async function installConfluentJs(folder: string): Promise<void> {
  await step('npm', ['pack', '--silent', '--pack-destination', folder, CONFLUENT_JS]);
  const unpacked = path.join(folder, 'schemaregistry');
  mkdirSync(unpacked);
  const archives = readdirSync(folder).filter((name) => name.endsWith('.tgz'));
  await step('tar', ['-xzf', path.join(folder, ...archives), '-C', unpacked, '--strip-components=1']);
  const { dependencies } = JSON.parse(readFileSync(path.join(unpacked, 'package.json'), 'utf8'));
  const used = Object.entries(dependencies).filter(([name]) => !UNUSED.test(name));
  await installFromNpm(
    folder,
    used.map(([name, range]) => `${name}@${range}`),
  );
}

function withOurPrograms(installed: Installed): Promise<Installed> {
  return withPrograms(installed, programsIn(PROGRAMS, '.mjs'));
}

function nodeIn(folder: string, file: string): Command {
  return { program: process.execPath, first: [path.join(folder, file)], env: {} };
}
