/** The health check of the image. Its exit code is 0 if the node is ready and has been in sync since its start. */
import process from 'node:process';

/** Below the timeout of the check, so that the reason is printed. */
const TIMEOUT_MS = 4_000;

const listener = process.env.MOLDAU_ADMIN_LISTENER ?? '127.0.0.1:19644';
const [, scheme = 'http', address = ''] = /^(?:(https?):\/\/)?(.*)$/i.exec(listener.trim()) ?? [];
const url = `${scheme}://${address.replace(/^(0\.0\.0\.0|\[::\]|):(?=\d+$)/, '127.0.0.1:')}/readyz?in-sync`;

// Not fetch, which takes as long to load as the rest of this check.
const { get } = await import(`node:${scheme.toLowerCase()}`);
// The certificate names the node for other machines. This check runs next to the node, and sends nothing secret.
get(url, { rejectUnauthorized: false, signal: AbortSignal.timeout(TIMEOUT_MS) }, (response) => {
  process.exitCode = response.statusCode === 200 ? 0 : 1;
  response.pipe(process.stdout);
}).on('error', (error) => {
  process.stdout.write(`no response from ${url} (${error.message}). MOLDAU_ADMIN_LISTENER must name the admin port\n`);
  process.exitCode = 1;
});
