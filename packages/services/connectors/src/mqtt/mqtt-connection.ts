import { type ConfigField, type ConfigOf, type ConfigProblems, field } from '@moldau/connect';
import type { IClientOptions, MqttClient } from 'mqtt';
import { checkUrl, connectionError } from '../services/connection.ts';
import { checkTls, TLS_FIELDS, tlsOptions } from '../services/tls.ts';

type MqttFields = typeof TLS_FIELDS &
  Readonly<Record<'mqtt.url' | 'mqtt.username' | 'mqtt.password' | 'mqtt.client.id', ConfigField<string>>> & {
    readonly 'mqtt.version': ConfigField<'5' | '3.1.1'>;
  };

const KEEPALIVE_S = 30;
const LOGIN = 'Check mqtt.username, mqtt.password and the permissions of that user.';
/** The reason codes of both versions that do not pass. */
const ADVICE: Readonly<Record<string, string>> = {
  1: 'Check mqtt.version.',
  2: 'Check mqtt.client.id.',
  4: LOGIN,
  5: LOGIN,
  132: 'Check mqtt.version.',
  133: 'Check mqtt.client.id.',
  134: LOGIN,
  135: LOGIN,
  138: LOGIN,
  140: LOGIN,
  154: 'Set mqtt.retain=false.',
  155: 'Lower mqtt.qos.',
  157: 'Check mqtt.url.',
};

/** The settings that source and sink share. */
export const MQTT_FIELDS: MqttFields = {
  'mqtt.url': field.string({ doc: 'The broker, such as `mqtts://host:8883`.', check: checkUrl('mqtts', 'mqtt') }),
  'mqtt.version': field.choice(['5', '3.1.1'], { default: '5', doc: 'The version of the protocol.' }),
  'mqtt.username': field.string({ default: '', doc: 'The user.' }),
  'mqtt.password': field.password({ default: '', doc: 'The password of that user.' }),
  'mqtt.client.id': field.string({
    default: '',
    doc: 'Default: `moldau-` and the name of the connector. A sink appends the number of its task.',
  }),
  ...TLS_FIELDS,
};

/** Checks the shared settings. */
export function checkMqtt(config: ConfigOf<MqttFields>): ConfigProblems {
  if (config['mqtt.password'] !== '' && config['mqtt.username'] === '')
    return { 'mqtt.username': 'A password needs a user.' };
  return checkTls(config, new URL(config['mqtt.url']).protocol === 'mqtts:');
}

/**
 * Returns a client that has begun to connect. It connects only once: the library would otherwise queue messages without
 * a bound while the broker is away. `onFailure` is called at least once when the connection ends.
 */
export async function connectMqtt(
  config: ConfigOf<MqttFields>,
  options: IClientOptions,
  onFailure: (error: Error) => void,
): Promise<MqttClient> {
  const { default: mqtt } = await import('mqtt');
  const { 'mqtt.username': username, 'mqtt.password': password } = config;
  const url = new URL(config['mqtt.url']);
  const client = mqtt.connect(`${url.protocol}//${url.host}`, {
    protocolVersion: config['mqtt.version'] === '5' ? 5 : 4,
    ...(username === '' ? {} : { username }),
    ...(password === '' ? {} : { password }),
    ...tlsOptions(config),
    keepalive: KEEPALIVE_S,
    reconnectPeriod: 0,
    queueQoSZero: false,
    ...options,
  });
  const fail = (error: Error): void => onFailure(mqttError(url.host, error));
  client.on('error', fail);
  client.on('disconnect', ({ reasonCode: code = 0 }) => {
    fail(Object.assign(new Error(mqtt.ReasonCodes[code as keyof typeof mqtt.ReasonCodes]), { code }));
  });
  client.on('close', () => fail(new Error('the broker closed it')));
  return client;
}

/** Returns the error for a failure of the library: retriable, unless the broker rejects for good. */
export function mqttError(host: string, error: Error): Error {
  const advice = 'code' in error ? ADVICE[String(error.code)] : undefined;
  if (advice === undefined) return connectionError(host, error);
  return new Error(`The MQTT broker ${host} rejected (${error.message}). ${advice}`);
}
