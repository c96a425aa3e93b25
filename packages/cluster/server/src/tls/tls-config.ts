/** The TLS settings of a node, checked for contradictions. No file is read here. */
import { getCiphers, type SecureContextOptions } from 'node:tls';
import { userPrincipal } from '@moldau/base';
import type { TlsListenerOptions } from '@moldau/host';
import { allOf, ConfigError, demand, eachOf, listenerPrefix, type Settings, splitPrincipals } from '@moldau/settings';
import { allListeners, hasTls, isOfOtherRole, type ListenerConfig, type Listeners } from '../listeners.ts';
import { parseMappingRules } from './mapping-rules.ts';

/** Where a key store or a trust store is: in files, or in the settings themselves. */
export interface StoreSource {
  /** Names the store in messages. */
  readonly label: string;
  readonly files: readonly string[];
  readonly text: string;
  readonly storePassword: string | undefined;
  readonly keyPassword: string | undefined;
}

export interface ListenerTls extends Pick<TlsListenerOptions, 'clientAuth' | 'isOptional' | 'principalOf' | 'isNode'> {
  readonly listener: ListenerConfig;
  /** Whether other nodes connect to it. */
  readonly isForNodes: boolean;
  readonly keyStore: StoreSource;
  readonly trustStore: StoreSource | undefined;
  readonly algorithms: Pick<SecureContextOptions, 'minVersion' | 'maxVersion' | 'ciphers'>;
}

export interface TlsConfig {
  readonly listeners: readonly ListenerTls[];
  /** The listener with whose certificate this node connects to others. Undefined: it connects without TLS. */
  readonly dialsAs: ListenerTls | undefined;
  readonly adminPrincipals: ReadonlySet<string>;
}

/** @throws ConfigError */
export function readTls(settings: Settings, all: Listeners): TlsConfig {
  const secured = allListeners(all).filter(hasTls);
  const forNodes = [...all.roles.values()].filter(hasTls);
  const [listeners, dialler, adminPrincipals] = allOf(
    () => eachOf(secured, (listener) => listenerTls(settings, listener, all)),
    () => dialsAs(settings, forNodes),
    () => principalsOf(settings, 'admin.principals'),
    () => principalsOf(settings, 'node.principals'),
    () =>
      eachOf(optionalListeners(settings), (name) =>
        demand(
          isOfOtherRole(name, all) || secured.some((listener) => listener.name === name),
          `ssl.optional.listeners has ${name}, which is not a listener with TLS`,
        ),
      ),
    () =>
      demand(
        forNodes.length === 0 || forNodes.length === all.roles.size,
        'only one of GRPC and CONTROLLER has TLS, but nodes connect to both alike: give both TLS',
      ),
  );
  return { listeners, dialsAs: listeners.find(({ listener }) => listener === dialler), adminPrincipals };
}

function listenerTls(settings: Settings, listener: ListenerConfig, all: Listeners): ListenerTls {
  const { name, protocol } = listener;
  const own = settings.ofListener(name);
  const isForNodes = [...all.roles.values()].includes(listener);
  const isAdmin = listener === all.admin;
  const [keyStore, { trustStore, clientAuth }, isOptional, algorithms, principalOf, nodes] = allOf(
    () => keyStoreOf(own, name),
    () => trustOf(own, listener, { isForNodes, isAdmin }),
    () => {
      const isListed = optionalListeners(settings).includes(name);
      demand(
        !isListed || protocol !== 'SASL_SSL' || isForNodes,
        `ssl.optional.listeners has ${name}, but a Kafka listener with SASL cannot serve anonymous clients: give them a second listener`,
      );
      return isListed;
    },
    () => algorithmsOf(own),
    () => parseMappingRules(own.text('ssl.principal.mapping.rules') ?? ''),
    () => principalsOf(settings, 'node.principals'),
  );
  const knowsNodes = isForNodes || (isAdmin && clientAuth !== 'none');
  const isNode = knowsNodes ? (subject: string): boolean => nodes.has(userPrincipal(subject)) : undefined;
  return { listener, isForNodes, isOptional, keyStore, trustStore, clientAuth, algorithms, principalOf, isNode };
}

function trustOf(
  own: Settings,
  { name, protocol }: ListenerConfig,
  { isForNodes, isAdmin }: Readonly<Record<'isForNodes' | 'isAdmin', boolean>>,
): Pick<ListenerTls, 'trustStore' | 'clientAuth'> {
  const trustStore = trustStoreOf(own);
  // As in Kafka (KIP-684), the general setting does not make SASL clients show a certificate.
  const prefix = protocol === 'SASL_SSL' || isAdmin ? listenerPrefix(name) : '';
  const usual = isAdmin && trustStore !== undefined ? 'requested' : 'none';
  const readClientAuth = () => (own.given(`${prefix}ssl.client.auth`) ?? usual) as ListenerTls['clientAuth'];
  // Without a trust store, OpenSSL would accept the certificates of all public authorities.
  demand(
    trustStore !== undefined || (!isForNodes && readClientAuth() === 'none'),
    `the listener ${name} checks certificates, but ssl.truststore.location is missing`,
  );
  return { trustStore, clientAuth: readClientAuth() };
}

function optionalListeners(settings: Settings): string[] {
  return settings.list('ssl.optional.listeners').map((name) => name.toUpperCase());
}

function dialsAs(settings: Settings, forNodes: readonly ListenerConfig[]): ListenerConfig | undefined {
  const setting = 'security.inter.broker.protocol';
  const protocol = settings.text(setting);
  if (protocol === 'SSL' && forNodes.length === 0)
    throw new ConfigError(`${setting} is SSL, but listener.security.protocol.map gives GRPC and CONTROLLER no TLS`);
  if (protocol !== 'PLAINTEXT') return forNodes[0];
  const strict = forNodes.find(({ name }) => !optionalListeners(settings).includes(name))?.name;
  if (strict === undefined) return undefined;
  throw new ConfigError(`${setting} is PLAINTEXT, but ${strict} requires TLS: add it to ssl.optional.listeners`);
}

function keyStoreOf(settings: Settings, listener: string): StoreSource {
  const place = placeOf(settings, {
    files: ['ssl.keystore.location', 'ssl.key.location'],
    texts: ['ssl.keystore.key', 'ssl.keystore.certificate.chain'],
  });
  demand(
    place !== undefined,
    `the listener ${listener} has TLS, but ssl.keystore.location is missing: moldau security init makes certificates`,
  );
  const storePassword = settings.text('ssl.keystore.password');
  return { ...place, storePassword, keyPassword: settings.text('ssl.key.password') };
}

function trustStoreOf(settings: Settings): StoreSource | undefined {
  const place = placeOf(settings, { files: ['ssl.truststore.location'], texts: ['ssl.truststore.certificates'] });
  return place && { ...place, storePassword: settings.text('ssl.truststore.password'), keyPassword: undefined };
}

/** A listener that has a store of its own takes no part of the general one. */
function placeOf(
  settings: Settings,
  names: Record<'files' | 'texts', readonly string[]>,
): Pick<StoreSource, 'label' | 'files' | 'text'> | undefined {
  const given = [...names.files, ...names.texts].filter((name) => settings.given(name) !== undefined);
  const prefixed = given.filter((name) => settings.isPrefixed(name));
  const used = prefixed.length > 0 ? prefixed : given;
  if (used.length === 0) return undefined;
  const values = used.map((name) => settings.text(name) ?? '');
  if (used.every((name) => names.texts.includes(name)))
    return { label: used.join(' with '), files: [], text: values.join('\n') };
  if (used.every((name) => names.files.includes(name)))
    return { label: `${used[0]} ${values.join(' with ')}`, files: values, text: '' };
  throw new ConfigError(`${used.join(' and ')} give the same store as a file and as text: keep one form`);
}

function algorithmsOf(settings: Settings): ListenerTls['algorithms'] {
  const suites = settings.list('ssl.cipher.suites');
  const ciphers = eachOf(suites, openSslName).join(':');
  // Only the suites of TLS 1.2 have "WITH". OpenSSL would use its defaults for a version without a listed suite.
  const hasSuite = (version: string): boolean =>
    suites.length === 0 || suites.some((suite) => suite.includes('_WITH_') === (version === 'TLSv1.2'));
  const versions = settings.list('ssl.enabled.protocols').filter(hasSuite);
  if (versions.length === 0)
    throw new ConfigError('ssl.enabled.protocols and ssl.cipher.suites leave no version of TLS');
  return {
    minVersion: versions.includes('TLSv1.2') ? 'TLSv1.2' : 'TLSv1.3',
    maxVersion: versions.includes('TLSv1.3') ? 'TLSv1.3' : 'TLSv1.2',
    ...(suites.length > 0 && { ciphers }),
  };
}

function openSslName(suite: string): string {
  const name = suite.includes('_WITH_')
    ? suite.replace(/^TLS_(RSA_)?|WITH_|CBC_|(?<=AES)_|(?<=POLY1305)_SHA256/g, '').replaceAll('_', '-')
    : suite;
  if (suite.startsWith('TLS_') && getCiphers().includes(name.toLowerCase())) return name;
  throw new ConfigError(`ssl.cipher.suites has the unknown suite ${suite}: use names such as TLS_AES_128_GCM_SHA256`);
}

/** @throws ConfigError */
export function principalsOf(settings: Settings, name: string): ReadonlySet<string> {
  const principals = splitPrincipals(settings.text(name));
  eachOf(principals, (each) =>
    demand(/^User:./.test(each), `${name} must be a list like User:a;User:b, but it has ${JSON.stringify(each)}`),
  );
  return new Set(principals);
}
