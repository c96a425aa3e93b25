import { INT32_MAX } from '@moldau/base';
import { type ConfigDefinition, int, long, ofListener, ofNode } from './config-definition.ts';

/** Logins and delegation tokens. */
export const SASL_CONFIGS: readonly ConfigDefinition[] = [
  ofListener(
    'sasl.enabled.mechanisms',
    { kind: 'list', values: ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'] },
    'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
    'Mechanisms of SASL listeners. Over gRPC, each of the first three allows passwords and delegation tokens.',
  ),
  ofListener(
    'connections.max.reauth.ms',
    long(0, INT32_MAX),
    '0',
    'A client must log in again after this time. 0: only when its token expires.',
  ),
  ofNode(
    'connection.failed.authentication.delay.ms',
    int(0, 5000),
    '100',
    'A wrong password or token is rejected after at least this time.',
  ),
  ofNode(
    'sasl.server.lockout.ms',
    int(0, 5000),
    '1000',
    'After repeated wrong passwords, an address may try one password for a user in this time, and ten for all users. 0: no lockout.',
  ),
  ofNode(
    'sasl.server.max.receive.size',
    int(2048, 1_048_576),
    '65536',
    'Largest Kafka request before the login, and largest SASL message, in bytes.',
  ),
  ofNode(
    'sasl.server.max.concurrent.hashes',
    int(1, 16),
    '2',
    'Logins that run PBKDF2 at the same time: PLAIN, gRPC and delegation tokens. Each takes a thread; more wait.',
  ),
  ofListener(
    'sasl.oauthbearer.jwks.endpoint.url',
    { kind: 'text' },
    undefined,
    'The public keys of the identity provider: an https: or file: URL, or http: on this machine. Required for OAUTHBEARER.',
  ),
  ofListener(
    'sasl.oauthbearer.jwks.endpoint.refresh.ms',
    long(1000),
    '3600000',
    'The keys are read again after this time, and when a token names an unknown key.',
  ),
  ofListener(
    'sasl.oauthbearer.expected.audience',
    { kind: 'list' },
    undefined,
    'The claim aud of a token must have one of these values. Use an audience that only this cluster has. Unset: a token must not have this claim.',
  ),
  ofListener(
    'sasl.oauthbearer.expected.issuer',
    { kind: 'text' },
    undefined,
    'The claim iss of a token must have this value. Unset: it is not checked.',
  ),
  ofListener(
    'sasl.oauthbearer.sub.claim.name',
    { kind: 'text' },
    'sub',
    'The claim with the name of the user. Users must not be able to choose its value.',
  ),
  ofListener(
    'sasl.oauthbearer.required.claims',
    { kind: 'list' },
    undefined,
    'Claims that each token must have, such as hd=example.com,email_verified=true. A vertical bar separates several allowed values.',
  ),
  ofListener(
    'sasl.oauthbearer.groups.claim.name',
    { kind: 'text' },
    undefined,
    'The claim whose values become Group: principals, such as groups or realm_access.roles. Unset: the groups of a token are ignored.',
  ),
  ofListener(
    'sasl.oauthbearer.clock.skew.seconds',
    int(0, 3600),
    '30',
    'The clocks of the broker and the identity provider may differ by this time.',
  ),
  ofNode(
    'delegation.token.secret.key',
    { kind: 'text', secret: true },
    undefined,
    'Enables delegation tokens. At least 16 random characters, the same on all brokers. A new key invalidates the passwords of all tokens.',
  ),
  ofNode(
    'delegation.token.expiry.time.ms',
    long(1),
    '86400000',
    'A delegation token expires after this time unless it is renewed.',
  ),
  ofNode(
    'delegation.token.max.lifetime.ms',
    long(1),
    '604800000',
    'A delegation token cannot be renewed beyond this age.',
  ),
];
