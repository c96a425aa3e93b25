/**
 * The library acknowledges a message when its handler calls back, and reads the next packet only then. That would allow
 * one message for each commit. A handler that calls back with an error makes it read on without an acknowledgement, so
 * this source does that, and writes the PUBACK packets itself after the commit.
 *
 * QoS 2 is not offered: the library answers PUBREC while the message is only in memory, and the broker then forgets it.
 */

import {
  type ConfigOf,
  type ConnectRecord,
  checkTopic,
  DataError,
  defineSource,
  field,
  parseJson,
  type SourceConnector,
  type SourceContext,
} from '@moldau/connect';
import type { IPublishPacket, MqttClient } from 'mqtt';
import { Inbox } from '../services/inbox.ts';
import { bytesOf, textOf } from '../services/payload.ts';
import { checkMqtt, connectMqtt, MQTT_FIELDS } from './mqtt-connection.ts';
import { isFilter, matches } from './mqtt-topics.ts';

/** Messages that may wait for their commit. MQTT 5 tells the broker; with 3.1.1 the broker has its own limit. */
const MESSAGES_MAX = 1000;
const BYTES_MAX = 8 * 1024 * 1024;
const ACKNOWLEDGED_LATER = new Error('the message is acknowledged after its commit');

const CONFIG = {
  'mqtt.topics': field.list({
    doc: 'Entries `filter=topic`, such as `sensors/+/heat=heat`. A message goes to the topic of the first filter that matches.',
    check(entries) {
      const routes = entries.map(routeOf);
      if (routes.length === 0 || !routes.every(({ filter }) => isFilter(filter)))
        return 'Each entry must be an MQTT filter, = and a topic.';
      return routes.map(({ topic }) => checkTopic(topic)).find((problem) => problem !== undefined);
    },
  }),
  'mqtt.qos': field.int({ default: 1, min: 0, max: 1, doc: '1: at least once. 0: messages can be lost.' }),
  'mqtt.session.expiry.s': field.int({
    default: 86_400,
    min: 0,
    doc: 'Seconds for which the broker collects messages while no task runs. 0: no session. With 3.1.1 the broker sets the time.',
  }),
  format: field.choice(['bytes', 'json'], { default: 'bytes', doc: 'The payload. Transforms of fields need `json`.' }),
  ...MQTT_FIELDS,
};

type Config = ConfigOf<typeof CONFIG>;

interface Route {
  readonly filter: string;
  readonly topic: string;
}

/** Subscribes to MQTT topics. The key of a record is the MQTT topic. */
export const mqttSource: SourceConnector = defineSource({
  name: 'MqttSource',
  version: '1',
  description: 'Subscribes to MQTT topics, and acknowledges messages when their records are committed.',
  config: CONFIG,
  defaults: ({ format }) => ({
    'key.converter': 'StringConverter',
    ...(format === 'bytes' ? { 'value.converter': 'ByteArrayConverter' } : {}),
  }),
  check: (config) => checkMqtt(config),
  async *poll(context) {
    const { config, signal } = context;
    const routes = config['mqtt.topics'].map(routeOf);
    const inbox = new Inbox<IPublishPacket>(signal);
    const expiry = config['mqtt.session.expiry.s'];
    const session = {
      clientId: config['mqtt.client.id'] || `moldau-${context.connector}`,
      clean: expiry === 0,
      properties: { sessionExpiryInterval: expiry, receiveMaximum: MESSAGES_MAX },
    };
    const client = await connectMqtt(config, session, (error) => inbox.fail(error));
    try {
      const acknowledge = receive(client, inbox);
      client.once('connect', ({ sessionPresent }) => {
        // The response comes behind the messages that the session has collected, so nothing waits for it.
        client.subscribe(
          [...new Set(routes.map(({ filter }) => filter))],
          subscription(config),
          (error, _, response) => {
            if (!error) context.logger.info('mqtt_source.subscribed', { isSessionResumed: sessionPresent });
            else if (response !== undefined)
              inbox.fail(
                new Error(`The broker rejected mqtt.topics (${error.message}). Check the user's permissions.`),
              );
          },
        );
      });
      const recordsOf = recordMaker(context, routes);
      for await (const packets of inbox)
        yield { records: packets.flatMap(recordsOf), onCommitted: () => acknowledge(packets) };
    } finally {
      await client.endAsync(true);
    }
  },
});

/**
 * Returns the options of a subscription. `rh: 1` asks for the retained messages only when the session does not have the
 * subscription yet.
 */
function subscription(config: Config): { qos: 0 | 1; rh: number } {
  return { qos: config['mqtt.qos'] === 0 ? 0 : 1, rh: 1 };
}

/** Fills the inbox, and stops reading while too much waits. Returns the function that acknowledges. */
function receive(client: MqttClient, inbox: Inbox<IPublishPacket>): (packets: readonly IPublishPacket[]) => void {
  let count = 0;
  let bytes = 0;
  let readOn: (() => void) | undefined;
  const readIfRoom = (): void => {
    if (count > MESSAGES_MAX || bytes > BYTES_MAX) return;
    const read = readOn;
    readOn = undefined;
    read?.();
  };
  client.handleMessage = (packet, done) => {
    inbox.add(packet);
    count++;
    bytes += packet.topic.length + packet.payload.length;
    readOn = () => done(packet.qos === 1 ? ACKNOWLEDGED_LATER : undefined);
    readIfRoom();
  };
  return (packets) => {
    const pubacks = packets.flatMap(({ qos, messageId = 0 }) =>
      qos === 1 ? [0x40, 2, messageId >> 8, messageId & 0xff] : [],
    );
    // Without the connection the broker sends these messages again.
    if (client.stream.writable) client.stream.write(Buffer.from(pubacks));
    count -= packets.length;
    for (const { topic, payload } of packets) bytes -= topic.length + payload.length;
    readIfRoom();
  };
}

function recordMaker(
  context: SourceContext<Config>,
  routes: readonly Route[],
): (packet: IPublishPacket) => ConnectRecord[] {
  let hasWarned = false;
  return ({ topic: key, payload, properties }) => {
    const route = routes.find(({ filter }) => matches({ filter, topic: key }));
    if (route === undefined) {
      // A session keeps the subscriptions of earlier configurations.
      if (!hasWarned) context.logger.warn('mqtt_source.messages_of_old_subscription_dropped', { topic: key });
      hasWarned = true;
      return [];
    }
    const headers = Object.entries(properties?.userProperties ?? {}).flatMap(([name, values]) =>
      [values].flat().map((value) => ({ name, value })),
    );
    const bytes = bytesOf(payload);
    const record = { topic: route.topic, key, headers };
    if (bytes.length === 0) return [{ ...record, value: null }];
    try {
      return [{ ...record, value: context.config.format === 'json' ? parseJson(textOf(bytes)) : bytes }];
    } catch (error) {
      if (!(error instanceof DataError)) throw error;
      context.reject(bytes, error);
      return [];
    }
  };
}

function routeOf(entry: string): Route {
  const at = entry.lastIndexOf('=');
  return { filter: entry.slice(0, Math.max(at, 0)).trim(), topic: entry.slice(at + 1).trim() };
}
