import path from 'node:path';
import { SEAWEED } from '@moldau/bench';
import { downloadFolder } from '@moldau/harness';
import { installConda } from '../support/conda.ts';
import { installDebian } from '../support/debian.ts';
import { cached, type Installed, step } from '../support/installed.ts';

/** Readers of Parquet and Avro that share no code with the writers. */
const PYPI = ['pyarrow==27.0.0', 'fastavro==1.12.1', 'cramjam==2.11.0'];

/** Installs the servers and readers that the connectors for services are tested with. */
export async function installServices(): Promise<Record<'debian' | 'python' | 'seaweed', Installed>> {
  const [debian, python, seaweed] = await Promise.all([
    installDebian('services', ['mosquitto', 'mosquitto-clients', 'redis-server', 'redis-tools']),
    cached(downloadFolder('readers', PYPI), async (folder) => {
      await step('python3', ['-m', 'venv', folder]);
      await step(path.join(folder, 'bin/pip'), ['install', '-q', '--no-compile', '--only-binary', ':all:', ...PYPI]);
    }),
    installConda(SEAWEED.name, SEAWEED.packages),
  ]);
  return { debian, python, seaweed };
}
