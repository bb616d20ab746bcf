/** `pveum`: users, groups, roles and permissions of Proxmox VE. */
import { withAliases } from '../../pve-cli/declaration.ts';
import { type ToolProgram, toolProgram } from '../../pve-cli/tool.ts';
import { aclCommands } from './acl.ts';
import { groupCommands } from './groups.ts';
import { poolCommands } from './pools.ts';
import { realmCommands } from './realms.ts';
import { sessionCommands } from './sessions.ts';
import { tokenCommands } from './tokens.ts';
import { userCommands } from './users.ts';

/** Maps older command names to the current ones, such as `useradd` to `user add`. */
const OLD_NAMES = Object.fromEntries(
  ['user', 'group', 'role', 'acl'].flatMap((what) => [
    ...(what === 'acl' ? [] : [[`${what}add`, `${what} add`]]),
    [`${what}mod`, `${what} modify`],
    [`${what}del`, `${what} delete`],
  ]),
);

export const pveum: ToolProgram = toolProgram(
  {
    name: 'pveum',
    commands: withAliases(
      [
        ...userCommands,
        ...tokenCommands,
        ...groupCommands,
        ...aclCommands,
        ...poolCommands,
        ...realmCommands,
        ...sessionCommands,
      ],
      OLD_NAMES,
    ),
  },
  {
    availability: { role: 'pve' },
    summary: { de: 'Benutzer, Rollen und Berechtigungen', en: 'Users, roles and permissions' },
    manual: `NAME
       pveum - who may do what in Proxmox VE

SYNOPSIS
       pveum user add USER@REALM [--comment TEXT] [--groups GROUP,...]
       pveum user list | modify | delete | permissions
       pveum user token add USER@REALM NAME [--privsep 0]
       pveum group add | modify | delete | list
       pveum role add ROLE --privs PRIVILEGE,...
       pveum role list
       pveum acl modify PATH --users USER@REALM --roles ROLE [--propagate 0]
       pveum acl delete PATH --users USER@REALM --roles ROLE
       pveum pool add | modify | delete | list
       pveum realm add NAME --type ldap --server1 HOST --base_dn DN --user_attr uid
       pveum passwd USER@REALM
       pveum ticket USER@REALM

DESCRIPTION
       A role is a set of privileges. acl modify gives it to users, groups or tokens at a path such as /vms/100, and with it
       at all paths below. What is set further down takes the place of what was set above.

       All of it lies in /etc/pve/user.cfg, for the whole cluster. Realm pve is Proxmox VE's own; users of pam have to
       exist on the nodes too. Second factors are set up in the web interface, which is not here.`,
  },
);
