/**
 * The library acknowledges a message when its handler calls back, and reads the next packet only then. That would allow
 * one message for each commit. A handler that calls back with an error makes it read on without an acknowledgement, so
 * the receiver does that, and writes the PUBACK packets itself after the commit.
 *
 * A broker drops what exceeds its queue, but keeps all that it has sent until the acknowledgement. So the source lets it
 * send far ahead. When 1,000 packets wait for a full socket, Mosquitto counts the next ones as sent, and sends them only
 * to a new connection. Its packet ids are consecutive, so a jump shows both these messages and the dropped ones.
 */

import type { TaskContext } from '@moldau/connect';
import type { IPublishPacket, MqttClient } from 'mqtt';
import type { Inbox } from '../services/inbox.ts';

/** Messages that may wait for their commit. With those in the broker's queue they must have different packet ids. */
export const MESSAGES_MAX = 30_000;
const BYTES_MAX = 8 * 1024 * 1024;
const PACKET_IDS = 65_535;
/** So many consecutive ids come before a jump that means something. Other brokers choose their ids freely. */
const CONSECUTIVE_IDS = 1000;
/** Silence that ends a burst, whose missing end no jump shows. Meanwhile the broker reads the acknowledgements. */
const SILENCE_MS = 1000;
const ACKNOWLEDGED_LATER = new Error('the message is acknowledged after its commit');
/** Ends the inbox when all of its messages are acknowledged. */
export const CONNECT_AGAIN: Error = new Error('the broker may hold messages for a new connection');

export interface ReceiverOptions {
  readonly acknowledgesEarly: boolean;
  /** Whether the broker sends far ahead, and keeps those messages for the next connection. */
  readonly canFetchAgain: boolean;
  /** The last packet id, and how many consecutive ones led to it. The connections of a run share it. */
  readonly ids: { last: number; run: number };
  /** Called when the broker has dropped messages. The receiver then takes no more. */
  onGap(what: string): void;
}

/** Fills the inbox from one connection, and stops reading while too much waits. Returns what to call after a commit. */
export function receive(
  context: Pick<TaskContext<unknown>, 'setGauge'>,
  client: MqttClient,
  inbox: Inbox<IPublishPacket>,
  { acknowledgesEarly, canFetchAgain, ids, onGap }: ReceiverOptions,
): (packets: readonly IPublishPacket[]) => void {
  let count = 0;
  let bytes = 0;
  let hasReceived = false;
  /** Messages with QoS 1 since the last silence. Those with QoS 0 reset it: a new connection could miss their like. */
  let burst = 0;
  let isEnding = false;
  let silence: NodeJS.Timeout | undefined;
  let readOn: (() => void) | undefined;
  const onSilence = (): void => {
    if (isEnding || Math.min(burst, ids.run) >= CONSECUTIVE_IDS) {
      isEnding = true;
      inbox.fail(CONNECT_AGAIN);
    }
    burst = 0;
  };
  const proceed = (): void => {
    const isFull = count > MESSAGES_MAX || bytes > BYTES_MAX;
    context.setGauge('mqtt_waiting_messages', count);
    clearTimeout(silence);
    if (count === 0 && canFetchAgain) silence = setTimeout(onSilence, SILENCE_MS).unref();
    if (isFull) return;
    const read = readOn;
    readOn = undefined;
    read?.();
  };
  client.handleMessage = (packet, done) => {
    if (isEnding) return;
    if (packet.messageId !== undefined) {
      const skipped = (packet.messageId - ids.last - 1 + PACKET_IDS) % PACKET_IDS;
      if (skipped > 0 && ids.run >= CONSECUTIVE_IDS && !(packet.dup && skipped >= PACKET_IDS - MESSAGES_MAX)) {
        isEnding = true;
        if (!(canFetchAgain && hasReceived)) {
          const advice = 'Raise the limit of its queue, which is max_queued_messages in Mosquitto.';
          onGap(`The broker skipped ${skipped} packet ids, as it does when it drops messages. ${advice}`);
        }
        return proceed();
      }
      ids.run = skipped === 0 ? ids.run + 1 : 1;
      ids.last = packet.messageId;
      hasReceived = true;
    }
    inbox.add(packet);
    burst = packet.qos === 0 ? 0 : burst + 1;
    count++;
    bytes += packet.topic.length + packet.payload.length;
    readOn = () => done(packet.qos === 1 && !acknowledgesEarly ? ACKNOWLEDGED_LATER : undefined);
    proceed();
  };
  return (packets) => {
    const pubacks = packets.flatMap(({ qos, messageId = 0 }) =>
      qos === 1 ? [0x40, 2, messageId >> 8, messageId & 0xff] : [],
    );
    // Without the connection the broker sends these messages again.
    if (!acknowledgesEarly && client.stream.writable) client.stream.write(Buffer.from(pubacks));
    count -= packets.length;
    for (const { topic, payload } of packets) bytes -= topic.length + payload.length;
    proceed();
  };
}
