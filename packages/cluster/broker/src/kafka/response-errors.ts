import type { Api } from '@moldau/kafka-protocol';

// Each response has its error codes in different fields. The counting functions are derived from the API definitions.

type Fields = Api['response'];
type Visit = (response: Readonly<Record<string, unknown>>, found: (code: number) => void) => void;

const NAME = 'errorCode';

/** Returns a function that reports every error code other than 0 in a response of this API. */
export function errorsIn({ response }: Pick<Api, 'response'>): Visit {
  return createVisitor(response) ?? (() => undefined);
}

/** Returns `undefined` if the structure contains no error codes. */
function createVisitor(fields: Fields): Visit | undefined {
  const visits: Visit[] = [];
  for (const [name, field] of Object.entries(fields)) {
    if (name === NAME) {
      visits.push((of, found) => {
        const code = of[name];
        if (typeof code === 'number' && code !== 0) found(code);
      });
    }
    const inner = field.type === 'struct' ? field.fields : field.type === 'array' ? field.of : undefined;
    const visit = typeof inner === 'object' ? createVisitor(inner) : undefined;
    if (visit === undefined) continue;
    visits.push((of, found) => {
      const value = of[name];
      for (const item of Array.isArray(value) ? value : [value]) {
        if (typeof item === 'object' && item !== null) visit(item, found);
      }
    });
  }
  if (visits.length === 0) return undefined;
  return (of, found) => {
    for (const visit of visits) visit(of, found);
  };
}
