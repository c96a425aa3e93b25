import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { LoneKafka } from '@moldau/bench';
import { type Client, createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { onTestFinished } from 'vitest';
import { CommandProcess, moldau, type Said } from '../../support/command.ts';
import { STEP_TIMEOUT_MS } from '../../support/installed.ts';
import { startLockedCluster } from '../../support/locked-cluster.ts';
import { COMMAND_FILE } from '../../support/programs.ts';
import { START_TIMEOUT_MS } from '../../support/until.ts';

export const KAFKA_3_VERSION = '3.9.2';
const GUIDE = new URL('../../../docs/guide/move-back-to-kafka.md', import.meta.url);
const PASSWORDS = { admin: 'secret-of-admin', mirror: 'secret-of-mirror', shop: 'secret-of-shop' };

type Operator = 'admin' | 'mirror';

/** The clients of one user. */
export interface Clients {
  readonly kafka: Client;
  readonly moldau: Client;
}

/** Apache Kafka and Moldau, both with logins and ACLs. Only `admin` is a super user. Commands are split at spaces. */
export interface MoveWorld {
  readonly admin: Clients;
  readonly shop: Clients;
  onKafka(command: string): Promise<Said>;
  onMoldau(command: string): Promise<Said>;
  /** Runs `moldau mirror` as a user of Kafka, by default `mirror`, and prints what an operator would see. */
  mirror(command: string, user?: Operator): Promise<Said>;
  startCopier(name: string, user?: Operator): CommandProcess;
  /** Runs lines of Bash that use the functions of the guide's `back.sh`. */
  withGuide(lines: readonly string[]): Promise<Said>;
}

/** Starts both clusters. They end with the test. */
export async function startMoveWorld(version: string): Promise<MoveWorld> {
  // The default of a node, which local clusters override.
  const settings = new Map([['auto.create.topics.enable', 'false']]);
  const cluster = await startLockedCluster({ users: ['shop'], settings });
  onTestFinished(() => cluster.close());
  const { directory, local } = cluster;
  const signal = AbortSignal.timeout(STEP_TIMEOUT_MS);
  const node = await LoneKafka.start(path.join(directory, '../kafka'), signal, 'test', {
    version,
    passwords: PASSWORDS,
  });
  onTestFinished(() => node.close());

  const clientsOf = (username: 'admin' | 'shop'): Clients => {
    const logger = pinoLogger({ level: 'silent' });
    const sasl = { mechanism: 'plain', username, password: PASSWORDS[username] } as const;
    const clients = {
      kafka: createClient({ bootstrap: [`kafka://${node.address}`], sasl, logger }),
      moldau: createClient({ bootstrap: local.bootstrap, tls: cluster.tls(username), logger }),
    };
    for (const client of Object.values(clients)) onTestFinished(() => client.close({ drain: false }));
    return clients;
  };
  const kafkaConfigOf = (user: Operator): string => {
    const file = path.join(directory, `kafka-${user}.properties`);
    const lines = [
      `bootstrap.servers=${node.address}`,
      'security.protocol=SASL_PLAINTEXT',
      'sasl.mechanism=PLAIN',
      `sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="${PASSWORDS[user]}";`,
    ];
    writeFileSync(file, lines.join('\n'));
    return file;
  };
  const configs = { admin: kafkaConfigOf('admin'), mirror: kafkaConfigOf('mirror') };
  const toKafka = ['--command-config', configs.admin];
  const toMoldau = [
    '-b',
    local.bootstrap.join(),
    '--command-config',
    path.join(directory, 'users/admin/client.properties'),
  ];
  const admin = clientsOf('admin');
  await admin.kafka.admin().listTopics({ timeoutMs: START_TIMEOUT_MS });
  return {
    admin,
    shop: clientsOf('shop'),
    onKafka: (command) => moldau([...toKafka, ...command.split(' ')]),
    onMoldau: (command) => moldau([...toMoldau, ...command.split(' ')]),
    async mirror(command, user = 'mirror') {
      const said = await moldau([...toMoldau, 'mirror', ...command.split(' '), '--source-config', configs[user]]);
      process.stdout.write(`$ moldau mirror ${command}\n${said.err}${said.out}`);
      return said;
    },
    startCopier(name, user = 'mirror') {
      const copier = new CommandProcess([...toMoldau, 'mirror', 'run', name, '--source-config', configs[user]]);
      onTestFinished(() => copier.kill());
      return copier;
    },
    withGuide: (lines) => runWithGuide({ old: toKafka, new: toMoldau }, lines),
  };
}

/** `profiles` has the options that take the place of each `--profile NAME`. */
async function runWithGuide(
  profiles: Readonly<Record<string, readonly string[]>>,
  lines: readonly string[],
): Promise<Said> {
  const [functions = ''] = /^# back\.sh\n[^`]+/m.exec(readFileSync(GUIDE, 'utf8')) ?? [];
  const commandOf = (_: string, name: string): string =>
    [process.execPath, COMMAND_FILE, ...(profiles[name] ?? [])].map((word) => `'${word}'`).join(' ');
  const script = [functions.replaceAll(/npx moldau --profile (\w+)/g, commandOf), ...lines].join('\n');
  const child = spawn('bash', ['-ec', script], { stdio: ['ignore', 'pipe', 'pipe'] });
  const [out, err, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  process.stdout.write(`$ ${lines.join('; ')}\n${err}${out}`);
  return { code, out, err };
}
