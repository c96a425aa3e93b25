/** Names and filters of MQTT topics (MQTT 5, 4.7). */

/** A broker may close the connection for these characters (1.5.4). */
const FORBIDDEN = /[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/u;
const BYTES_MAX = 65_535;
/** Says how a subscription is shared. `$share` is standard, and `$queue` is that of EMQX. */
const PREFIX = /^\$(share\/[^/]+|queue)\//;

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
  // A broker that does not know a prefix takes it for a part of the topic.
  return selects({ filter: PREFIX.test(topic) ? filter : filter.replace(PREFIX, ''), topic });
}

/** Returns the filters that no other one includes. A broker may send a message once for each filter that matches. */
export function widestFilters(filters: readonly string[]): string[] {
  const wild = filters.filter((filter) => /[+#]/.test(filter));
  return filters.filter((topic) => !wild.some((filter) => filter !== topic && selects({ filter, topic })));
}

/** Whether a filter selects a topic, or all that another filter in its place selects. */
function selects({ filter, topic }: { readonly filter: string; readonly topic: string }): boolean {
  const wanted = filter.split('/');
  const levels = topic.split('/');
  if (topic.startsWith('$') && wanted[0] !== levels[0]) return false;
  for (const [index, level] of wanted.entries()) {
    if (level === '#') return true;
    if (index >= levels.length || levels[index] === '#' || (level !== '+' && level !== levels[index])) return false;
  }
  return wanted.length === levels.length;
}

function isText(text: string): boolean {
  return text !== '' && !FORBIDDEN.test(text) && Buffer.byteLength(text) <= BYTES_MAX;
}
