import { isIP } from 'node:net';
import path from 'node:path';
import { usageError } from '../cli-error.ts';
import { NODE_UNIT } from './certificates.ts';

/** The machine or the user that a certificate is for. */
export interface Holder {
  readonly kind: 'node' | 'user';
  /** Name of the holder, and of its folder. */
  readonly name: string;
  readonly hosts: readonly string[];
}

/** Common name of all nodes, so that a new node needs no change of the others. Their hosts tell them apart. */
export const NODE_COMMON_NAME = 'node';
export const ADMINISTRATOR = 'admin';
/** File with both key and certificate, so that one rename replaces them together. */
export const KEY_STORE = 'keystore.pem';
export const TRUST_STORE = 'ca.pem';

const HOST_LENGTH_MAX = 253;
const HOST = /^(\*\.)?\w[\w-]{0,62}(\.\w[\w-]{0,62})*$/;
/** A user name: at most 64 characters (X.509) that need no escape in a subject, a path or a list of principals. */
const USER = /^\w[\w.@-]{0,63}$/;

/** @param text the names of one machine, separated by commas @throws CliError */
export function nodeHolder(text: string): Holder {
  const hosts = [...new Set(text.split(',').map((host) => host.trim().toLowerCase()))];
  for (const host of hosts) {
    // An IPv6 address with a zone or with an IPv4 part is not what a certificate stores.
    if ((isIP(host) === 6 && !/[%.]/.test(host)) || (host.length <= HOST_LENGTH_MAX && HOST.test(host))) continue;
    throw usageError(
      `${JSON.stringify(host)} is not a host name or an IP address`,
      'give the names of a machine without ports, such as b1.example.com,10.0.0.1',
    );
  }
  return { kind: 'node', name: (hosts[0] ?? '').replace(/[*:]/g, '_'), hosts };
}

/** @throws CliError */
export function userHolder(name: string): Holder {
  if (USER.test(name) && name !== 'ANONYMOUS') return { kind: 'user', name, hosts: [] };
  throw usageError(
    `${JSON.stringify(name)} cannot be the user of a certificate`,
    'use up to 64 letters, digits and . _ @ -, and not ANONYMOUS',
  );
}

/** Returns the settings that lock a node whose stores are in this folder. */
export function lockedNodeSettings(folder: string): Map<string, string> {
  return new Map([
    ['listener.security.protocol.map', 'CONTROLLER:SSL,GRPC:SASL_SSL,KAFKA:SASL_SSL'],
    ...storeSettings(folder),
    ['ssl.client.auth', 'required'],
    ['listener.name.grpc.ssl.client.auth', 'requested'],
    ['ssl.principal.mapping.rules', 'RULE:^CN=([^,]+)$/$1/,DEFAULT'],
    ['node.principals', `User:CN=${NODE_COMMON_NAME},OU=${NODE_UNIT}`],
    ['admin.principals', `User:${ADMINISTRATOR}`],
    ['authorizer.class.name', 'org.apache.kafka.metadata.authorizer.StandardAuthorizer'],
    ['super.users', `User:${ADMINISTRATOR}`],
  ]);
}

/** Returns name and text of the properties file in the folder of a holder. */
export function propertiesFile({ kind }: Holder, folder: string): readonly [string, string] {
  return kind === 'node'
    ? [
        'security.properties',
        propertiesText('Append this file to the settings of each node of the machine.', lockedNodeSettings(folder)),
      ]
    : [
        'client.properties',
        propertiesText("For --command-config of moldau and of Kafka's tools.", [
          ['security.protocol', 'SSL'],
          ...storeSettings(folder),
        ]),
      ];
}

function storeSettings(folder: string): [string, string][] {
  return [
    ['ssl.keystore.type', 'PEM'],
    ['ssl.keystore.location', path.join(folder, KEY_STORE)],
    ['ssl.truststore.type', 'PEM'],
    ['ssl.truststore.location', path.join(folder, TRUST_STORE)],
  ];
}

/** Returns the text of a properties file. */
export function propertiesText(comment: string, settings: Iterable<readonly [string, string]>): string {
  // Java reads the file as Latin-1.
  const escaped = (value: string): string =>
    value
      .replaceAll('\\', '\\\\')
      .replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
  // The first line end is for a file before this one that lacks its last.
  return `\n# ${comment}\n${[...settings].map(([name, value]) => `${name}=${escaped(value)}\n`).join('')}`;
}
