import { planContextDeletion } from '../core/deletion.ts';
import { configOf, integerOf, modeOf } from '../core/fields.ts';
import { planReservation } from '../core/registration.ts';
import type { Plan } from '../core/registry-state.ts';
import { Rejection } from '../core/rejection.ts';
import {
  configWarnings,
  planConfig,
  planConfigRemoval,
  planMode,
  planModeRemoval,
  shownConfig,
  shownMode,
} from '../core/settings.ts';
import { checkValue } from './expected-state.ts';
import type { Call, Route } from './route.ts';

export const SETTING_ROUTES: readonly Route[] = [
  ...['/config', '/config/:subject'].flatMap((path): Route[] => [
    { method: 'GET', path, read: ({ request, state }) => shownConfig(state, request.scope, inherits(request)) },
    { method: 'PUT', path, right: 'AlterConfigs', plan: changeConfig },
    { method: 'DELETE', path, right: 'AlterConfigs', plan: removeConfig },
  ]),
  ...['/mode', '/mode/:subject'].flatMap((path): Route[] => [
    {
      method: 'GET',
      path,
      read: ({ request, state }) => ({ mode: shownMode(state, request.scope, inherits(request)) }),
    },
    { method: 'PUT', path, right: 'AlterConfigs', plan: changeMode },
    { method: 'DELETE', path, right: 'AlterConfigs', plan: removeMode },
  ]),
];

/** The routes that concern all contexts. They do not exist below `/contexts/NAME`. */
export const CONTEXT_ROUTES: readonly Route[] = [
  {
    method: 'PUT',
    path: '/reserved-ids',
    right: 'AlterConfigs',
    plan: ({ request, state }) => planReservation(state, integerOf(request.body['highestId'], 'highestId')),
  },
  {
    method: 'GET',
    path: '/contexts',
    read: ({ request, state }) =>
      request.page(state.contexts().filter((each) => each.startsWith(request.query('contextPrefix') ?? ''))),
  },
  {
    method: 'DELETE',
    path: '/contexts/:context',
    right: 'AlterConfigs',
    plan: ({ request, state }) => planContextDeletion(state, request.context),
  },
];

function inherits(request: Call['request']): boolean {
  return request.flag('defaultToGlobal') || request.param('subject') === '';
}

/**
 * Plans a change of a config. A request calls the level `compatibility`, and a response `compatibilityLevel`. Null
 * removes a setting.
 */
function changeConfig(call: Call): Plan<object> {
  const { request, state } = call;
  const { compatibility, ...others } = request.body;
  const fields = compatibility === undefined ? others : { ...others, compatibilityLevel: compatibility };
  const given = configOf(fields);
  const removed = Object.entries(fields).flatMap(([name, value]) => (value === null ? [name] : []));
  if (Object.keys(given).length + removed.length === 0)
    throw new Rejection(
      'invalidCompatibilityLevel',
      'The request has no setting. Send one, such as {"compatibility":"FULL"}.',
    );
  request.warnOfFieldsBesides(['compatibility', 'isLevelInherited', ...Object.keys(given)]);
  request.warn(...configWarnings(given));
  const { compatibilityLevel, ...rest } = given;
  checkValue(call, { now: ownLevel(call), wanted: compatibilityLevel });
  return {
    ...planConfig(state, request.scope, { given, removed }),
    result: { compatibility: compatibilityLevel, ...rest },
  };
}

function removeConfig(call: Call): Plan<unknown> {
  checkValue(call, { now: ownLevel(call), wanted: undefined });
  return planConfigRemoval(call.state, call.request.scope);
}

/** The whole registry always has a level and a mode. */
function ownLevel({ request: { scope }, state }: Call): string | undefined {
  return (scope === '' ? shownConfig(state, scope, true) : state.configs.get(scope))?.compatibilityLevel;
}

function ownMode({ request: { scope }, state }: Call): string | undefined {
  return scope === '' ? shownMode(state, scope, true) : state.modes.get(scope);
}

function changeMode(call: Call): Plan<object> {
  const { request, state } = call;
  const mode = modeOf(request.body['mode']);
  checkValue(call, { now: ownMode(call), wanted: mode });
  request.warnOfFieldsBesides(['mode']);
  return { ...planMode(state, request.scope, { mode, force: request.flag('force') }), result: { mode } };
}

function removeMode(call: Call): Plan<object> {
  const { request, state } = call;
  checkValue(call, { now: ownMode(call), wanted: undefined });
  const { changes, result: mode } = planModeRemoval(state, request.scope, request.flag('recursive'));
  return { changes, result: { mode } };
}
