import { DataError, defineSink, field, type SinkConnector, type SinkRecord } from '@moldau/connect';
import { connectionError, within } from '../services/connection.ts';
import { checkTemplate, fillTemplate, keyText } from '../services/names.ts';
import { bytesOf, orRejected } from '../services/payload.ts';
import { checkMqtt, connectMqtt, MQTT_FIELDS, mqttError } from './mqtt-connection.ts';
import { isTopicName } from './mqtt-topics.ts';

/** Messages without an acknowledgement. A broker with 3.1.1 cannot state its limit, and this is that of Mosquitto. */
const IN_FLIGHT_DEFAULT = 20;
const IN_FLIGHT_MAX = 1000;
const RESPONSE_MS_MAX = 30_000;
/** Reason codes that concern one message: its topic, its size, its payload. */
const MESSAGE_CODES: readonly unknown[] = [144, 149, 153];
const KEY = `\${key}`;

/** Publishes the values of records. A tombstone becomes an empty message, which deletes a retained one. */
export const mqttSink: SinkConnector = defineSink({
  name: 'MqttSink',
  version: '1',
  exactNumbers: true,
  description: 'Publishes records to an MQTT broker.',
  config: {
    'mqtt.topic': field.string({
      default: `\${topic}`,
      doc: `The MQTT topic, with the placeholders \`\${topic}\`, \`\${partition}\` and \`${KEY}\`.`,
      check: (text) => checkTemplate(text) ?? (isTopicName(text) ? undefined : 'The value must have no wildcard.'),
    }),
    'mqtt.qos': field.int({ default: 1, min: 0, max: 2, doc: 'The quality of service. With 0 messages can be lost.' }),
    'mqtt.retain': field.boolean({ default: false, doc: 'Whether the broker keeps the last message of each topic.' }),
    ...MQTT_FIELDS,
  },
  defaults: () => ({ 'key.converter': 'ByteArrayConverter', 'value.converter': 'ByteArrayConverter' }),
  check: (config) => checkMqtt(config),
  async open(context) {
    const { config, signal } = context;
    const { host } = new URL(config['mqtt.url']);
    const clientId = `${config['mqtt.client.id'] || `moldau-${context.connector}`}-${context.taskId}`;
    const ended = new AbortController();
    const client = await connectMqtt(config, { clientId }, (error) => ended.abort(error));
    const stopped = AbortSignal.any([signal, ended.signal]);

    /**
     * Waits for the broker's response, or for the loss of the connection, which the library does not report to the
     * caller.
     */
    async function answered<T>(work: Promise<T>): Promise<T> {
      try {
        return await within(work, RESPONSE_MS_MAX, stopped);
      } catch (error) {
        const failure = ended.signal.reason ?? connectionError(host, error);
        await client.endAsync(true);
        throw failure;
      }
    }

    const qos = ([0, 1, 2] as const)[config['mqtt.qos']] ?? 1;
    const options = { qos, retain: config['mqtt.retain'] };
    /** Resolves with the reason if the message is rejected. */
    function publish(record: SinkRecord): Promise<Error | undefined> {
      const sent = orRejected(context, record, () => {
        const topic = topicOf(config['mqtt.topic'], record);
        const payload = record.value === null ? '' : bytesOf(record.value);
        return new Promise<Error | undefined>((resolve) =>
          client.publish(topic, payload, options, (error) => resolve(error ?? undefined)),
        );
      });
      return sent ?? Promise.resolve(undefined);
    }

    await answered(new Promise((resolve) => client.once('connect', resolve)));
    const window = Math.min(client.serverProperties?.receiveMaximum ?? IN_FLIGHT_DEFAULT, IN_FLIGHT_MAX);
    return {
      async put(records) {
        for (let start = 0; start < records.length; start += window) {
          const part = records.slice(start, start + window);
          const errors = await answered(Promise.all(part.map(publish)));
          for (const [index, record] of part.entries()) {
            const error = errors[index];
            if (error === undefined) continue;
            if (!isAboutMessage(error)) throw rejectionOf(host, error);
            context.reject(record, new DataError(error.message));
          }
        }
      },
      close: () => client.endAsync(true),
    };
  },
});

/**
 * Returns the MQTT topic of a record. A key is one level unless it is the whole topic, so it cannot leave the template.
 */
function topicOf(template: string, record: SinkRecord): string {
  const topic = fillTemplate(template, record);
  if (template !== KEY && template.includes(KEY) && keyText(record).includes('/'))
    throw new DataError('The key contains a slash, so it is more than one level of an MQTT topic.');
  if (!isTopicName(topic) || (topic.startsWith('$') && template.startsWith(KEY)))
    throw new DataError(
      'The key gives no MQTT topic: it is empty, begins with $, or has a wildcard or control character.',
    );
  return topic;
}

/** Whether the message caused the error. The library rejects what exceeds the broker's limits with no error code. */
function isAboutMessage(error: Error): boolean {
  return 'code' in error ? MESSAGE_CODES.includes(error.code) : error.message.includes('Maximum Packet Size');
}

function rejectionOf(host: string, error: Error): Error {
  if (!error.message.startsWith('Publish rejected')) return mqttError(host, error);
  return new Error(`${error.message}. Change mqtt.qos or mqtt.retain.`);
}
