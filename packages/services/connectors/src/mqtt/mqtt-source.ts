/**
 * QoS 2 is not offered: the library answers PUBREC while the message is only in memory, and the broker then forgets it.
 *
 * Messages are acknowledged after their commit, or a crash would lose them. In a burst that would fill the broker's
 * queue, which drops messages silently. So with MQTT 5 the source announces a large Receive Maximum: messages in flight
 * do not count for that queue. Mosquitto sends what overflowed its socket only to a new connection, so the source
 * connects again after a burst. That packet ids show dropped messages is a habit of brokers, and no rule of MQTT.
 */

import { randomUUID } from 'node:crypto';
import {
  type ConfigOf,
  type ConnectRecord,
  checkTopic,
  DataError,
  defineSource,
  field,
  type JsonObject,
  parseExactJson,
  type SourceBatch,
  type SourceConnector,
  type SourceContext,
} from '@moldau/connect';
import type { IPublishPacket, MqttClient } from 'mqtt';
import { connectionError } from '../services/connection.ts';
import { ACCEPTED_GAPS, type Gap, gapAt, stopAtGaps } from '../services/gap.ts';
import { Inbox } from '../services/inbox.ts';
import { bytesOf, textOf } from '../services/payload.ts';
import { checkMqtt, connectMqtt, MQTT_FIELDS } from './mqtt-connection.ts';
import { CONNECT_AGAIN, MESSAGES_MAX, type ReceiverOptions, receive } from './mqtt-receiver.ts';
import { isFilter, matches, widestFilters } from './mqtt-topics.ts';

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
  'mqtt.acknowledge': field.choice(['commit', 'receipt'], {
    default: 'commit',
    lenient: true,
    doc: 'When a message is acknowledged. With `receipt` a task that ends loses the messages that it has not committed.',
  }),
  'accepted.gaps': ACCEPTED_GAPS,
  'mqtt.session.expiry.s': field.int({
    default: 86_400,
    min: 0,
    doc: 'Seconds for which the broker collects messages while no task runs. 0: no session. With 3.1.1 the broker sets the time.',
  }),
  format: field.choice(['bytes', 'json'], { default: 'bytes', doc: 'The payload. Transforms of fields need `json`.' }),
  ...MQTT_FIELDS,
};

type Config = ConfigOf<typeof CONFIG>;

/** What outlasts a connection. */
interface Run {
  readonly ids: ReceiverOptions['ids'];
  /** The old one ends after the new one has connected: a broker keeps fewer messages for a session without one. */
  readonly clients: MqttClient[];
}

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
  warnings: (config) => ({
    ...(config['mqtt.acknowledge'] === 'receipt'
      ? { 'mqtt.acknowledge': 'A task that stops or crashes loses the messages that it has not committed.' }
      : config['mqtt.version'] === '3.1.1' && {
          'mqtt.version':
            'With 3.1.1 a broker sends few messages ahead, and drops a burst that exceeds its queue. Use 5, or raise its limits.',
        }),
    ...(config['mqtt.topics'].some((entry) => entry.startsWith('$queue/')) && {
      'mqtt.topics':
        'A broker that does not know $queue/, such as Mosquitto, sends nothing. $share/GROUP/ is standard.',
    }),
  }),
  async *poll(context) {
    const partition = partitionOf(context);
    const { exists, gap: id, what } = context.offset(partition) ?? {};
    if (typeof id === 'string') {
      stopAtGaps(context, [{ id, what: String(what) }]);
      yield { records: [], offsets: [{ partition, offset: { exists: exists === true } }] };
    }
    const run: Run = { ids: { last: 0, run: 0 }, clients: [] };
    try {
      while (!context.signal.aborted) yield* readConnection(context, run);
    } finally {
      for (const client of run.clients) await client.endAsync(true);
    }
  },
});

/** The offset tells the next task to expect a session. It also keeps a gap, which the broker shows only once. */
function partitionOf({ config, connector }: SourceContext<Config>): JsonObject & { readonly session: string } {
  return { session: config['mqtt.client.id'] || `moldau-${connector}` };
}

async function* readConnection(context: SourceContext<Config>, { ids, clients }: Run): AsyncGenerator<SourceBatch> {
  const { config, signal } = context;
  const routes = config['mqtt.topics'].map(routeOf);
  const inbox = new Inbox<IPublishPacket>(signal);
  const expiry = config['mqtt.session.expiry.s'];
  const partition = partitionOf(context);
  const clientId = partition.session;
  let gap: Gap | undefined;
  const noteGap = (what: string): void => {
    gap ??= gapAt([randomUUID()], what);
  };
  const properties = { sessionExpiryInterval: expiry, receiveMaximum: MESSAGES_MAX };
  const client = await connectMqtt(config, { clientId, clean: expiry === 0, properties }, (error) => inbox.fail(error));
  clients.push(client);
  const committed = receive(context, client, inbox, {
    acknowledgesEarly: config['mqtt.acknowledge'] === 'receipt',
    canFetchAgain: expiry > 0 && config['mqtt.version'] === '5',
    ids,
    onGap(what) {
      noteGap(what);
      inbox.fail(new Error(what));
    },
  });
  const offsets = expiry === 0 ? [] : [{ partition, offset: { exists: true } }];
  const expectsSession = expiry > 0 && context.offset(partition)?.['exists'] === true;
  const onConnect = async (isSessionResumed: boolean): Promise<void> => {
    context.setNote(undefined);
    for (const old of clients.splice(0, clients.length - 1)) old.end(true);
    if (expectsSession && !isSessionResumed)
      noteGap(`The broker no longer has the session ${clientId}, nor messages that came while no task ran.`);
    // The response comes behind the messages that the session has collected, so the loop does not wait for it.
    await subscribe(context, client, routes);
    context.logger.info('mqtt_source.subscribed', { isSessionResumed });
    // The new session has its subscriptions, and collects messages until the gap is accepted.
    if (gap !== undefined) throw new Error(gap.what);
    // The session can be lost before its first message too, so its offset does not wait for one.
    if (offsets.length > 0) inbox.flush();
  };
  try {
    context.setNote('waiting for the MQTT broker to accept the connection');
    client.once('connect', ({ sessionPresent }) => void onConnect(sessionPresent).catch((error) => inbox.fail(error)));
    const recordsOf = recordMaker(context, routes);
    for await (const packets of inbox) {
      const records = packets.flatMap(recordsOf);
      yield { records, offsets: offsets.splice(0), onCommitted: () => committed(packets) };
    }
  } catch (error) {
    if (gap !== undefined) {
      yield { records: [], offsets: [{ partition, offset: { exists: expiry > 0, gap: gap.id, what: gap.what } }] };
      stopAtGaps(context, [gap]);
    }
    if (error !== CONNECT_AGAIN) throw error;
    context.logger.info('mqtt_source.connecting_again_after_burst');
  }
}

async function subscribe(context: SourceContext<Config>, client: MqttClient, routes: readonly Route[]): Promise<void> {
  const filters = new Set(routes.map(({ filter }) => filter));
  const widest = widestFilters([...filters]);
  for (const filter of widest) filters.delete(filter);
  const qos = context.config['mqtt.qos'] === 0 ? 0 : 1;
  let lower: { readonly topic: string } | undefined;
  try {
    // `rh: 1` asks for the retained messages only when the session does not have the subscription yet.
    lower = (await client.subscribeAsync(widest, { qos, rh: 1 })).find((granted) => granted.qos < qos);
    if (filters.size > 0) await client.unsubscribeAsync([...filters]);
  } catch (error) {
    if (error instanceof Error && 'packet' in error && error.packet !== undefined)
      throw new Error(`The broker rejected mqtt.topics (${error.message}). Check the user's permissions.`);
    throw connectionError(new URL(context.config['mqtt.url']).host, error);
  }
  if (lower !== undefined)
    throw new Error(
      `The broker grants only QoS 0 for ${lower.topic}, which loses messages. Allow QoS 1 there, or set mqtt.qos=0.`,
    );
}

function recordMaker(
  context: SourceContext<Config>,
  routes: readonly Route[],
): (packet: IPublishPacket) => ConnectRecord[] {
  return ({ topic: key, payload, properties }) => {
    const route = routes.find(({ filter }) => matches({ filter, topic: key }));
    if (route === undefined) {
      const why = 'The session keeps the filters of earlier configurations; a new mqtt.client.id starts another one.';
      context.warn('unmatched', `The broker sends messages that mqtt.topics does not ask for. ${why}`);
      return [];
    }
    const headers = Object.entries(properties?.userProperties ?? {}).flatMap(([name, values]) =>
      [values].flat().map((value) => ({ name, value })),
    );
    const bytes = bytesOf(payload);
    const record = { topic: route.topic, key, headers };
    if (bytes.length === 0) return [{ ...record, value: null }];
    try {
      return [{ ...record, value: context.config.format === 'json' ? parseExactJson(textOf(bytes)) : bytes }];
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
