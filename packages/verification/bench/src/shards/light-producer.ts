import { randomBytes } from 'node:crypto';
import { connect } from 'node:net';
import { nativeChecksum } from '@moldau/host';
import { decodeResponse, encodeRequest, FrameSplitter, produce } from '@moldau/kafka-protocol';
import { DevError, HOST } from '@moldau/local-cluster';
import { BatchBuilder } from '@moldau/records';

export const RECORD_BYTES = 1024;
const PRODUCE_VERSION = 9;
/** Requests in flight on one connection: the default of Kafka's producer. */
const IN_FLIGHT = 5;
const TIMEOUT_MS = 30_000;
const RESPONSE_BYTES_MAX = 64 * 1024;

/** Returns the bytes of a Produce request with one batch. It has no producer id, so it can be sent again and again. */
export function prebuiltRequest(of: {
  readonly topic: string;
  readonly partition: number;
  readonly batchRecords: number;
}): Buffer {
  const builder = new BatchBuilder();
  for (let index = 0; index < of.batchRecords; index++)
    builder.append({ key: null, value: randomBytes(RECORD_BYTES), headers: [] }, Date.now());
  const topicData = [
    { name: of.topic, partitionData: [{ index: of.partition, records: builder.finish(nativeChecksum) }] },
  ];
  const header = { apiVersion: PRODUCE_VERSION, correlationId: 1, clientId: 'bench' };
  return Buffer.concat(encodeRequest(produce, header, { acks: -1, timeoutMs: TIMEOUT_MS, topicData }));
}

/** Repeats a request on a new connection until `endMs`. Returns how often it was acknowledged. @throws DevError */
export function repeatRequest(port: number, request: Buffer, endMs: number): Promise<number> {
  const socket = connect({ host: HOST, port, noDelay: true, timeout: TIMEOUT_MS });
  const splitter = new FrameSplitter(RESPONSE_BYTES_MAX);
  let [acknowledged, inFlight] = [0, 0];
  const fill = (): void => {
    socket.cork();
    for (; inFlight < IN_FLIGHT; inFlight++) socket.write(request);
    socket.uncork();
  };
  return new Promise<number>((resolve, reject) => {
    const fail = (why: string): void => reject(new DevError(`the broker on port ${port} ${why}`));
    socket.on('connect', fill);
    socket.on('error', ({ message }) => fail(`cannot be reached: ${message}`));
    socket.on('timeout', () => fail('does not answer'));
    socket.on('close', () => fail('closed a connection'));
    socket.on('data', (bytes: Buffer) => {
      splitter.append(bytes);
      for (let frame = splitter.next(); frame !== undefined; frame = splitter.next()) {
        const code = decodeResponse(produce, PRODUCE_VERSION, frame).responses[0]?.partitionResponses[0]?.errorCode;
        if (code !== 0) return fail(`returned error ${code}`);
        acknowledged++;
        inFlight--;
      }
      if (performance.now() < endMs) fill();
      else if (inFlight === 0) resolve(acknowledged);
    });
  }).finally(() => socket.destroy());
}
