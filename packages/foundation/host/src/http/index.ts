export { uploadTurns } from '../bulk-turns.ts';
export { type HttpLimits, HttpListener, parseListenAddress } from './http-listener.ts';
export { type HttpResponse, HttpTimeoutError, httpRequest } from './http-request.ts';
export { http } from './node-http.ts';
export { isSameSecret } from './same-secret.ts';
export { hostOfUrl, portOfUrl } from './url-address.ts';
