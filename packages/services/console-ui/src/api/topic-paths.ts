import { encoded, link } from '../state/address.ts';
import { CLUSTER } from './request.ts';

/** The topic in the API. */
export function topicPath(topic: string): string {
  return CLUSTER + encoded`/topics/${topic}`;
}

/** The first page of the topic. */
export function topicLink(topic: string): string {
  return link`/topics/${topic}/messages`;
}
