/** Names and filters of MQTT topics (MQTT 5, 4.7). */

/** A broker may close the connection for these characters (1.5.4). */
const FORBIDDEN = /[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/u;
const BYTES_MAX = 65_535;

/** Whether a client may publish to this topic. */
export function isTopicName(name: string): boolean {
  return isText(name) && !/[+#]/.test(name);
}

/** Whether a client may subscribe to this filter. */
export function isFilter(filter: string): boolean {
  const isLevel = (level: string, index: number, all: readonly string[]): boolean =>
    !/[+#]/.test(level) || level === '+' || (level === '#' && index === all.length - 1);
  return isText(filter) && filter.split('/').every(isLevel);
}

/** Whether a filter, which may be that of a shared subscription, selects a topic. */
export function matches({ filter, topic }: { readonly filter: string; readonly topic: string }): boolean {
  const wanted = filter.replace(/^\$share\/[^/]+\//, '').split('/');
  const levels = topic.split('/');
  if (topic.startsWith('$') && wanted[0] !== levels[0]) return false;
  for (const [index, level] of wanted.entries()) {
    if (level === '#') return true;
    if (index >= levels.length || (level !== '+' && level !== levels[index])) return false;
  }
  return wanted.length === levels.length;
}

function isText(text: string): boolean {
  return text !== '' && !FORBIDDEN.test(text) && Buffer.byteLength(text) <= BYTES_MAX;
}
