import type { AccessData } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { CLUSTER, get } from '../api/request.ts';
import { useAction } from '../api/use-action.ts';
import { Button } from '../parts/button.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { SelectField, TextField } from '../parts/fields.tsx';
import { ErrorNote, Note } from '../parts/states.tsx';
import { queryOf } from '../state/address.ts';
import { sentence } from '../text/visible.ts';
import {
  type Acl,
  CLUSTER_NAME,
  OPERATIONS,
  principalOf,
  RESOURCE_TYPES,
  type ResourceType,
  withWords,
} from './acl-terms.ts';

/** The dialog that asks the brokers whether they would allow an operation, and why. */
export function CheckAccess({
  principal: given,
  onClose,
}: {
  readonly principal: string;
  readonly onClose: () => void;
}) {
  const [principal, setPrincipal] = useState(given);
  const [type, setType] = useState<ResourceType>('TOPIC');
  const [name, setName] = useState('');
  const [wanted, setOperation] = useState<Acl['operation']>('READ');
  const [response, setResponse] = useState<AccessData & { readonly query: string }>();
  const action = useAction();
  const operation = OPERATIONS[type].find((each) => each === wanted) ?? OPERATIONS[type][0];
  const query = queryOf({
    principal: principalOf(principal),
    operation,
    resource_type: type,
    resource_name: type === 'CLUSTER' ? CLUSTER_NAME : name,
  });
  return (
    <Dialog title="Check access" onClose={onClose}>
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          action.run(async () => setResponse({ ...(await get<AccessData>(`${CLUSTER}/access${query}`)), query }));
        }}
      >
        <div class="fields">
          <TextField label="Principal" placeholder="User:alice" required value={principal} onChange={setPrincipal} />
          <SelectField
            label="Operation"
            options={withWords<Acl['operation']>(OPERATIONS[type])}
            value={operation}
            onChange={setOperation}
          />
        </div>
        <div class="fields">
          <SelectField label="Resource" options={RESOURCE_TYPES} value={type} onChange={setType} />
          {type !== 'CLUSTER' && <TextField label="Name" required value={name} onChange={setName} />}
        </div>
        <ErrorNote error={action.error} />
        {response?.query === query && (
          <Note tone={response.is_allowed ? 'good' : 'bad'} alert>
            <strong>{response.is_allowed ? 'Allowed.' : 'Denied.'}</strong> {sentence(response.message)}.
          </Note>
        )}
        <div class="row end">
          <Button onClick={onClose}>Close</Button>
          <Button look="primary" disabled={action.busy}>
            Check
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
