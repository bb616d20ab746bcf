/** Tests `pveum`: users, roles and permissions as stored in user.cfg. */
import { describe, expect, it } from 'vitest';
import { allPrivileges, specialRoles } from '#shell/access/roles.ts';
import { formatUserConfig, readUserConfig } from '#shell/access/user-config.ts';
import { openShell } from '../../../support/shell.ts';

const CONFIG = `user:eva@pve:1:0:Eva::eva@example.org:Nachts%3A nein::
token:eva@pve!backup:0:0::
user:root@pam:1:0:::admin@example.org:::

group:admins:eva@pve:Leute:

pool:web:Seiten:100,101:vmdata:

role:Starter:VM.Audit,VM.PowerMgmt:

acl:0:/:@admins:PVEAuditor:
acl:1:/vms/100:eva@pve,eva@pve!backup:Starter:
`;

function cluster() {
  const { run, fault, advance } = openShell('pair');
  const pveum = (line: string, host = 'PMX1') => run(host, `pveum ${line}`);
  const pveumJson = (line: string) => JSON.parse(pveum(`${line} --output-format json`).stdout);
  return { run, fault, advance, said: pveum, given: pveumJson };
}

describe('user.cfg', () => {
  it('is written as it was read', () => {
    expect(formatUserConfig(readUserConfig(CONFIG))).toBe(CONFIG);
  });

  it('is written by commands, for all nodes', () => {
    const { run, said: pveum } = cluster();
    for (const line of [
      "user add eva@pve --comment 'Nachts: nein' --firstname Eva --email eva@example.org",
      'group add admins --comment Leute',
      'user modify eva@pve --groups admins',
      'pool add web --comment Seiten',
      'pool modify web --vms 100,101 --storage vmdata',
      'role add Starter --privs VM.PowerMgmt,VM.Audit',
      'acl modify /vms/100/ --users eva@pve --roles Starter',
      'acl modify / --groups admins --roles PVEAuditor --propagate 0',
      'user token add eva@pve backup --privsep 0',
      "aclmod /vms/100 --tokens 'eva@pve!backup' --roles Starter",
    ]) {
      expect(pveum(line), line).toMatchObject({ exitCode: 0, stderr: '' });
    }
    expect(run('PMX2', 'cat /etc/pve/user.cfg').stdout).toBe(CONFIG);
    expect(run('PMX2', 'cat /etc/pve/priv/token.cfg').stdout).toMatch(/^eva@pve!backup [\da-f-]{36}\n$/);
  });
});

describe('permissions', () => {
  it('are inherited along a path until overridden, and those of a user override those of groups', () => {
    const { said: pveum, given: pveumJson } = cluster();
    pveum('user add eva@pve');
    pveum('group add admins');
    pveum('user modify eva@pve --groups admins');
    pveum('acl modify / --groups admins --roles PVEAuditor');
    pveum('acl modify /vms --users eva@pve --roles PVETemplateUser');
    pveum('acl modify /vms/100 --users eva@pve --roles NoAccess');
    const found = pveumJson('user permissions eva@pve');
    expect(found['/storage']).toEqual(found['/']);
    expect(found['/vms']).toEqual({ 'VM.Audit': 1, 'VM.Clone': 1 });
    expect(found['/vms/100']).toBeUndefined();
    expect(pveum('user permissions eva@pve --path /vms').stdout).toContain(`│ /vms     │ VM.Audit (*) │
│          │ VM.Clone (*) │
└──────────┴──────────────┘
Permissions marked with '(*)' have the 'propagate' flag set.
`);
    pveum('acl delete /vms --users eva@pve --roles PVETemplateUser');
    expect(pveumJson('user permissions eva@pve')['/vms']).toEqual(found['/']);
  });

  it('of a token never exceed those of its user', () => {
    const { said: pveum, given: pveumJson } = cluster();
    pveum('user add eva@pve');
    pveum('acl modify /vms --users eva@pve --roles PVETemplateUser');
    pveum('user token add eva@pve own');
    expect(pveumJson('user token permissions eva@pve own')).toEqual({});
    pveum("acl modify /vms --tokens 'eva@pve!own' --roles PVEVMAdmin");
    expect(pveumJson('user token permissions eva@pve own')).toEqual({
      '/vms': { 'VM.Audit': 1, 'VM.Clone': 1 },
    });
  });

  it('are deleted with the user', () => {
    const { run, said: pveum } = cluster();
    pveum('user add eva@pve');
    pveum('user token add eva@pve own');
    pveum("acl modify / --users eva@pve --tokens 'eva@pve!own' --roles PVEAdmin");
    pveum('user delete eva@pve');
    expect(run('PMX1', 'cat /etc/pve/user.cfg').stdout).not.toContain('eva');
  });
});

describe('a guest that is deleted', () => {
  it('is removed from its pool and from the ACLs', () => {
    const { run, said: pveum } = cluster();
    run('PMX1', 'qm create 100');
    pveum('pool add web');
    pveum('pool modify web --vms 100');
    pveum('user add eva@pve');
    pveum('acl modify /vms/100 --users eva@pve --roles PVEVMAdmin');
    run('PMX1', 'qm destroy 100');
    expect(run('PMX1', 'cat /etc/pve/user.cfg').stdout).not.toContain('100');
  });
});

describe('roles', () => {
  it('depend on the release', () => {
    const nine = { pveVersion: '9.1.1/abc' };
    const seven = { pveVersion: '7.3-3/abc' };
    expect(specialRoles(nine).PVEVMUser?.join()).toBe(
      'VM.Audit,VM.Backup,VM.Config.CDROM,VM.Config.Cloudinit,VM.Console,VM.GuestAgent.Audit,VM.GuestAgent.FileRead,VM.GuestAgent.FileSystemMgmt,VM.GuestAgent.FileWrite,VM.PowerMgmt',
    );
    expect(specialRoles(nine).PVEAuditor).toContain('Mapping.Audit');
    expect(allPrivileges(nine)).not.toContain('VM.Monitor');
    expect(allPrivileges(seven)).toContain('VM.Monitor');
    expect(Object.keys(specialRoles(seven)).join()).not.toContain('Mapping');
  });
});

describe('pveum', () => {
  const { said: pveum, fault, advance } = cluster();
  const verify = (problem: string, usage: string) =>
    `400 Parameter verification failed.\n${problem}\npveum ${usage}\n`;

  it.each([
    ['user add root@pam', "create user failed: user 'root@pam' already exists\n"],
    [
      'user add eva',
      verify(
        "userid: invalid format - value 'eva' does not look like a valid user name",
        'user add <userid> [OPTIONS]',
      ),
    ],
    ['user modify root@pam --groups none', "update user failed: no such group 'none'\n"],
    ['role delete PVEAdmin', "auto-generated role 'PVEAdmin' cannot be deleted\n"],
    [
      'role add Some --privs VM.All',
      verify("privs: invalid format - invalid privilege 'VM.All'", 'role add <roleid> [OPTIONS]'),
    ],
    ['acl modify / --users eva@pve --roles PVEAdmin', "ACL update failed: user 'eva@pve' does not exist\n"],
    [
      'acl modify /vm --users root@pam --roles PVEAdmin',
      verify("path: invalid ACL path '/vm'", 'acl modify <path> --roles <string> [OPTIONS]'),
    ],
  ])('refuses %s', (line, stderr) => {
    expect(pveum(line)).toMatchObject({ exitCode: 255, stderr });
  });

  it('changes nothing without quorum', () => {
    fault({ kind: 'power-off', host: 'PMX2' });
    advance(10_000);
    expect(pveum('group add late').stderr).toBe(
      "create group failed: cfs-lock 'file-user_cfg' error: no quorum!\n",
    );
  });
});

describe('the options of a user', () => {
  const { run, said: pveum, given } = cluster();
  const canLogIn = (user: string, password = 'geheim1234') =>
    run('PMX2', [`pveum ticket ${user}`, password]).exitCode === 0;

  it('include a password, which is stored as a hash and works on every node', () => {
    expect(pveum('user add max@pve --password geheim1234').exitCode).toBe(0);
    expect(run('PMX1', 'cat /etc/pve/priv/shadow.cfg').stdout).toMatch(/^max:\$.+:\n$/);
    expect(run('PMX1', 'grep -r geheim1234 /etc').stdout).toBe('');
    expect([canLogIn('max@pve'), canLogIn('max@pve', 'wrong')]).toEqual([true, false]);
  });

  it('do not pass to a new user of the same name', () => {
    for (const name of ['old', 'other']) pveum(`user add ${name}@pve --password geheim1234`);
    pveum('user delete old@pve; pveum user add old@pve');
    expect([canLogIn('old@pve'), canLogIn('other@pve')]).toEqual([false, true]);
  });

  it.each([
    ['--enable 0', false],
    ['--expire 1', false],
    ['--expire 4000000000', true],
  ])('decide whether the user can log in: %s', (option, expected) => {
    pveum(`user delete ida@pve; pveum user add ida@pve --password geheim1234 ${option}`);
    expect(canLogIn('ida@pve')).toBe(expected);
  });

  it.each(['add new@pve', 'modify root@pam'])('are all stored by user %s', (words) => {
    const texts = { comment: 'c', email: 'e@example.org', firstname: 'f', lastname: 'l', keys: 'x' };
    const values = { ...texts, enable: 0, expire: 5, groups: 'staff' };
    const options = Object.entries(values).map(([name, value]) => `--${name} ${value}`);
    pveum(`group add staff; pveum user ${words} ${options.join(' ')}`);
    expect(given('user list --full')).toContainEqual(
      expect.objectContaining({ ...values, userid: words.split(' ')[1] }),
    );
  });
});

describe('the options of a realm', () => {
  const { run, said: pveum } = cluster();
  const LDAP = '--type ldap --server1 PMX2 --base_dn dc=example --user_attr uid';
  const password = () => run('PMX2', 'cat /etc/pve/priv/realm/corp.pw').stdout;

  it('include a bind password, which has a file of its own', () => {
    pveum(`realm add corp ${LDAP} --password one`);
    expect(password()).toBe('one');
    pveum('realm modify corp --password two; pveum realm modify corp --comment c');
    expect(password()).toBe('two');
    pveum('realm modify corp --delete password');
    expect(password()).toBe('');
    pveum('realm modify corp --password three; pveum realm delete corp');
    expect(password()).toBe('');
  });

  it('can ask for a connection, without which nothing is stored', () => {
    expect(pveum(`realm add far ${LDAP} --check-connection 1`).stderr).toBe(
      'add auth server failed: IO::Socket::INET: connect: Connection refused\n',
    );
    expect(pveum('realm list').stdout).not.toContain('far');
    expect(pveum('realm modify pve --check-connection 1').stderr).toContain("of type 'ldap' or 'ad'");
  });
});
