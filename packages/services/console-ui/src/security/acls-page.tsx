import type { AclData, ResourceList } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { CLUSTER, send } from '../api/request.ts';
import { useMay } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { SlipBadge } from '../parts/slip-badge.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { queryOf } from '../state/address.ts';
import type { PageProps } from '../state/page-props.ts';
import { useSession } from '../state/session.ts';
import { formatWord } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import type { Acl } from './acl-terms.ts';
import { CheckAccess } from './check-access.tsx';
import { CreateAcls } from './create-acls.tsx';

/** The page that lists all ACLs, or those that apply to the principal that the page's address names. */
export function AclsPage({ query }: PageProps) {
  const principal = query.get('principal') ?? '';
  const load = useGet<ResourceList<AclData>>(`${CLUSTER}/acls${queryOf({ applies_to: principal || undefined })}`);
  const { protocol } = useSession();
  const mayChange = useMay();
  const [checking, setChecking] = useState(false);
  return (
    <Page
      title="ACLs"
      actions={
        load.data && (
          <>
            {protocol === 'grpc' && <Button onClick={() => setChecking(true)}>Check access</Button>}
            <ChangeButton
              look="primary"
              icon="plus"
              dialog={(close) => <CreateAcls principal={principal} onClose={close} />}
            >
              Create ACLs
            </ChangeButton>
          </>
        )
      }
    >
      {checking && <CheckAccess principal={principal} onClose={() => setChecking(false)} />}
      <Loaded load={load}>
        {({ data }) => (
          <Table
            title={principal === '' ? 'All ACLs' : `ACLs that apply to ${visible(principal)}`}
            rows={data}
            rowKey={(acl) => queryOf(filterOf(acl))}
            sortBy="Principal"
            tools={principal !== '' && <a href="#/acls">Show all</a>}
            empty={<Empty title="No ACLs">An ACL allows or denies one operation of a principal on a resource.</Empty>}
            columns={[
              {
                title: 'Principal',
                value: (acl) => acl.principal,
                cell: (acl) => (
                  <>
                    <Name>{acl.principal}</Name>
                    <SlipBadge problem={acl.problem} />
                  </>
                ),
              },
              {
                title: 'Permission',
                value: (acl) => acl.permission,
                cell: ({ permission }) => (
                  <Badge tone={permission === 'ALLOW' ? 'good' : 'bad'}>{formatWord(permission)}</Badge>
                ),
              },
              { title: 'Operation', value: (acl) => formatWord(acl.operation) },
              { title: 'Resource', value: (acl) => formatWord(acl.resource_type) },
              {
                title: 'Name',
                value: (acl) => acl.resource_name,
                cell: (acl) => (
                  <span class="names">
                    <Name>{acl.resource_name}</Name>
                    {acl.pattern_type === 'PREFIXED' && <Badge>Prefix</Badge>}
                  </span>
                ),
              },
              { title: 'Host', value: (acl) => acl.host, cell: (acl) => <Name>{acl.host}</Name> },
              mayChange && { title: 'Actions', kind: 'actions', cell: (acl) => <DeleteAcl acl={acl} /> },
            ]}
          />
        )}
      </Loaded>
    </Page>
  );
}

/** The filter that selects exactly this ACL. */
function filterOf({
  resource_type,
  resource_name,
  pattern_type,
  principal,
  host,
  operation,
  permission,
}: Acl): URLSearchParams {
  return new URLSearchParams({ resource_type, resource_name, pattern_type, principal, host, operation, permission });
}

function DeleteAcl({ acl }: { readonly acl: Acl }) {
  const resource = `${formatWord(acl.resource_type).toLowerCase()} ${acl.pattern_type === 'PREFIXED' ? 'prefix ' : ''}${acl.resource_name}`;
  const rule = visible(
    `${acl.permission.toLowerCase()} ${acl.principal} to ${formatWord(acl.operation).toLowerCase()} on ${resource}`,
  );
  return (
    <ConfirmButton
      look="quiet"
      danger
      text="Delete"
      label={`Delete: ${rule}`}
      question="Delete this ACL?"
      onConfirm={() => send('DELETE', `${CLUSTER}/acls?${filterOf(acl)}`).then(() => 'Deleted the ACL.')}
    >
      The rule “{rule}” ends at once.{' '}
      {acl.permission === 'ALLOW'
        ? 'Clients that depend on it are rejected.'
        : 'Other ACLs may then allow what it denied.'}
    </ConfirmButton>
  );
}
