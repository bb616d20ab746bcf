/** Privileges of Proxmox VE, and the roles that every cluster has (`PVE::AccessControl`). */
import type { OsHost } from '#simulator/os/types.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';

/** The lowest role level that has a privilege. `root` is reserved for the Administrator role. */
type Level = 'root' | 'admin' | 'user' | 'audit';

interface ReleaseRange {
  /** The first release with the privilege; `until` is the first without it. */
  readonly since?: string;
  readonly until?: string;
}

type Group = Readonly<Partial<Record<Level, string>>>;

const GROUPS: Readonly<Record<string, Group>> = {
  VM: {
    admin: `Config.Disk Config.CPU Config.Memory Config.Network Config.HWType Config.Options Allocate Clone
      GuestAgent.Unrestricted Migrate Monitor Replicate Snapshot Snapshot.Rollback`,
    user: `Config.CDROM Config.Cloudinit Console Backup GuestAgent.FileRead GuestAgent.FileSystemMgmt
      GuestAgent.FileWrite PowerMgmt`,
    audit: 'Audit GuestAgent.Audit',
  },
  Sys: { root: 'PowerMgmt Modify Incoming AccessNetwork', admin: 'Console Syslog', audit: 'Audit' },
  Datastore: { admin: 'Allocate AllocateTemplate', user: 'AllocateSpace', audit: 'Audit' },
  SDN: { admin: 'Allocate', user: 'Use', audit: 'Audit' },
  User: { root: 'Realm.Allocate', admin: 'User.Modify Group.Allocate Realm.AllocateUser' },
  Pool: { admin: 'Allocate', user: 'Audit', audit: 'Audit' },
  Mapping: { admin: 'Modify', user: 'Use', audit: 'Audit' },
};

const RELEASE_RANGES: readonly (readonly [RegExp, ReleaseRange])[] = [
  [/^VM\.Monitor$/, { until: '9' }],
  [/^(?:VM\.(?:GuestAgent\..*|Replicate)|Sys\.AccessNetwork)$/, { since: '9' }],
  [/^(?:Mapping\..*|SDN\.Use)$/, { since: '8' }],
];

/** A node's release, in the form that `isPveAtLeast` takes. */
type Node = Pick<OsHost, 'pveVersion'> | undefined;

function exists(os: Node, privilege: string): boolean {
  const { since, until } = RELEASE_RANGES.find(([pattern]) => pattern.test(privilege))?.[1] ?? {};
  return (
    (since === undefined || isPveAtLeast(os, since)) && (until === undefined || !isPveAtLeast(os, until))
  );
}

function privilegesOf(os: Node, name: string, levels: readonly Level[]): readonly string[] {
  return levels
    .flatMap((level) => GROUPS[name]?.[level]?.split(/\s+/) ?? [])
    .map((word) => (name === 'User' ? word : `${name}.${word}`))
    .filter((privilege) => exists(os, privilege));
}

const EVERY: readonly Level[] = ['root', 'admin', 'user', 'audit'];

/** All privileges of the node's release, sorted. */
export function allPrivileges(os: Node): readonly string[] {
  const grouped = Object.keys(GROUPS).flatMap((name) => privilegesOf(os, name, EVERY));
  return [...new Set([...grouped, 'Permissions.Modify'])].sort();
}

/** The built-in, read-only roles with their privileges. */
export function specialRoles(os: Node): Readonly<Record<string, readonly string[]>> {
  const names = Object.keys(GROUPS);
  const given = (levels: readonly Level[]) => names.flatMap((name) => privilegesOf(os, name, levels));
  const roles: Record<string, readonly string[]> = {
    NoAccess: [],
    Administrator: allPrivileges(os),
    PVEAdmin: given(['admin', 'user', 'audit']).filter((privilege) => privilege !== 'Mapping.Modify'),
    PVEAuditor: given(['audit']),
    PVETemplateUser: ['VM.Audit', 'VM.Clone'],
  };
  for (const name of names) {
    const admin = privilegesOf(os, name, ['admin', 'user', 'audit']);
    if (admin.length > 0) roles[`PVE${name}Admin`] = admin;
    if (privilegesOf(os, name, ['user']).length > 0)
      roles[`PVE${name}User`] = privilegesOf(os, name, ['user', 'audit']);
  }
  return Object.fromEntries(
    Object.entries(roles).map(([role, privileges]) => [role, [...new Set(privileges)].sort()]),
  );
}
