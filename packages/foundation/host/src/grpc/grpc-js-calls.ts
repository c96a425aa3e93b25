/** The streams of grpc-js as calls. */
import type { ClientDuplexStream, ServerDuplexStream, StatusObject } from '@grpc/grpc-js';
import { release } from '@moldau/base';
import type { Call, ClientCall, ClientCallEvents, ServerCall } from './call.ts';
import { closeTrailers, reasonOf } from './close-reason.ts';
import { asBuffer, asBytes } from './message-bytes.ts';

export function grpcJsClientCall(stream: ClientDuplexStream<Buffer, Buffer>, events: ClientCallEvents): ClientCall {
  let isEnding = false;
  stream.on('data', (buffer: Buffer) => events.onMessage(asBytes(buffer)));
  stream.on('status', (status: StatusObject) => {
    const end = (): void => events.onEnd(reasonOf(status));
    if (status.code === 0 && !stream.readableEnded && !isEnding) stream.once('end', end);
    else end();
  });
  // Each error also arrives as a status.
  stream.on('error', () => undefined);
  return {
    ...callOf(stream),
    end() {
      isEnding = true;
      stream.end();
    },
    cancel() {
      isEnding = true;
      stream.cancel();
    },
  };
}

/**
 * A reason of the server travels in the trailers of status OK: grpc-js drops messages that precede any other status, and
 * a close must follow the sent messages.
 */
export function grpcJsServerCall(stream: ServerDuplexStream<Buffer, Buffer>): ServerCall {
  return {
    ...callOf(stream),
    peer: stream.getPeer(),
    start(events) {
      stream.on('data', (buffer: Buffer) => events.onMessage(asBytes(buffer)));
      stream.on('end', () => events.onEnd());
      stream.on('cancelled', () => events.onGone());
      if (stream.cancelled) events.onGone();
    },
    end: (reason) => void stream.end(reason && closeTrailers(reason)),
  };
}

function callOf(stream: ClientDuplexStream<Buffer, Buffer> | ServerDuplexStream<Buffer, Buffer>): Call {
  return {
    write(parts, written) {
      const only = parts.length === 1 ? parts[0] : undefined;
      const message = only === undefined ? Buffer.concat(parts) : asBuffer(only);
      stream.write(message, () => {
        // grpc-js has copied the message after the five bytes of its frame prefix.
        if (only === undefined) release(message);
        written();
      });
    },
    pause: () => void stream.pause(),
    resume: () => void stream.resume(),
  };
}
