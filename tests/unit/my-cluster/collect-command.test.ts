/**
 * Runs the collecting command of "My cluster" in bash, with a fake /etc and stubs for ssh and every Proxmox VE
 * program.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { COLLECT_COMMAND } from '#my-cluster/collect-command.ts';
import { facts, importOrThrow } from './support.ts';

const SECRETS = [
  'key',
  'tn_api_key',
  'apikey',
  'API-KEY',
  'encryption-key',
  'keyring',
  'master-pubkey',
  'secret',
  'client_secret',
  'token',
  'api-token',
  'token_secret',
  'pool_token',
  'Password',
  'passwd',
  'chap_pass',
  'freenas_password',
  'passphrase',
  'pwd',
  'psk',
  'credentials',
  'comment',
]
  .map((name) => `\t${name} HIDDEN\n`)
  .join('');

const FILES: Readonly<Record<string, string>> = {
  'corosync.conf': `# password: HIDDEN
nodelist {
  node {
    name: keystone
    nodeid: 1
    quorum_votes: 1
    ring0_addr: 10.0.0.1
  }
  node {
    name: other
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
  node {
    name: away
    nodeid: 3
    ring0_addr: 10.0.0.3
  }
}
quorum {
  device {
    net {
      algorithm: ffsplit
      host: witness
    }
  }
}
totem {
  cluster_name: secret-lab
  key: HIDDEN
key: HIDDEN
  token: 10000 # HIDDEN
  token_coefficient: 125
}
`,
  'storage.cfg': `truenasplugin: keystore\n${SECRETS}\tcontent images\n\tshared 1\n
cifs: share\n\toptions username=backup,password=HIDDEN\n\tserver backup:HIDDEN@nas\n#\tpassword HIDDEN\n\tcontent backup\n
zfspool: tokens\n\tpool passwords/vm\n\tnodes keystone\n\tdisable\napi_key: HIDDEN\n`,
  'replication.cfg': `local: 100-0\n${SECRETS}\ttarget other\n\tschedule mon..fri 8:00\n`,
  'ha/resources.cfg': `vm: 100\n${SECRETS}\tstate started\n`,
  'ha/groups.cfg': `group: keys\n${SECRETS}\tnodes keystone\n`,
  'ha/rules.cfg': `node-affinity: home\n${SECRETS}\tnodes keystone:2\n\tresources vm:100\n`,
  'nodes/keystone/qemu-server/100.conf': `#root password HIDDEN
args: -object secret,id=s,data=HIDDEN
cipassword: HIDDEN
sshkeys: HIDDEN
name: keycloak
efidisk0: local-lvm:vm-100-disk-1
hookscript: local:snippets/hook.sh
net0: virtio=02:00:00:00:00:01,bridge=vmbr0
scsi0: keystore:vm-100-disk-0,size=8G
scsi1: iscsi://user%HIDDEN@10.0.0.5/iqn.2026-01.test:a/1,size=8G
scsi2: rbd:pool/disk:id=admin:key=HIDDEN==,size=8G
`,
  'nodes/keystone/lxc/101.conf':
    'hostname: passbolt\nenv: TOKEN=HIDDEN\nrootfs: tokens:subvol-101-disk-0,size=4G\nlxc.mount.entry: /dev/ttyS0 dev/ttyS0 none bind,pw=HIDDEN\n',
  'jobs.cfg': `vzdump: nightly\n${SECRETS}\tmailto HIDDEN\n\tschedule 21:00\n\tvmid 100\n\tstorage share`,
  'vzdump.cron':
    "0 2 * * 6 root PBS_PASSWORD='is HIDDEN' vzdump 101 --mailto HIDDEN --notes-template 'is HIDDEN' --storage share && curl ping/HIDDEN\n",
  'datacenter.cfg': 'http_proxy: http://user:HIDDEN@proxy\ncrs: ha=static\n',
  'ceph.conf': '[global]\n\tpublic_network = 10.0.0.0/24 # HIDDEN\n[client.admin]\n\tkey = HIDDEN\n',
  'nodes/other/ssh_known_hosts': '',
  '.members': `{
"nodename": "keystone",
"cluster": { "name": "secret-lab", "version": 3, "nodes": 3, "quorate": 1 },
"nodelist": {
  "keystone": { "id": 1, "online": 1, "ip": "192.0.2.1"},
  "away": { "id": 3, "online": 0},
  "other": { "id": 2, "online": 1, "ip": "192.0.2.2"}
  }
}
`,
  '../network/interfaces': `auto vmbr0
iface vmbr0 inet static
\taddress 10.0.0.1/24 # HIDDEN
\tbridge-ports eno1
\tpost-up ip route add 10.9.0.0/24 via 10.0.0.9 && echo HIDDEN
iface wlan0 inet manual
\twpa-psk HIDDEN
source interfaces.d/*`,
  '../network/interfaces.d/wg': 'iface wg0 inet manual\n\tpre-up wg set wg0 private-key <(echo HIDDEN)\n',
};

const PROGRAMS: Readonly<Record<string, string>> = {
  hostname: 'echo keystone',
  getent: 'echo "10.0.0.9 $2"',
  ssh: `echo "$*" >> "$ROOT/ssh.log"
case "$*" in *root@192.0.2.2*) ;; *) echo 'ssh: No route to host' >&2; exit 255;; esac
for command; do :; done; NODE=other exec bash -c "$command"`,
  pvecm: "printf 'Quorate: Yes\\nExpected votes: 4\\nTotal votes: 3\\n'",
  'ha-manager': 'echo quorum OK',
  pvesh: 'echo []',
  ceph: 'exit 1',
  pveversion: 'echo pve-manager/9.0.3/abc',
  qm: 'echo "vm 100 - unable to parse config: HIDDEN" >&2',
  pct: '',
  systemctl: "printf 'active\\ninactive\\nactive\\n'; exit 3",
  pvesr: '[ "$NODE" != other ] || exit 13',
  pvesm: 'echo "ignore config line: password HIDDEN" >&2; echo Name Type Status Total',
  zpool: 'echo The ZFS modules are not loaded. >&2; exit 1',
};

/** Runs the command in an interactive shell, and captures the shell's variables and functions before and after. */
function collect() {
  const root = mkdtempSync(join(tmpdir(), 'quorate-collect-'));
  const write = (name: string, text: string) => {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text, { mode: 0o755 });
  };
  try {
    for (const [name, text] of Object.entries(FILES)) write(`etc/pve/${name}`, text);
    for (const [name, text] of Object.entries(PROGRAMS)) write(`bin/${name}`, `#!/bin/sh\n${text}\n`);
    const state = (name: string) => `{ compgen -v; compgen -A function; set +o; pwd; } > ${name}\n`;
    const { stdout } = spawnSync('bash', ['--norc', '-i'], {
      input: `${state('warm-up')}${state('before')}${COLLECT_COMMAND.replaceAll('/etc/', `${root}/etc/`)}\n${state('after')}`,
      cwd: root,
      env: { PATH: `${root}/bin:${process.env.PATH}`, ROOT: root, HOME: root },
      encoding: 'utf8',
      // Keeps an interactive shell away from the terminal that runs the tests.
      detached: true,
    });
    const read = (name: string) => readFileSync(join(root, name), 'utf8').replaceAll(root, '');
    return {
      text: stdout.replaceAll(root, ''),
      ssh: read('ssh.log'),
      before: read('before'),
      after: read('after'),
    };
  } finally {
    rmSync(root, { recursive: true });
  }
}

let run: ReturnType<typeof collect>;
beforeAll(() => {
  run = collect();
});

it('prints no secret of any file or error message', () => {
  expect(run.text).toContain('==== Quorate: end ====');
  expect(run.text).not.toContain('HIDDEN');
});

it('leaves the variables and functions of the shell unchanged', () => {
  expect(run.after).toBe(run.before);
  expect(COLLECT_COMMAND).not.toContain('\t');
});

it('keeps what the report needs, even if its name looks like a secret', () => {
  const { text } = run;
  expect(facts(text)).toMatchObject({
    nodes: [{ name: 'keystone', id: 1, votes: 1, addresses: ['10.0.0.1'] }, {}, {}],
    qdevice: true,
    storages: [{ id: 'keystore', type: 'truenasplugin' }, { id: 'share' }, { id: 'tokens' }],
    replication: [{ id: '100-0', target: 'other', schedule: 'mon..fri 8:00' }],
  });
  const { paste, inventory } = importOrThrow(text);
  const { settings, storages, guests, rules, groups } = paste;
  expect(settings).toMatchObject({ clusterName: 'secret-lab', tokenMs: 10000, tokenCoefficientMs: 125 });
  expect(storages.get('tokens')).toMatchObject({ pool: 'passwords', holdsGuests: false });
  expect([...guests.values()].map(({ name }) => name)).toEqual(['keycloak', 'passbolt']);
  expect([rules.get(100)?.nodes, groups.get('keys')?.nodes]).toEqual([['keystone:2'], ['keystone']]);
  expect(inventory.guests).toMatchObject([
    { storages: expect.arrayContaining(['local-lvm']), bridges: ['vmbr0'], backups: ['share'] },
    { ties: [{ key: 'lxc.mount.entry' }], backups: ['share'] },
  ]);
  for (const line of [
    'key=removed,size=8G',
    'conf:args:\n',
    'hookscript: local:',
    'iface wg0',
    '10.0.0.9 witness',
    'via 10.0.0.9',
  ])
    expect(text).toContain(line);
});

it('connects as Proxmox VE does', () => {
  const [first, second] = run.ssh.split('\n');
  expect(first).toMatch(/BatchMode=yes.*HostKeyAlias=away.*=\/etc\/pve\/priv\/known_hosts.* root@away /);
  expect(second).toMatch(
    /ConnectTimeout.*HostKeyAlias=other.*nodes\/other\/ssh_known_hosts.* root@192.0.2.2 /,
  );
});

it('says which node is unreachable and which command failed', () => {
  const { flaws, nodes } = importOrThrow(run.text).inventory;
  expect(flaws?.filter(({ kind }) => kind !== 'unclear')).toMatchObject([
    { kind: 'failed', topic: 'ceph', text: 'ceph status' },
    { kind: 'failed', node: 'keystone', text: 'corosync-cfgtool -s' },
    { kind: 'unreachable', node: 'away' },
    { kind: 'failed', topic: 'replicationStatus', node: 'other', text: 'pvesr status' },
    { kind: 'failed', node: 'other', text: 'corosync-cfgtool -s' },
  ]);
  expect(nodes.map(({ stoppedUnits }) => stoppedUnits)).toEqual([['pve-ha-crm'], ['pve-ha-crm'], undefined]);
  expect(nodes.map(({ read }) => read?.includes('pools'))).toEqual([true, true, false]);
});

describe('a paste that is cut off', () => {
  const cuts = (text: string) => importOrThrow(text).inventory.flaws?.filter(({ kind }) => kind === 'cutOff');

  it('is noticed at either end', () => {
    expect(cuts(run.text.split('zfspool: tokens')[0] ?? '')).toMatchObject([{ topic: 'storages' }]);
    expect(cuts(run.text.slice(run.text.indexOf('zfspool: tokens')))).toMatchObject([{ line: 1 }]);
  });

  it('leaves the last guest unread', () => {
    const { guests } = importOrThrow(run.text.split('lxc.mount.entry')[0] ?? '').inventory;
    expect(guests.find(({ id }) => id === 101)?.isConfigRead).toBeUndefined();
  });

  it('is superseded by a complete one', () => {
    expect(cuts(`${run.text.split('lxc.mount.entry')[0]}\n${run.text}`)).toEqual([]);
  });
});
