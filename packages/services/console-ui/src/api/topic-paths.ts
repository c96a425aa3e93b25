import { encoded, link } from '../state/address.ts';
import { CLUSTER } from './request.ts';

/** Returns the API path of a topic. */
export function topicPath(topic: string): string {
  return CLUSTER + encoded`/topics/${topic}`;
}

/** Returns the link that opens a topic in the console. */
export function topicLink(topic: string): string {
  return link`/topics/${topic}/messages`;
}
