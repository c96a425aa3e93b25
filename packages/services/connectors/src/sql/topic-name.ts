/** Returns a name with `_` for each character that a topic may not have. */
export function topicName(name: string): string {
  return name.replace(/[^\w.-]/gu, '_');
}
