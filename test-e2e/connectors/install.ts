import { SEAWEED } from '@moldau/bench';
import { installConda } from '../support/conda.ts';
import { installDebian } from '../support/debian.ts';
import type { Installed } from '../support/installed.ts';
import { installPython } from '../support/python.ts';

/** Readers of Parquet and Avro that share no code with the writers. */
const PYPI = ['pyarrow==27.0.0', 'fastavro==1.16.0', 'cramjam==2.16.0'];

/** Installs the servers and readers that the connectors for services are tested with. */
export async function installServices(): Promise<Record<'debian' | 'python' | 'seaweed', Installed>> {
  const [debian, python, seaweed] = await Promise.all([
    installDebian('services', ['mosquitto', 'mosquitto-clients', 'redis-server', 'redis-tools']),
    installPython('readers', PYPI),
    installConda(SEAWEED.name, SEAWEED.packages),
  ]);
  return { debian, python, seaweed };
}
