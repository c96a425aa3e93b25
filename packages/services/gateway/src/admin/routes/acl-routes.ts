import { z } from '@hono/zod-openapi';
import { accessRule, aclsApplyingTo } from '@moldau/admin-plans';
import { aclSlip } from '@moldau/base';
import type { Acl, AclFilter as Filter } from '@moldau/client';
import type { Route } from '../../app/route.ts';
import { adminRoute } from '../admin-route.ts';
import { fromConstant, toConstant } from '../constant-case.ts';
import type { Links } from '../links.ts';
import { AccessData, AccessQuery, AclData, AclFilter, CreateAclRequest } from '../shapes/access.ts';
import { listOf } from '../shapes/resource.ts';

export function aclRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'get',
        path: '/acls',
        id: 'listAcls',
        summary: 'List the ACLs that a filter selects',
        query: AclFilter.partial().extend({
          applies_to: z
            .string()
            .optional()
            .openapi({ description: 'A principal: its ACLs, those of its teams, and those for all.' }),
        }),
        response: listOf(AclData),
      },
      async ({ admin, call, links, query }) => {
        const acls = await (query.applies_to === undefined
          ? admin.describeAcls(filterOf(query), call)
          : aclsApplyingTo(admin, query.applies_to, filterOf(query), call));
        return links.list(
          'Acl',
          acls.map((acl) => aclData(links, acl)),
        );
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: '/acls',
        id: 'createAcl',
        summary: 'Create an ACL',
        body: CreateAclRequest,
        creates: true,
        subject: ({ body }) => body,
      },
      ({ admin, call, body }) => admin.createAcls([aclOf(body)], call),
    ),
    adminRoute(
      {
        method: 'post',
        path: '/acls:batch',
        id: 'createAcls',
        summary: 'Create several ACLs',
        body: z.strictObject({ data: z.array(CreateAclRequest).min(1) }),
        creates: true,
        subject: ({ body }) => body.data,
      },
      ({ admin, call, body }) => admin.createAcls(body.data.map(aclOf), call),
    ),
    adminRoute(
      {
        method: 'delete',
        path: '/acls',
        id: 'deleteAcls',
        summary: 'Delete the ACLs that a filter selects',
        query: AclFilter,
        response: z.object({ data: z.array(AclData) }),
        subject: ({ query }) => query,
      },
      async ({ admin, call, links, query }) => ({
        data: (await admin.deleteAcls([filterOf(query)], call)).map((acl) => aclData(links, acl)),
      }),
    ),
    adminRoute(
      {
        method: 'get',
        path: '/access',
        id: 'checkAccess',
        summary: 'Show whether a principal may do an operation, and why',
        query: AccessQuery,
        response: AccessData,
      },
      async ({ admin, call, query }) => {
        const resource = { resourceType: fromConstant(query.resource_type), resourceName: query.resource_name ?? '' };
        const check = {
          ...resource,
          principal: query.principal ?? '',
          operation: fromConstant(query.operation),
          host: query.host,
        };
        const { allowed, reason, acl, host } = await admin.checkAccess(check, call);
        return {
          is_allowed: allowed,
          reason,
          message: accessRule({ allowed, reason, acl }),
          acl: acl === undefined ? null : fieldsOf(acl),
          host,
        };
      },
    ),
  ];
}

function aclOf(fields: CreateAclRequest): Acl {
  return {
    resourceType: fromConstant(fields.resource_type),
    resourceName: fields.resource_name,
    patternType: fromConstant(fields.pattern_type),
    principal: fields.principal,
    host: fields.host,
    operation: fromConstant(fields.operation),
    permission: fromConstant(fields.permission),
  };
}

function filterOf(query: z.infer<ReturnType<typeof AclFilter.partial>>): Filter {
  const { resource_type = 'ANY', pattern_type = 'ANY', operation = 'ANY', permission = 'ANY' } = query;
  return {
    resourceType: resource_type === 'ANY' ? undefined : fromConstant(resource_type),
    resourceName: query.resource_name,
    patternType: pattern_type === 'ANY' ? undefined : fromConstant(pattern_type),
    principal: query.principal,
    host: query.host,
    operation: operation === 'ANY' ? undefined : fromConstant(operation),
    permission: permission === 'ANY' ? undefined : fromConstant(permission),
  };
}

function fieldsOf(acl: Acl): CreateAclRequest {
  const { shape } = CreateAclRequest;
  return {
    resource_type: toConstant(shape.resource_type, acl.resourceType),
    resource_name: acl.resourceName,
    pattern_type: toConstant(shape.pattern_type, acl.patternType),
    principal: acl.principal,
    host: acl.host,
    operation: toConstant(shape.operation, acl.operation),
    permission: toConstant(shape.permission, acl.permission),
  };
}

function aclData(links: Links, acl: Acl): AclData {
  const fields = fieldsOf(acl);
  const self = `${links.url(['acls'])}?${new URLSearchParams(fields)}`;
  return {
    kind: 'KafkaAcl',
    metadata: { self },
    cluster_id: links.clusterId,
    ...fields,
    problem: aclSlip(acl, { hasOtherTypes: true }),
  };
}
