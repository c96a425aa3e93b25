import { accessSync, constants } from 'node:fs';
import { isLoopback, type RecordValidator } from '@moldau/base';
import type { RegistryLogin } from '@moldau/registry-client';
import { allOf, ConfigError, demand, eachOf, REGISTRY_CONFIGS, type Settings } from '@moldau/settings';
import type { StoreSource } from './tls/tls-config.ts';
import type { ValidatorPorts, ValidatorSettings } from './validation/registry-validator.ts';

const REGISTRY_URL = 'confluent.schema.registry.url';
const USER_INFO = 'confluent.basic.auth.user.info';
const TOKEN = 'confluent.bearer.auth.token';
const TRUST_STORE = 'confluent.ssl.truststore.location';
const TRUST_PASSWORD = 'confluent.ssl.truststore.password';

/**
 * Returns the validator of a broker; undefined without a registry. Its code is loaded with the first record.
 *
 * @throws ConfigError
 */
export function recordValidator(settings: Settings, ports: ValidatorPorts): RecordValidator | undefined {
  const wanted = validatorSettings(settings);
  for (const { name } of REGISTRY_CONFIGS) {
    const needs = settings.given(name) === undefined ? undefined : unmetNeed(name, wanted);
    if (needs !== undefined) ports.logger.warn('setting has no effect without another', { setting: name, needs });
  }
  if (wanted === undefined) return undefined;
  let loading: Promise<RecordValidator> | undefined;
  let loaded: RecordValidator | undefined;
  let isClosed = false;
  const load = async (): Promise<RecordValidator> => {
    const { RegistryValidator } = await import('./validation/registry-validator.ts');
    loaded = new RegistryValidator(ports, wanted);
    return loaded;
  };
  return {
    get counts() {
      return loaded?.counts;
    },
    async validate(records) {
      if (isClosed) return { errors: [], undecided: 'the broker is stopping' };
      loading ??= load();
      return await (await loading).validate(records);
    },
    async close() {
      isClosed = true;
      await (await loading)?.close();
    },
  };
}

function unmetNeed(name: string, wanted: ValidatorSettings | undefined): string | undefined {
  if (wanted === undefined) return name === REGISTRY_URL ? undefined : REGISTRY_URL;
  if (name === TRUST_STORE && !wanted.urls.some((url) => /^https:/i.test(url))) return `https: in ${REGISTRY_URL}`;
  return name === TRUST_PASSWORD && wanted.trust === undefined ? TRUST_STORE : undefined;
}

function validatorSettings(settings: Settings): ValidatorSettings | undefined {
  const registry = registryOf(settings);
  return (
    registry && { ...registry, trust: trustOf(settings), timeoutMs: settings.integer('schema.validation.timeout.ms') }
  );
}

/** Returns undefined without a registry. It opens no file. @throws ConfigError */
export function registryOf(settings: Settings): Pick<ValidatorSettings, 'urls' | 'login'> | undefined {
  const urls = settings.list(REGISTRY_URL);
  if (urls.length === 0) return undefined;
  const [login] = allOf(
    () => loginOf(settings),
    () => eachOf(urls, (url) => checkUrl(url, settings)),
  );
  return { urls, login };
}

function checkUrl(text: string, settings: Settings): void {
  const url = URL.parse(text);
  // DescribeConfigs shows this setting, so it must not have a password.
  demand(
    url !== null && ['https:', 'http:'].includes(url.protocol) && url.username + url.password === '',
    `${REGISTRY_URL} must be a list of https: or http: URLs, and the login belongs in ${USER_INFO}`,
  );
  const isExposed = url.protocol === 'http:' && !isLoopback(url.hostname.replace(/^\[(.*)\]$/, '$1'));
  const hasLogin = (settings.text(USER_INFO) ?? settings.text(TOKEN)) !== undefined;
  demand(
    !isExposed || !hasLogin || settings.flag('insecure.listeners'),
    `${REGISTRY_URL} uses http:, so anybody on the way could read the login: use https:, or set insecure.listeners=true`,
  );
}

function loginOf(settings: Settings): RegistryLogin | undefined {
  const userInfo = settings.text(USER_INFO);
  const token = settings.text(TOKEN);
  if (userInfo === undefined) return token === undefined ? undefined : { token };
  const colon = userInfo.indexOf(':');
  allOf(
    () => demand(token === undefined, `${USER_INFO} and ${TOKEN} are both set: remove one`),
    () => demand(colon > 0, `${USER_INFO} must be USER:PASSWORD`),
  );
  return { username: userInfo.slice(0, colon), password: userInfo.slice(colon + 1) };
}

function trustOf(settings: Settings): StoreSource | undefined {
  const file = settings.text(TRUST_STORE);
  if (file === undefined) return undefined;
  try {
    accessSync(file, constants.R_OK);
  } catch (cause) {
    throw new ConfigError(`${TRUST_STORE} names ${file}, which cannot be read: check the path and its rights`, {
      cause,
    });
  }
  const storePassword = settings.text(TRUST_PASSWORD);
  return { label: TRUST_STORE, files: [file], text: '', storePassword, keyPassword: undefined };
}
