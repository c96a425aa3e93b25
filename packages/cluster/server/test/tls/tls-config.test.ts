import { readSettings } from '@moldau/settings';
import { describe, expect, test } from 'vitest';
import { givenNodeConfigs } from '../../src/broker-settings.ts';
import { parseMappingRules } from '../../src/tls/mapping-rules.ts';
import { brokerWithTls, type Given } from './broker-config.ts';

const MAP = 'listener.security.protocol.map';
/** These tests only read settings: nothing listens. */
const EXPOSED = { listeners: 'GRPC://b1.test:1,KAFKA://b1.test:2' };

describe('TLS settings', () => {
  test('a prefix wins for its listener, also from the environment', () => {
    const { tls } = brokerWithTls(
      { listeners: 'GRPC://127.0.0.1:0,SASL_SSL://127.0.0.1:0', 'ssl.key.location': 'node.key' },
      { MOLDAU_LISTENER_NAME_SASL_SSL_SSL_KEYSTORE_LOCATION: 'public.p12' },
    );
    expect(tls.listeners).toMatchObject([
      { clientAuth: 'required', keyStore: { files: ['node.pem', 'node.key'] } },
      { clientAuth: 'none', keyStore: { files: ['public.p12'] } },
    ]);
  });

  test("cipher suites have Java's names, and a version without a suite is off", () => {
    const suites = 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256';
    expect(brokerWithTls({ 'ssl.cipher.suites': suites }).tls.dialsAs?.algorithms).toEqual({
      minVersion: 'TLSv1.2',
      maxVersion: 'TLSv1.2',
      ciphers: 'ECDHE-RSA-AES128-GCM-SHA256:ECDHE-ECDSA-CHACHA20-POLY1305',
    });
  });

  test('a secret is in no warning and is not described', () => {
    const { settings, warnings } = readSettings({
      env: { MOLDAU_SSL_KEY_PASSWORD: 'one' },
      sets: ['ssl.key.password=two'],
    });
    expect(warnings).toEqual(['ssl.key.password is set twice: --set wins over environment MOLDAU_SSL_KEY_PASSWORD']);
    expect(givenNodeConfigs(settings).size).toBe(0);
  });

  test.each<[Given, string]>([
    [{ 'ssl.truststore.location': undefined }, 'ssl.truststore.location is missing'],
    [{ 'ssl.keystore.key': 'text' }, 'as a file and as text'],
    [{ 'listener.name.kafak.ssl.client.auth': 'none' }, 'listeners has none of that name'],
    [{ 'listener.name.kafka.node.id': '2' }, 'is not a setting'],
    [{ 'ssl.enabled.protocols': 'TLSv1.1' }, 'a list of TLSv1.2, TLSv1.3'],
    [{ 'ssl.cipher.suites': 'TLS_NONE' }, 'unknown suite'],
    [{ 'node.principals': 'CN=node' }, 'a list like User:a;User:b'],
    [{ 'security.inter.broker.protocol': 'PLAINTEXT' }, 'GRPC requires TLS'],
    [{ 'ssl.optional.listeners': 'OTHER' }, 'not a listener with TLS'],
    [{ 'ssl.optional.listeners': 'KAFKA', [MAP]: 'KAFKA:SASL_SSL' }, 'give them a second listener'],
    [{ [MAP]: 'CONTROLLER:SASL_SSL' }, 'nodes authenticate with certificates'],
    [{ ['A'.repeat(64)]: '' }, '--set looks like a line of PEM text'],
  ])('%j is rejected', (given, message) => {
    expect(() => brokerWithTls(given)).toThrow(message);
  });
});

describe('listeners off loopback', () => {
  test.each<[Given, string]>([
    [{ [MAP]: 'KAFKA:SASL_SSL' }, 'GRPC has no TLS'],
    [{ [MAP]: 'GRPC:SSL,KAFKA:SASL_PLAINTEXT' }, 'KAFKA has no TLS'],
    [{ 'ssl.client.auth': 'requested' }, 'GRPC has neither SASL nor ssl.client.auth=required'],
    [{ 'ssl.optional.listeners': 'GRPC' }, 'GRPC is in ssl.optional.listeners'],
    [{ 'admin.listener': 'b1.test:3' }, 'ADMIN has no TLS'],
  ])('%j needs insecure.listeners', (given, danger) => {
    expect(() => brokerWithTls({ ...EXPOSED, ...given })).toThrow(danger);
    expect(() => brokerWithTls({ ...EXPOSED, ...given, 'insecure.listeners': 'true' })).not.toThrow();
  });

  test('TLS with certificates or logins is enough', () => {
    const given = { ...EXPOSED, [MAP]: 'GRPC:SSL,KAFKA:SASL_SSL', 'admin.listener': 'https://b1.test:3' };
    expect(brokerWithTls(given).tls.listeners).toHaveLength(3);
  });
});

describe('mapping rules', () => {
  test.each([
    ['DEFAULT', 'CN=Ann,OU=Ops', 'User:CN=Ann,OU=Ops'],
    ['RULE:^CN=(.*?),OU=(.*)$/$1@$2/L, DEFAULT', 'CN=Ann,OU=Ops', 'User:ann@ops'],
    ['RULE:^UID=(.*)$/$1/,RULE:(?i)^cn=([^,]*).*$/$1/U', 'CN=Ann,OU=Ops', 'User:ANN'],
    ['RULE:^CN=a\\/(.*)$/x\\/$1\\$$2/', 'CN=a/b', 'User:x/b$$2'],
    ['RULE:CN=(\\w+)/$1/', 'CN=admin,OU=Guests', undefined],
    ['RULE:^CN=(\\w+)$/$1/', 'CN=admin\n', undefined],
    ['RULE:^.*$//', 'CN=Ann', undefined],
  ])('%s maps %j to %s', (rules, subject, principal) => {
    expect(parseMappingRules(rules)(subject)).toBe(principal);
  });

  test.each(['default', 'RULE:a/b', 'RULE:a/b/X', 'RULE:(/b/', 'RULE:\\p{Alpha}/b/', 'DEFAULT,,'])(
    '%s is rejected',
    (rules) => {
      expect(() => parseMappingRules(rules)).toThrow('ssl.principal.mapping.rules has');
    },
  );
});
