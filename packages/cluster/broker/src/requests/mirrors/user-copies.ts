/** The requests with which a mirror copies the SCRAM keys of users. */
import { base64Encode, counted, NO_ERROR, RequestError } from '@moldau/base';
import {
  ControllerService,
  type ExportUsersRequest,
  ExportUsersResponse,
  ImportedUser,
  type ImportUsersRequest,
  type ImportUsersResponse,
} from '@moldau/proto';
import type { UserCopyCaller } from '../../access/authorization/user-copy-rights.ts';
import { changeMetadata } from '../../controller-link/controller-requests.ts';
import { type Change, deniedOutcome, withAudit } from '../forwarding/forward.ts';
import type { Services } from '../services.ts';

const PRIVILEGED = deniedOutcome({
  code: 'POLICY_VIOLATION',
  message: 'This user or its team is named in super.users, users.export.principals or users.import.principals.',
});

/** A caller who knows the digest has the keys already. So its polls get none, and are not audited. @throws RequestError */
export function exportUsers(
  { userCopyRights, authorizer, requests, crypto }: Services,
  caller: UserCopyCaller,
  { knownDigest }: ExportUsersRequest,
): ExportUsersResponse {
  const access = userCopyRights.admit(caller, 'export');
  // Old metadata would make a mirror delete users, or bring back their old passwords.
  if (authorizer.metadataState() !== 'current')
    throw new RequestError('REQUEST_TIMED_OUT', 'no controller has confirmed the users of this broker; try again');
  const sorted = [...requests.image().credentials].sort(([left], [right]) => (left < right ? -1 : 1));
  const credentials = sorted.map(([, credential]) => credential);
  const digest = base64Encode(crypto.hash('sha-256', ExportUsersResponse.encode({ digest: '', credentials })));
  if (digest === knownDigest) return { digest, credentials: [] };
  const { size } = new Set(credentials.map(({ user }) => user));
  access.changed('exportUsers', `the keys of ${counted(size, 'user')}`, undefined);
  return { digest, credentials };
}

/** @throws RequestError */
export async function importUsers(
  services: Services,
  caller: UserCopyCaller,
  request: ImportUsersRequest,
): Promise<ImportUsersResponse> {
  const { userCopyRights: rights } = services;
  const access = rights.admit(caller, 'import');
  const send = async (): Promise<ImportUsersResponse> => {
    const users = request.users.filter(({ user }) => !rights.isPrivileged(user));
    const allowed = { ...request, users, needsPlaceholders: services.authorizer.policy.allowsIfNoAclFound };
    const response = await changeMetadata(services, ControllerService.importUsers, allowed);
    const refused = request.users
      .filter(({ user }) => rights.isPrivileged(user))
      .map(({ user }) => ImportedUser.create({ user, outcome: PRIVILEGED }));
    return { ...response, users: [...response.users, ...refused] };
  };
  return await withAudit(access, send, (response) => (request.validateOnly ? [] : changesOf(request, response)));
}

function changesOf({ users }: ImportUsersRequest, response: ImportUsersResponse | undefined): Change[] {
  const results = new Map(response?.users.map((each) => [each.user, each]));
  return users.flatMap(({ user, credentials }): Change[] => {
    const { outcome, isChanged } = results.get(user) ?? {};
    if (outcome?.errorCode === NO_ERROR && !isChanged) return [];
    return [{ action: 'importUsers', resource: `user ${user}: ${credentials.length > 0 ? 'set' : 'delete'}`, outcome }];
  });
}
