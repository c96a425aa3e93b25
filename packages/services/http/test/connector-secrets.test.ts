import { expect, test } from 'vitest';
import { hasSecretName, withoutSecrets, withSecrets } from '../src/index.ts';

const isPassword = (name: string): boolean => name === 'pin' || hasSecretName(name);

test.each([
  ['pin', '1234', '[hidden]'],
  ['consumer.override.sasl.jaas.config', 'x required password="s";', '[hidden]'],
  ['value.converter.basic.auth.user.info', 'ann:s', '[hidden]'],
  ['aws.secret.access.key', 's', '[hidden]'],
  ['connection.url', 'postgres://ann:s@x@db/shop', 'postgres://ann:[hidden]@db/shop'],
  [
    'connection.url',
    'jdbc:sqlserver://db;user=ann;Password=s;x=1',
    'jdbc:sqlserver://db;user=ann;Password=[hidden];x=1',
  ],
  ['endpoint', `https://ann:s@host/${'x'.repeat(1e6)}`, '[hidden]'],
  ['connection.password', '$'.concat('{env:DB}'), '$'.concat('{env:DB}')],
  ['key.converter', 'StringConverter', 'StringConverter'],
  ['query', 'SELECT * FROM t WHERE key=1', 'SELECT * FROM t WHERE key=1'],
  ['__proto__', 'x', 'x'],
])('connect secrets: %s is shown without its secret, and comes back with it (%#)', (name, value, shown) => {
  const config = Object.fromEntries([[name, value]]);
  const hidden = withoutSecrets(config, isPassword);
  expect(Object.entries(hidden)).toEqual([[name, shown]]);
  expect(Object.entries(withSecrets(hidden, config, isPassword).config)).toEqual([[name, value]]);
});

test.each<Record<string, string>>([
  { url: 'postgres://ann:[hidden]@other/shop' },
  { topic: '[hidden]' },
  { constructor: '[hidden]' },
])('connect secrets: a secret is not moved into %j', (given) => {
  const current = { url: 'postgres://ann:s@db/shop', topic: 'orders' };
  expect(() => withSecrets(given, current, isPassword)).toThrow('enter the secret again');
});
