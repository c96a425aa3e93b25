// ACLs and filters with the field names and numbers of the Kafka protocol. An unknown number becomes `unspecified`.

import type { AclFilter } from './gen/controller-v1.ts';
import {
  type Acl,
  aclOperationCodec,
  aclPatternTypeCodec,
  aclPermissionCodec,
  aclResourceTypeCodec,
} from './gen/metadata-v1.ts';

export interface KafkaAcl {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly patternType: number;
  readonly principal: string;
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

export interface KafkaAclFilter {
  readonly resourceTypeFilter: number;
  readonly resourceNameFilter: string | null;
  readonly patternTypeFilter: number;
  readonly principalFilter: string | null;
  readonly hostFilter: string | null;
  readonly operation: number;
  readonly permissionType: number;
}

export function aclFromKafka(acl: KafkaAcl): Acl {
  return {
    resourceType: aclResourceTypeCodec.name(acl.resourceType),
    resourceName: acl.resourceName,
    patternType: aclPatternTypeCodec.name(acl.patternType),
    principal: acl.principal,
    host: acl.host,
    operation: aclOperationCodec.name(acl.operation),
    permission: aclPermissionCodec.name(acl.permissionType),
  };
}

export function aclToKafka(acl: Acl): KafkaAcl {
  return {
    resourceType: aclResourceTypeCodec.number(acl.resourceType),
    resourceName: acl.resourceName,
    patternType: aclPatternTypeCodec.number(acl.patternType),
    principal: acl.principal,
    host: acl.host,
    operation: aclOperationCodec.number(acl.operation),
    permissionType: aclPermissionCodec.number(acl.permission),
  };
}

export function aclFilterFromKafka(filter: KafkaAclFilter): AclFilter {
  return {
    resourceType: aclResourceTypeCodec.name(filter.resourceTypeFilter),
    resourceName: filter.resourceNameFilter ?? undefined,
    patternType: aclPatternTypeCodec.name(filter.patternTypeFilter),
    principal: filter.principalFilter ?? undefined,
    host: filter.hostFilter ?? undefined,
    operation: aclOperationCodec.name(filter.operation),
    permission: aclPermissionCodec.name(filter.permissionType),
  };
}

export function aclFilterToKafka(filter: AclFilter): KafkaAclFilter {
  return {
    resourceTypeFilter: aclResourceTypeCodec.number(filter.resourceType),
    resourceNameFilter: filter.resourceName ?? null,
    patternTypeFilter: aclPatternTypeCodec.number(filter.patternType),
    principalFilter: filter.principal ?? null,
    hostFilter: filter.host ?? null,
    operation: aclOperationCodec.number(filter.operation),
    permissionType: aclPermissionCodec.number(filter.permission),
  };
}
