/** The TLS settings of a node, checked for contradictions. No file is read here. */
import { getCiphers, type SecureContextOptions } from 'node:tls';
import { userPrincipal } from '@moldau/base';
import type { TlsListenerOptions } from '@moldau/host';
import { ConfigError, listenerPrefix, type Settings, splitPrincipals } from '@moldau/settings';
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
  const optional = settings.list('ssl.optional.listeners').map((name) => name.toUpperCase());
  const nodes = principalsOf(settings, 'node.principals');
  const ofRoles = [...all.roles.values()];
  const listeners = allListeners(all)
    .filter(hasTls)
    .map((listener): ListenerTls => {
      const { name, protocol } = listener;
      const own = settings.ofListener(name);
      const isForNodes = ofRoles.includes(listener);
      const isAdmin = listener === all.admin;
      const isOptional = optional.includes(name);
      const keyStore = keyStoreOf(own);
      const trustStore = trustStoreOf(own);
      // As in Kafka (KIP-684), the general setting does not make SASL clients show a certificate.
      const prefix = protocol === 'SASL_SSL' || isAdmin ? listenerPrefix(name) : '';
      const usual = isAdmin && trustStore !== undefined ? 'requested' : 'none';
      const clientAuth = (own.given(`${prefix}ssl.client.auth`) ?? usual) as ListenerTls['clientAuth'];
      if (keyStore === undefined) {
        throw new ConfigError(
          `the listener ${name} has TLS, but ssl.keystore.location is missing: moldau security init makes certificates`,
        );
      }
      // Without a trust store, OpenSSL would accept the certificates of all public authorities.
      if (trustStore === undefined && (isForNodes || clientAuth !== 'none'))
        throw new ConfigError(`the listener ${name} checks certificates, but ssl.truststore.location is missing`);
      if (isOptional && protocol === 'SASL_SSL' && !isForNodes) {
        throw new ConfigError(
          `ssl.optional.listeners has ${name}, but a Kafka listener with SASL cannot serve anonymous clients: give them a second listener`,
        );
      }
      const knowsNodes = isForNodes || (isAdmin && clientAuth !== 'none');
      return {
        listener,
        isForNodes,
        isOptional,
        keyStore,
        trustStore,
        clientAuth,
        algorithms: algorithmsOf(own),
        principalOf: parseMappingRules(own.text('ssl.principal.mapping.rules') ?? ''),
        isNode: knowsNodes ? (subject) => nodes.has(userPrincipal(subject)) : undefined,
      };
    });
  for (const name of optional) {
    if (!isOfOtherRole(name, all) && !listeners.some(({ listener }) => listener.name === name))
      throw new ConfigError(`ssl.optional.listeners has ${name}, which is not a listener with TLS`);
  }
  const forNodes = listeners.filter(({ isForNodes }) => isForNodes);
  if (forNodes.length > 0 && forNodes.length < ofRoles.length)
    throw new ConfigError('only one of GRPC and CONTROLLER has TLS, but nodes connect to both alike: give both TLS');
  return {
    listeners,
    dialsAs: dialsAs(settings, forNodes),
    adminPrincipals: principalsOf(settings, 'admin.principals'),
  };
}

function dialsAs(settings: Settings, forNodes: readonly ListenerTls[]): ListenerTls | undefined {
  const setting = 'security.inter.broker.protocol';
  const protocol = settings.text(setting);
  if (protocol === 'SSL' && forNodes.length === 0)
    throw new ConfigError(`${setting} is SSL, but listener.security.protocol.map gives GRPC and CONTROLLER no TLS`);
  if (protocol !== 'PLAINTEXT') return forNodes[0];
  const strict = forNodes.find(({ isOptional }) => !isOptional)?.listener.name;
  if (strict === undefined) return undefined;
  throw new ConfigError(`${setting} is PLAINTEXT, but ${strict} requires TLS: add it to ssl.optional.listeners`);
}

function keyStoreOf(settings: Settings): StoreSource | undefined {
  const place = placeOf(settings, {
    files: ['ssl.keystore.location', 'ssl.key.location'],
    texts: ['ssl.keystore.key', 'ssl.keystore.certificate.chain'],
  });
  const storePassword = settings.text('ssl.keystore.password');
  return place && { ...place, storePassword, keyPassword: settings.text('ssl.key.password') };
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
  // Only the suites of TLS 1.2 have "WITH". OpenSSL would use its defaults for a version without a listed suite.
  const hasSuite = (version: string): boolean =>
    suites.length === 0 || suites.some((suite) => suite.includes('_WITH_') === (version === 'TLSv1.2'));
  const versions = settings.list('ssl.enabled.protocols').filter(hasSuite);
  if (versions.length === 0)
    throw new ConfigError('ssl.enabled.protocols and ssl.cipher.suites leave no version of TLS');
  return {
    minVersion: versions.includes('TLSv1.2') ? 'TLSv1.2' : 'TLSv1.3',
    maxVersion: versions.includes('TLSv1.3') ? 'TLSv1.3' : 'TLSv1.2',
    ...(suites.length > 0 && { ciphers: suites.map(openSslName).join(':') }),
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
  const wrong = principals.find((each) => !/^User:./.test(each));
  if (wrong === undefined) return new Set(principals);
  throw new ConfigError(`${name} must be a list like User:a;User:b, but it has ${JSON.stringify(wrong)}`);
}
