import { type ConfigDefinition, type ConfigType, int, ofListener, ofNode } from './config-definition.ts';

const TEXT: ConfigType = { kind: 'text' };
const SECRET: ConfigType = { kind: 'text', secret: true };
const STORE_TYPE: ConfigType = { kind: 'choice', values: ['PEM', 'PKCS12', 'JKS'], isCaseIgnored: true };
const STORE_TYPE_DOC = 'Has no effect: the content of the file tells its format. A JKS file with a key is rejected.';

/** Configs of TLS, and the limits of connections that have not authenticated. */
export const TLS_CONFIGS: readonly ConfigDefinition[] = [
  ofListener(
    'ssl.keystore.location',
    TEXT,
    undefined,
    'File with the key, its certificate and the chain: PEM or PKCS12.',
  ),
  { ...ofListener('ssl.keystore.type', STORE_TYPE, undefined, STORE_TYPE_DOC), hasNoEffect: true },
  ofListener('ssl.keystore.password', SECRET, undefined, 'Password of a PKCS12 key store.'),
  ofListener(
    'ssl.key.location',
    TEXT,
    undefined,
    'PEM file with the key, if ssl.keystore.location has only certificates.',
  ),
  ofListener('ssl.key.password', SECRET, undefined, 'Password of an encrypted PEM key.'),
  ofListener('ssl.keystore.key', SECRET, undefined, 'The key as PEM text, instead of a file.'),
  ofListener(
    'ssl.keystore.certificate.chain',
    SECRET,
    undefined,
    'The certificate and the chain as PEM text, instead of a file.',
  ),
  ofListener(
    'ssl.truststore.location',
    TEXT,
    undefined,
    'File with the authorities of the certificates of clients and nodes: PEM or PKCS12.',
  ),
  { ...ofListener('ssl.truststore.type', STORE_TYPE, undefined, STORE_TYPE_DOC), hasNoEffect: true },
  ofListener('ssl.truststore.password', SECRET, undefined, 'Password of a PKCS12 trust store.'),
  ofListener('ssl.truststore.certificates', SECRET, undefined, 'The authorities as PEM text, instead of a file.'),
  ofListener(
    'ssl.client.auth',
    { kind: 'choice', values: ['none', 'requested', 'required'] },
    'none',
    'Whether clients show a certificate. For a SASL_SSL listener and the admin listener it counts only with the prefix of that listener.',
  ),
  ofListener(
    'ssl.principal.mapping.rules',
    TEXT,
    'DEFAULT',
    'Turns the subject of a client certificate into a user name: a list of RULE:pattern/replacement/ (then L or U for lower or upper case) and DEFAULT, the whole subject. The first match counts.',
  ),
  ofListener(
    'ssl.enabled.protocols',
    { kind: 'list', values: ['TLSv1.2', 'TLSv1.3'] },
    'TLSv1.2,TLSv1.3',
    'Accepted versions of TLS.',
  ),
  ofListener(
    'ssl.cipher.suites',
    { kind: 'list' },
    undefined,
    "Accepted cipher suites, by Java's names. Default: those of Node.",
  ),
  ofNode(
    'ssl.endpoint.identification.algorithm',
    { kind: 'choice', values: ['https', 'HTTPS', ''] },
    'https',
    "If it is empty, a node does not check that another node's certificate names the host that it has dialled.",
  ),
  ofNode(
    'ssl.reload.interval.ms',
    int(100, 86_400_000),
    '2000',
    'How often key stores and trust stores are read. A change is used when two reads in a row agree.',
  ),
  ofNode(
    'ssl.optional.listeners',
    { kind: 'list' },
    undefined,
    'Listeners with TLS that also serve anonymous connections without it, while a cluster moves to TLS.',
  ),
  ofNode(
    'security.inter.broker.protocol',
    { kind: 'choice', values: ['PLAINTEXT', 'SSL'] },
    undefined,
    'How this node connects to brokers and controllers. Default: SSL if its GRPC or CONTROLLER listener has TLS.',
  ),
  ofNode(
    'node.principals',
    TEXT,
    undefined,
    'Subjects of the certificates of brokers and controllers, as User:SUBJECT;User:SUBJECT. Mapping rules do not apply. Required if GRPC or CONTROLLER has TLS.',
  ),
  ofNode(
    'admin.principals',
    TEXT,
    undefined,
    'Who may read /metrics and the details of /readyz, and call /may-stop, over HTTPS besides nodes, as User:NAME;User:NAME. User:ANONYMOUS lets everybody read, but not call /may-stop.',
  ),
  ofNode(
    'connection.authentication.timeout.ms',
    int(100, 600_000),
    '10000',
    'A connection is closed if its TLS handshake or its login takes longer.',
  ),
  ofNode(
    'max.unauthenticated.connections',
    int(1),
    '512',
    'Connections of one listener that have not finished their TLS handshake or their login; more are closed as they come.',
  ),
  ofNode('max.unauthenticated.connections.per.ip', int(1), '128', 'Of these, from one address.'),
  ofNode(
    'max.unauthenticated.calls',
    int(1, 256),
    '4',
    'Concurrent calls of a gRPC connection until one of them is authenticated; more wait in the client. Each holds at most 128 KiB of unread messages.',
  ),
];
