/** Situations that show in several outputs at once. */
import { describe, expect, it } from 'vitest';
import { END } from './entries.ts';
import { ONE_LINK } from './register-node.ts';
import { type Edit, objectionsTo, reportOf, soundText } from './sound-clusters.ts';

const append = (where: string, ...lines: string[]): Edit => [where, END, `${lines.join('\n')}\n`];
const resource = (fields: object): Edit => ['pvesh', '[', `[${JSON.stringify(fields)},`];
const unplugged = (port: string): Edit =>
  append('pve2 ip link', `9: ${port}: <NO-CARRIER,BROADCAST,MULTICAST,UP>`);

/** Adds a VM that is switched off and not managed by HA. */
function idleVm(status: string, template: number, ...settings: string[]): Edit[] {
  const lines = ['memory: 2048', 'name: spare', 'scsi0: guests:vm-900-disk-0,size=8G', ...settings];
  return [
    append('grep', ...lines.map((line) => `/etc/pve/nodes/pve1/qemu-server/900.conf:${line}`)),
    append(
      'pve1 qm list',
      `       900 spare                ${status === 'stopped' ? status : 'running'}    2048               8.00 0`,
    ),
    resource({ id: 'qemu/900', name: 'spare', node: 'pve1', status, template, type: 'qemu', vmid: 900 }),
  ];
}

/** Moves VM 100 to a bridge that carries nothing else. */
const ownBridge = (port: string): Edit[] => [
  append('interfaces', 'auto vmbr1', 'iface vmbr1 inet manual', `\tbridge-ports ${port}`),
  ['grep', 'vmbr0,tag=20', 'vmbr1'],
];

const containerUsing = (gib: number): Edit[] => [
  ['grep', 'memory: 2048', 'memory: 61440'],
  ['pvesh', /"maxmem":2147483648,"mem":\d+/, `"maxmem":${60 * 2 ** 30},"mem":${gib * 2 ** 30}`],
];

const DISABLED = 'extra             dir   disabled               0               0               0      N/A';

const NOISE: Readonly<Record<string, readonly Edit[]>> = {
  'no change': [],
  'a running backup': [
    ['grep', /(.*200.conf:)memory/, '$1lock: backup\n$&'],
    ['pct list', 'running          ', 'running    backup'],
    ['pvesh', '"id":"lxc/200",', '$&"lock":"backup",'],
  ],
  'a stopped VM': idleVm('stopped', 0),
  'a template': idleVm('stopped', 1, 'template: 1'),
  'a template that is started for its backup': idleVm('prelaunch', 1, 'lock: backup', 'template: 1'),
  'a VM that HA keeps stopped': [
    ['resources.cfg', '101\n\tstate started', '101\n\tstate stopped'],
    ['ha-manager', 'pve2, started', 'pve2, stopped'],
    ['pve2 qm list', 'running', 'stopped'],
    ['pvesh', /started(","id":"qemu\/101".*?)running/, 'stopped$1stopped'],
  ],
  'a storage that is restricted to another node': [
    append('storage.cfg', 'dir: extra', '\tpath /rpool/extra', '\tcontent images', '\tnodes pve1'),
    append('pvesm', DISABLED),
    ['pve1 pvesm', /disabled.*/, 'active 838860800 209715200 629145600 25.00%'],
  ],
  'a disabled storage that nothing uses': [
    append('storage.cfg', 'dir: extra', '\tdisable', '\tpath /mnt/extra', '\tcontent images'),
    append('pvesm', DISABLED),
  ],
  'a resource pool': [resource({ id: '/pool/prod', pool: 'prod', type: 'pool' })],
  'a disabled second backup job': [
    append('jobs.cfg', 'vzdump: old', '\tschedule 2020-01-01', '\tall 1', '\tenabled 0', '\tstorage local'),
  ],
  'an unused bridge without carrier': [
    ...ownBridge('nic9').slice(0, 1),
    unplugged('nic9'),
    unplugged('vmbr1'),
  ],
  'a guest bridge with one port': ownBridge('nic9'),
  'a load-balancing bond beside a dedicated corosync link': [['interfaces', 'active-backup', 'balance-xor']],
  'a container that uses little of a high RAM limit': containerUsing(1),
};

const FLAWS: Readonly<Record<string, readonly Edit[]>> = {
  'the only port of a guest bridge is unplugged on the target': [...ownBridge('nic9'), unplugged('nic9')],
  'the port below the VLAN of a guest bridge is unplugged': [...ownBridge('nic9.30'), unplugged('nic9')],
  'a guest bridge has no port on the target': [
    ...ownBridge('nic9'),
    ['pve2 cat', 'ports nic9', 'ports none'],
  ],
  'a container uses more RAM than the target has free': containerUsing(50),
  'the name of the QDevice resolves to a container': [
    ['corosync.conf', '192.0.2.40', 'vote.example.com'],
    append('getent', 'root@pve1:~# getent hosts vote.example.com', '192.0.2.80      vote.example.com'),
  ],
};

describe.each(['pair', 'ceph'] as const)('the sound cluster %s', (name) => {
  it.each(Object.entries(NOISE))('is "ok" with %s', (_, edits) => {
    expect(objectionsTo(soundText(name, ...edits))).toBe('');
  });
});

describe('the verdict is "risks"', () => {
  it.each(Object.entries(FLAWS))('if %s', (_, edits) => {
    expect(reportOf(soundText('pair', ...edits)).verdict).toBe('risks');
  });

  it('if the only corosync link shares a bond with Ceph', () => {
    const text = soundText('ceph', ...ONE_LINK, ['ceph.conf', /10\.2\.0/g, '192.0.2']);
    expect(reportOf(text).verdict).toBe('risks');
  });
});

describe('a QDevice in a container', () => {
  it('fails with the node of that container', () => {
    const { rows } = reportOf(soundText('pair', ['corosync.conf', '192.0.2.40', '192.0.2.80']));
    const hasLost = (id: string): boolean =>
      rows.some(({ failure, impact }) => failure.id === id && impact.quorum === 'lost');
    expect(['node:pve1', 'node:pve2'].filter(hasLost)).toEqual(['node:pve1']);
  });
});

describe('shared storage', () => {
  it.each([
    ['nfs', 'fullPool', ['pve2 pvesm', /^(guests.*active).*/m, '$1 2097152000 2097152000 0 100.00%']],
    ['nfs', 'localBackup', ['storage.cfg', /pbs: pbs\n.*/, 'nfs: pbs\n\tserver 10.2.0.50']],
    ['nfs', 'localBackup', ['getent', '192.0.2.30', '10.2.0.50']],
    ['nfs', 'servedStorage', ['storage.cfg', '10.2.0.50', '192.0.2.80']],
    ['san', 'inactiveStorage', ['pve2 pvesm', /^(san.*) active/m, '$1 inactive']],
    ['san', 'linkDown', unplugged('nic3')],
    ['san', 'linkDown', unplugged('nic4')],
  ] as const)('on %s gets the risk %s after %j', (name, code, edit) => {
    expect(objectionsTo(soundText(name))).not.toContain(code);
    expect(objectionsTo(soundText(name, edit))).toContain(code);
  });

  it('is not critical on a SAN with two paths', () => {
    expect(reportOf(soundText('san')).risks.filter(({ severity }) => severity === 'critical')).toEqual([]);
  });

  it('is "ok" on Ceph in a routed full mesh', () => {
    const edits = [1, 2, 3].map((own): Edit => {
      const ports = [1, 2, 3]
        .filter((peer) => peer !== own)
        .map(
          (peer, at) => `auto nic${at + 3}
iface nic${at + 3} inet static
\taddress 10.2.0.1${own}/24
\tup ip route add 10.2.0.1${peer}/32 dev nic${at + 3}`,
        );
      return [`pve${own} cat /etc/network`, /auto nic3[\s\S]*802\.3ad/, ports.join('\n')];
    });
    expect(objectionsTo(soundText('ceph', ...edits))).toBe('');
  });
});
