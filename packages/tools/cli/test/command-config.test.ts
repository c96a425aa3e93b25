import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { type CommandConfig, readCommandConfig } from '../src/connection/command-config.ts';

const directory = mkdtempSync(path.join(tmpdir(), 'moldau-config-'));
afterAll(() => rmSync(directory, { recursive: true }));

function read(content: string | Uint8Array): Promise<CommandConfig> {
  writeFileSync(path.join(directory, 'client.properties'), content);
  return readCommandConfig('client.properties', { directory, notices: { note: expect.fail, warn: expect.fail } });
}

test('command config: a file of the Java client, saved on Windows', async () => {
  const lines = [
    '\ufeffbootstrap.servers=SASL_SSL://a:1,SASL_SSL://b:1',
    'security.protocol=SASL_SSL ',
    'ssl.endpoint.identification.algorithm=',
    'sasl.mechanism=SCRAM-SHA-512',
    'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\',
    `  username='žofie' /* the HMAC: */ password = "a/b;=\\\\101" tokenauth=true;`,
    'linger.ms=5',
  ];
  expect(await read(Buffer.from(lines.join('\r\n')))).toEqual({
    bootstrap: ['kafka://a:1', 'kafka://b:1'],
    namesRegistry: false,
    security: {
      tls: { checkHostName: false },
      sasl: { mechanism: 'scram-sha-512', username: 'žofie', password: 'a/b;=A', tokenAuth: true },
    },
  });
});

test('command config: a file of librdkafka', async () => {
  const { security } = await read(
    'security.protocol=sasl_ssl\nsasl.mechanisms=PLAIN\nsasl.username=a\nsasl.password=b',
  );
  expect(security).toMatchObject({
    tls: { checkHostName: true },
    sasl: { mechanism: 'plain', username: 'a', password: 'b' },
  });
});

const SASL = 'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=';

test.each([
  ['security.protocol must be one of', 'ssl.truststore.password=sesame'],
  ['sasl.mechanism must be one of', `${SASL}GSSAPI`],
  ['sasl.jaas.config is malformed', `${SASL}PLAIN\nsasl.jaas.config=M required username=a password="sesame;`],
  ['needs username and password', `${SASL}PLAIN\nsasl.jaas.config=M required password=sesame;`],
  ['token.endpoint.url must begin with', `${SASL}OAUTHBEARER`],
  ['config.providers is not supported', 'config.providers=env'],
  ['there is no file', 'security.protocol=SSL\nssl.truststore.location=ca.pem'],
  ['neither PEM in UTF-8 nor PKCS12', 'security.protocol=SSL\nssl.truststore.certificates=sesame'],
  ['a key, but no certificate', 'security.protocol=SSL\nssl.keystore.key=sesame'],
  ['has more than 1048576 bytes', 'sesame'.repeat(200_000)],
])('command config: the error says "%s", and no secret', async (message, content) => {
  const said = await read(content).catch(String);
  expect(said).toContain(message);
  expect(said).not.toContain('sesame');
});
