const NAME_LENGTH_MAX = 249;
const NAME_PATTERN = /^[a-zA-Z0-9._-]+$/;

/** Returns what is wrong with the name and what to do, or undefined when it is valid. The rules are Kafka's. */
export function topicNameProblem(name: string): string | undefined {
  if (name === '') return 'A topic name is empty. Give 1 to 249 characters of a-z, A-Z, 0-9, ".", "_" and "-".';
  if (name === '.' || name === '..') return `A topic cannot be called "${name}". Choose another name.`;
  if (name.length > NAME_LENGTH_MAX) {
    return `A topic name has ${name.length} characters; the maximum is ${NAME_LENGTH_MAX}. Choose a shorter name.`;
  }
  if (!NAME_PATTERN.test(name)) {
    return `The topic name ${JSON.stringify(name)} has characters that are not allowed. Use a-z, A-Z, 0-9, ".", "_" and "-".`;
  }
  return undefined;
}
