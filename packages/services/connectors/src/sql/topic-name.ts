/** Returns a name with `_` for each character that a topic may not have. */
export function topicName(name: string): string {
  return name.replace(/[^\w.-]/gu, '_');
}

/** Names two tables that would share a topic, if there are any. */
export function topicClash(tables: readonly { readonly label: string; readonly topic: string }[]): string | undefined {
  const labels = new Map<string, string>();
  for (const { label, topic } of tables) {
    const other = labels.get(topic);
    labels.set(topic, label);
    if (other === undefined || other === label) continue;
    return `The ${other} and the ${label} would share the topic ${topic}. Read one of them with another connector and topic.prefix.`;
  }
  return undefined;
}
