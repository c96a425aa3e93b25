/** The principal of a client that has not authenticated. Principals are written as in Kafka: `User:name`. */
export const ANONYMOUS_PRINCIPAL = 'User:ANONYMOUS';

export function userPrincipal(name: string): string {
  return `User:${name}`;
}
