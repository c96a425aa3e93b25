export { encodingRejection, mediaType, readBytes, readJson, readText, textInUtf8 } from './body.ts';
export {
  type Config as ConnectorConfig,
  checkDestination,
  HIDDEN,
  hasSecretName,
  type IsPassword,
  isHidden,
  withoutSecrets,
  withSecrets,
} from './connector-secrets.ts';
export type { HttpContext, HttpEnv } from './env.ts';
export { type ErrorBody, errorBody, HttpError, httpErrorOf } from './http-error.ts';
export { jsonResponse } from './json/json-response.ts';
export { parseJson } from './json/parse-json.ts';
export { JsonText, stringifyJson } from './json/stringify-json.ts';
export type { Caller } from './logins/caller.ts';
export { Callers, type CallersOptions, type PasswordMechanism } from './logins/callers.ts';
export { brokersGrant, hasClusterRight, requireClusterRight } from './logins/cluster-rights.ts';
export { authorizationOf, claimsOf, currentLogin, type KeptLogin, type Login, loginOf } from './logins/login.ts';
export { hasOwnLogin } from './logins/login-clients.ts';
export { checkListen, type ListenOptions, type ServerTls } from './server/listen-options.ts';
export { reportFailure } from './server/report-failure.ts';
export { type HttpServer, type ServeOptions, serveHttp } from './server/serve-http.ts';
export { acceptsGzip } from './server/write-response.ts';
export { encodeEvents, eventStream, type ServerEvent, textStream } from './streams.ts';
