import { hasOwnLogin } from '@moldau/http';
import type { RawConfig } from '../sdk/config.ts';
import { restoredConfig, secretsIn } from '../worker/hidden-settings.ts';
import { taskProblems } from '../worker/task-problems.ts';
import { transactionProblems } from '../worker/topic-transactions.ts';
import { findConnector, type Validation, validateChange } from '../worker/validation.ts';
import type { WorkerParts } from '../worker/worker-parts.ts';

const NO_KEY =
  'Whoever may read all topics could read this secret. Give all workers a key in MOLDAU_CONNECT_SECRET_KEYS, or write a reference to a file or a variable.';

interface RequestValidation extends Validation {
  /** The settings with a secret that is the stored one. A caller cannot compare those itself. */
  readonly unchangedSecrets: readonly string[];
}

/**
 * Validates the configuration of a request, in which secrets may be hidden. A worker that logs in stores no new secret
 * in plain text. Any other has nothing to hide it from.
 *
 * @throws HttpError
 */
export async function validateRequest(
  { settings, plugins, client }: WorkerParts,
  { stored, given }: { readonly stored: RawConfig; readonly given: RawConfig },
): Promise<RequestValidation> {
  const wanted = restoredConfig(plugins, given, stored);
  const validation = await validateChange({ stored, wanted }, { ...settings, plugins });
  const secrets = findConnector(plugins, wanted) === undefined ? [] : secretsIn(plugins, wanted);
  const unchangedSecrets = secrets.filter((name) => wanted[name] === stored[name]);
  const needsKey = hasOwnLogin(settings.client) && settings.secretKeys.length === 0;
  const refused = needsKey ? secrets.filter((name) => !unchangedSecrets.includes(name)) : [];
  const problems = {
    ...Object.fromEntries(refused.map((name) => [name, NO_KEY])),
    ...(validation.plan?.isExactlyOnce && (await transactionProblems({ client, plugins }, validation.resolved))),
    ...(validation.plan && taskProblems({ ...settings, plugins }, validation)),
    ...validation.problems,
  };
  const plan = Object.keys(problems).length === 0 ? validation.plan : undefined;
  return { ...validation, problems, plan, unchangedSecrets };
}
