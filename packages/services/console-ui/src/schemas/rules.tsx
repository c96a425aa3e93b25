import { useState } from 'preact/hooks';
import { ApiError, get, send } from '../api/request.ts';
import { onSchemas } from '../api/rights.ts';
import { useLoad } from '../api/use-load.ts';
import { ChangeButton, FormDialog } from '../parts/dialog.tsx';
import { SelectField } from '../parts/fields.tsx';
import { ErrorNote } from '../parts/states.tsx';
import { Stat } from '../parts/stats.tsx';
import { encoded, queryOf } from '../state/address.ts';
import { formatWord, NONE } from '../text/format.ts';
import { LEVELS, MODES, SCHEMAS_POLL_MS } from './registry-api.ts';

const RULES = {
  Compatibility: { path: '/registry/config', read: 'compatibilityLevel', write: 'compatibility', meanings: LEVELS },
  Mode: { path: '/registry/mode', read: 'mode', write: 'mode', meanings: MODES },
} as const;

interface RuleProps {
  readonly rule: keyof typeof RULES;
  /** The subject whose rule is shown; undefined for the rule of the whole registry. */
  readonly subject?: string;
}

interface Value {
  readonly value: string;
  readonly inherited: boolean;
}

/** Shows the compatibility level or the mode of a subject or of the registry, with the button that changes it. */
export function RuleStat({ rule, subject }: RuleProps) {
  const { data, error } = useLoad(
    JSON.stringify([rule, subject]),
    (signal) => loadRule(RULES[rule], subject, signal),
    SCHEMAS_POLL_MS,
  );
  const change = data && (
    <span class="row">
      {data.inherited && 'As the registry'}
      <ChangeButton
        needs={onSchemas('ALTER_CONFIGS')}
        look="quiet"
        label={`Change ${rule.toLowerCase()}`}
        dialog={(close) => <ChangeRule rule={rule} subject={subject} now={data} onClose={close} />}
      >
        Change
      </ChangeButton>
    </span>
  );
  return (
    <Stat label={rule} detail={change ?? <ErrorNote error={error} />}>
      {data === undefined ? NONE : wordOf(data.value)}
    </Stat>
  );
}

function wordOf(value: string): string {
  return formatWord(value.replace(/^READ(?=[WO])/, 'READ_'));
}

async function loadRule(
  { path, read }: (typeof RULES)[keyof typeof RULES],
  subject: string | undefined,
  signal: AbortSignal,
): Promise<Value> {
  const at = (below: string) => get<Record<string, string>>(path + below, signal);
  const unset = (error: unknown): undefined => {
    if (!(error instanceof ApiError && error.status === 404)) throw error;
  };
  const own = subject === undefined ? undefined : await at(encoded`/${subject}`).catch(unset);
  const inherited = subject !== undefined && (own?.[read] === undefined || 'isLevelInherited' in own);
  return { value: own?.[read] ?? (await at(''))[read] ?? '', inherited };
}

interface ChangeRuleProps {
  readonly rule: keyof typeof RULES;
  readonly subject: string | undefined;
  readonly now: Value;
  readonly onClose: () => void;
}

function ChangeRule({ rule, subject, now, onClose }: ChangeRuleProps) {
  const { path, write } = RULES[rule];
  const meanings: Readonly<Record<string, string>> = RULES[rule].meanings;
  const [value, setValue] = useState(now.inherited ? '' : now.value);
  const save = async (): Promise<string> => {
    const expected = queryOf({ expected_value: now.inherited ? 'none' : now.value });
    const target = (subject === undefined ? path : path + encoded`/${subject}`) + expected;
    if (value !== '') await send('PUT', target, { [write]: value });
    else if (now.inherited) return 'Nothing was changed.';
    else await send('DELETE', target);
    return `Changed the ${rule.toLowerCase()}.`;
  };
  const options = Object.keys(meanings).map((each) => [each, wordOf(each)] as const);
  return (
    <FormDialog title={`${rule} of ${subject ?? 'the registry'}`} submit="Save" onSubmit={save} onClose={onClose}>
      <SelectField
        label={rule}
        options={subject === undefined ? options : [['', 'As the registry'], ...options]}
        hint={meanings[value]}
        value={value}
        onChange={setValue}
      />
    </FormDialog>
  );
}
