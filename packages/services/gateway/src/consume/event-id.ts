import { HttpError } from '@moldau/http';
import { EARLIER_MAX, LEADER_EPOCH_MAX, type Position } from './position.ts';

export function eventId(position: Position): string {
  return [position, ...(position.earlier ?? [])]
    .map(({ offset, leaderEpoch }) => (leaderEpoch < 0 ? `${offset - 1}` : `${offset - 1}:${leaderEpoch}`))
    .join();
}

/** @throws HttpError */
export function positionAfter(id: string): Position {
  const [last = '', ...earlier] = id.split(',');
  if (earlier.length > EARLIER_MAX) throw invalidId();
  return { ...parsePart(last), earlier: earlier.map(parsePart) };
}

function parsePart(part: string): Position {
  const [last, epoch = -1] = part.split(':');
  const [offset, leaderEpoch] = [Number(last) + 1, Number(epoch)];
  if (/^(-1|\d+(:\d+)?)$/.test(part) && Number.isSafeInteger(offset) && leaderEpoch <= LEADER_EPOCH_MAX)
    return { offset, leaderEpoch };
  throw invalidId();
}

function invalidId(): HttpError {
  const message = 'Last-Event-ID must be the id of an event of this stream, such as 7:0, or an offset';
  return new HttpError(400, 'INVALID_ARGUMENT', message);
}
