import { readSettings } from '@moldau/settings';
import { type NodeConfig, nodeConfig } from '../../src/node-config.ts';

export type Given = Readonly<Record<string, string | undefined>>;

const BROKER: Given = {
  'process.roles': 'broker',
  'node.id': '1',
  'controller.quorum.voters': '11@127.0.0.1:1',
  'metadata.log.dir': '/meta',
  'log.dirs': '/log',
  listeners: 'GRPC://127.0.0.1:0,KAFKA://127.0.0.1:0',
  'listener.security.protocol.map': 'GRPC:SSL,KAFKA:SSL',
  'ssl.keystore.location': 'node.pem',
  'ssl.truststore.location': 'ca.crt',
  'ssl.client.auth': 'required',
  'node.principals': 'User:CN=node',
};

/** Returns the configuration of a broker with mutual TLS. An undefined value removes a setting. */
export function brokerWithTls(given: Given, env: Given = {}): NodeConfig {
  const sets = Object.entries({ ...BROKER, ...given }).flatMap(([name, text]) =>
    text === undefined ? [] : [`${name}=${text}`],
  );
  return nodeConfig(readSettings({ env, sets }).settings);
}
