import { fileURLToPath } from 'node:url';
import { ensureJars, JAVA_NATIVE_ACCESS, KAFKA_VERSION } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import type { WorkloadContext } from '../workload.ts';

export const KAFKA_SENDER: URL = new URL('KafkaSender.java', import.meta.url);
export const KAFKA_PROCESSOR: URL = new URL('KafkaProcessor.java', import.meta.url);
const JARS = [`org.apache.kafka:kafka-clients:${KAFKA_VERSION}`];
/** Kafka's clients log the faults that they deal with, which do not matter here. */
const JAVA_OPTIONS = [
  '-Xmx256m',
  '-Xms32m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  JAVA_NATIVE_ACCESS,
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=off',
];

export interface JavaContext extends WorkloadContext {
  readonly properties: Readonly<Record<string, string>>;
}

/**
 * Returns the arguments of `java` for a program that uses Kafka's clients. Its first argument is the list of brokers.
 * The system property `login` names a properties file for its clients, and `client.NAME` is a further property.
 *
 * @throws DevError if the jars cannot be installed, or the cluster has no Kafka listeners
 */
export async function javaArguments(
  program: URL,
  argv: readonly string[],
  { client, own, properties, signal }: JavaContext,
): Promise<readonly string[]> {
  const { brokers } = await client.admin().describeCluster();
  const bootstrap = brokers.map(({ kafkaAddress }) => kafkaAddress).filter((address) => address !== '');
  if (bootstrap.length === 0) throw new DevError('no broker has a listener for Kafka clients');
  const classPath = await ensureJars({ name: 'kafka-clients', packages: JARS, signal });
  const settings = [
    ...(own?.logins ? [`-Dlogin=${own.logins.user.file}`] : []),
    ...Object.entries(properties).map(([name, value]) => `-Dclient.${name}=${value}`),
  ];
  return [...JAVA_OPTIONS, ...settings, '-cp', classPath, fileURLToPath(program), bootstrap.join(','), ...argv];
}
