import { CliError } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import type { DeclaredConnector } from '../../../input/declaration.ts';
import { checkDefinition, differencesOf, storeDefinition, storedConfigs } from '../../connect/changes.ts';
import { type Definition, definitionOf } from '../../connect/definitions.ts';
import { type Rest, textIn } from '../../connect/rest-client.ts';
import { about, type Step } from './step.ts';

const VERBS = { RUNNING: 'resume', PAUSED: 'pause', STOPPED: 'stop' } as const;

type Connector = Definition & { readonly initialState: DeclaredConnector['state'] };

/** @throws CliError */
export function declaredDefinitions(connectors: readonly DeclaredConnector[], file: string): Connector[] {
  return connectors.map(({ name, config, state }, index) => ({
    ...definitionOf({ name, config }, `${file}: connectors[${index}]`),
    initialState: state,
  }));
}

/** A worker returns references to secrets as they were sent, so they compare as equal. @throws CliError */
export async function connectorSteps(context: Context, rest: Rest, connectors: readonly Connector[]): Promise<Step[]> {
  const stored = await storedConfigs(rest);
  const steps: Step[] = [];
  for (const connector of connectors) {
    const { name, initialState: state } = connector;
    const checked = await about(`connector ${name}`, () => checkDefinition(context, rest, connector));
    if (checked.problems.length > 0)
      throw new CliError('INVALID_CONFIG', checked.problems.map(({ message }) => `connector ${message}`).join('\n'));
    const run = () => about(`connector ${name}`, () => storeDefinition(rest, connector, stored.get(name)));
    if (!stored.has(name)) {
      steps.push({ change: 'create-connector', subject: name, run });
      continue;
    }
    const values = differencesOf(checked, stored.get(name)).map((each) => `${each.setting}=${each.new ?? '(none)'}`);
    const update =
      values.length === 0 ? [] : [{ change: 'change-connector', subject: `${name}: ${values.join(' ')}`, run }];
    const control = await stateSteps(rest, connector);
    // A connector must run only with a configuration that was declared to run.
    steps.push(...(state === 'RUNNING' ? [...update, ...control] : [...control, ...update]));
  }
  return steps;
}

async function stateSteps(rest: Rest, { name, initialState: state }: Connector): Promise<Step[]> {
  if (state === undefined) return [];
  if (textIn(await rest('GET', ['connectors', name, 'status']), 'connector', 'state') === state) return [];
  const verb = VERBS[state];
  return [{ change: `${verb}-connector`, subject: name, run: () => rest('PUT', ['connectors', name, verb]) }];
}
