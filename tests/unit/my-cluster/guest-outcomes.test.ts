import { describe, expect, it } from 'vitest';
import { gapsOf } from '#my-cluster/report/gaps.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { assumedSentences } from '#my-cluster/sentences/assumed-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { clusterOf, corosyncConf, rowsOf } from './support.ts';

const NOW = 'Tue Mar  3 10:00:00 2026';
const DEAD = 'old timestamp - dead?, Tue Mar  3 08:00:00 2026';
const STORAGES = 'dir: local\n\tpath /var/lib/vz\n\nzfspool: tank\n\tpool tank\n';

function status({ elm = `active, ${NOW}`, oak = `active, ${NOW}`, state = 'started' } = {}): string {
  const lrms = Object.entries({ ash: `active, ${NOW}`, elm, oak }).filter(([, lrm]) => lrm !== '');
  const lines = lrms.map(([node, lrm]) => `lrm ${node} (${lrm})`).join('\n');
  return `quorum OK\nmaster ash (active, ${NOW})\n${lines}\nservice vm:100 (elm, ${state})`;
}

const CONFIG = 'memory: 8192\nscsi0: tank:vm-100-disk-0,size=8G';
const OUTPUTS = {
  'cat /etc/pve/corosync.conf': corosyncConf(['elm', 'oak', 'ash'], 2),
  'ha-manager status': status(),
  'cat /etc/pve/storage.cfg': STORAGES,
  'cat /etc/pve/replication.cfg': 'local: 100-0\n\ttarget oak\n\nlocal: 100-1\n\ttarget ash',
  'qm config 100': CONFIG,
};

/** Three nodes with one replicated HA guest on `elm`. An undefined output leaves its command out. */
function clusterWith(outputs: Record<string, string | undefined>) {
  const parts = Object.entries({ ...OUTPUTS, ...outputs }).filter(([, output]) => output !== undefined);
  const hostOf = (command: string) => (command === 'ha-manager status' ? 'ash' : 'elm');
  return clusterOf(
    parts.map(([command, output]) => `root@${hostOf(command)}:~# ${command}\n${output}\n`).join(''),
  );
}

function reportOf(outputs: Record<string, string | undefined>) {
  const cluster = clusterWith(outputs);
  const rows = rowsOf(cluster);
  return {
    outcome: rows.find(({ failure }) => failure.id === 'node:elm')?.guests[0]?.outcome,
    codes: risksOf(cluster, rows).map(({ code }) => code),
  };
}

describe('the state of HA', () => {
  it.each(['fence', 'recovery'])('reports a guest in the state %s as a risk', (state) => {
    const risks = risksOf(clusterWith({ 'ha-manager status': status({ state }) }));
    expect(risks).toMatchObject([{ code: 'haRecovery', severity: 'critical' }]);
  });

  it('recovers a guest that is being migrated', () => {
    expect(reportOf({ 'ha-manager status': status({ state: 'migrate' }) }).outcome?.kind).toBe('back');
  });

  it('reports a node that the status omits as not checked', () => {
    const cluster = clusterWith({ 'ha-manager status': status({ oak: '' }) });
    expect(gapsOf(cluster, [])).toContainEqual({ kind: 'lrm', nodes: ['oak'] });
  });

  it('takes a node as online if its started guest was not fenced long after its LRM stopped', () => {
    const { nodes } = clusterWith({ 'ha-manager status': status({ elm: DEAD }) }).inventory;
    expect(nodes[0]).toMatchObject({ lrm: 'stopped', isOffline: undefined });
  });

  it('lists it as an assumption that a node with a dead LRM is offline', () => {
    const cluster = clusterWith({ 'ha-manager status': status({ oak: DEAD }) });
    expect(assumedSentences(myClusterTexts('en'), cluster)).toContainEqual(
      expect.stringMatching(/count as offline.*oak/),
    );
  });

  it('names the stopped LRM of the target as the reason', () => {
    const { outcome } = reportOf({
      'ha-manager status': status({ oak: `restart mode, ${NOW}` }),
      'cat /etc/pve/ha/rules.cfg': 'node-affinity: pair\n\tnodes elm,oak\n\tresources vm:100',
    });
    expect(outcome).toMatchObject({ kind: 'down', reason: 'noLrm', node: 'oak' });
  });

  it('reads the verbose status', () => {
    const json = '{\n   "quorum" : {\n      "node" : "ash",\n      "quorate" : "1"\n   }\n}';
    const { inventory } = clusterWith({
      'ha-manager status': undefined,
      'ha-manager status --verbose': `${status()}\nfull cluster state:\n${json}`,
    });
    expect([inventory.read?.includes('haStatus'), inventory.flaws]).toEqual([true, undefined]);
  });

  it('keeps a guest in the table that HA is about to start again', () => {
    expect(reportOf({ 'qm list': '100 erp stopped 8192 8.00 0' }).outcome?.kind).toBe('back');
  });

  it('cannot tell whether a guest is in a group without resources.cfg', () => {
    const { outcome } = reportOf({
      'cat /etc/pve/ha/groups.cfg': 'group: home\n\tnodes elm\n\trestricted 1',
    });
    expect(outcome).toEqual({ kind: 'unknown', doubt: 'group' });
  });
});

describe('the choice of a node', () => {
  it('cannot tell where a guest goes that avoids a resource which the text does not show', () => {
    const { outcome } = reportOf({
      'ha-manager status': undefined,
      'ha-manager status | grep -v ct:': status(),
      'cat /etc/pve/ha/rules.cfg': 'resource-affinity: apart\n\taffinity negative\n\tresources ct:200,vm:100',
    });
    expect(outcome).toEqual({ kind: 'unknown', doubt: 'group' });
  });

  it.each([
    [1, 'back'],
    [0, 'down'],
  ])('with max_relocate %i, leaves a guest %s that is too large for its first target', (count, kind) => {
    const { outcome } = reportOf({
      'cat /etc/pve/ha/resources.cfg': `vm: 100\n\tmax_relocate ${count}`,
      'cat /etc/pve/ha/groups.cfg': '',
      'cat /etc/pve/ha/rules.cfg': '',
      'pvesh get /nodes': JSON.stringify([
        { id: 'node/ash', type: 'node', node: 'ash', maxmem: 2 ** 32, mem: 2 ** 30 },
      ]),
    });
    expect(outcome?.kind).toBe(kind);
  });
});

describe('the requirements of a guest', () => {
  it('reports a job that pvesr status omits as not checked', () => {
    const gaps = gapsOf(
      clusterWith({ 'pvesr status': 'JobID Enabled Target LastSync NextSync Duration FailCount State' }),
      [],
    );
    expect(gaps).toContainEqual({ kind: 'replicas', guests: [expect.objectContaining({ id: 100 })] });
  });

  it.each([
    ['online', ['oak']],
    ['unknown', undefined],
  ])('judges a storage without a state on a node that is %s', (state, inactiveOn) => {
    const rows = [
      { id: 'node/oak', type: 'node', node: 'oak', status: state },
      {
        id: 'storage/oak/tank',
        type: 'storage',
        node: 'oak',
        storage: 'tank',
        plugintype: 'zfspool',
        status: 'unknown',
      },
    ];
    const { inventory } = clusterWith({ 'pvesh get /cluster/resources': JSON.stringify(rows) });
    expect(inventory.storages.find(({ id }) => id === 'tank')?.inactiveOn).toEqual(inactiveOn);
  });

  it.each(['Yes local/NODE - pending 1.0 9 no space', 'No local/NODE - - - 0 OK'])(
    'has no replica from the job %s',
    (row) => {
      const rows = ['oak', 'ash'].map((node, at) => `100-${at} ${row.replace('NODE', node)}`);
      const { outcome } = reportOf({ 'pvesr status': rows.join('\n') });
      expect(outcome).toMatchObject({ kind: 'down', reason: 'noDisk', isOnlyCopy: true });
    },
  );

  it.each([
    ['lvmthin: data\n\tvgname fast', 'local'],
    ['dir: data\n\tpath /var/lib/vz', 'local'],
    ['lvm: data\n\tvgname pve', 'local'],
    ['lvm: data\n\tvgname san', 'external'],
    ['dir: data\n\tpath /mnt/san', 'external'],
  ])('classifies %j with `shared 1` as %s', (section, kind) => {
    const { inventory } = clusterWith({
      'cat /etc/pve/storage.cfg': `${STORAGES}\n${section}\n\tcontent images\n\tshared 1`,
    });
    expect(inventory.storages.find(({ id }) => id === 'data')?.kind).toBe(kind);
  });

  it('reads grep over the files of the current folder', () => {
    const { inventory } = clusterWith({
      'qm config 100': undefined,
      'grep usb *.conf': '100.conf:usb0: host=1-2',
    });
    expect(inventory.guests[0]?.ties).toMatchObject([{ kind: 'usb' }]);
  });

  it('reports a VM that has halted with an error', () => {
    const { inventory } = clusterWith({ 'qm list --full': '100 erp io-error 8192 8.00 4711' });
    expect(inventory.guests[0]).toMatchObject({ id: 100, halted: 'io-error' });
  });

  it.each([
    { 'cat /etc/pve/replication.cfg': undefined },
    { 'cat /etc/pve/corosync.conf': undefined },
    { 'cat /etc/pve/replication.cfg': 'local: 100-0\n\ttarget oak' },
  ])('reports a local ISO image and too little RAM even if other facts are unknown (%#)', (outputs) => {
    const nodes = ['elm', 'oak', 'ash'].map((node) => ({
      id: `node/${node}`,
      type: 'node',
      node,
      maxmem: 2 ** 34,
      mem: 2 ** 34 - 2 ** 30,
    }));
    const { codes } = reportOf({
      ...outputs,
      'qm config 100': `${CONFIG}\nide2: local:iso/a.iso,media=cdrom`,
      'pvesh get /nodes --output-format json': JSON.stringify(nodes),
    });
    expect(codes).toEqual(expect.arrayContaining(['localIso', 'memory']));
  });

  it('reports a USB device although it is unknown whether there is a replica', () => {
    const { codes } = reportOf({
      'cat /etc/pve/replication.cfg': undefined,
      'qm config 100': `${CONFIG}\nusb0: host=1-2`,
    });
    expect(codes).toContain('usbDevice');
  });
});

describe('backups', () => {
  const backupRisks = (storage: string, config: string) =>
    risksOf(
      clusterWith({
        'cat /etc/pve/storage.cfg': `${STORAGES}\npbs: vault\n\tserver 10.0.0.9`,
        'cat /etc/pve/jobs.cfg': `vzdump: daily\n\tschedule 21:00\n\tall 1\n\tstorage ${storage}`,
        'qm config 100': config,
      }),
    ).map(({ code, severity }) => `${code} ${severity}`);

  it.each([
    ['vault', CONFIG, []],
    ['removed', CONFIG, ['noBackup warning']],
    ['vault', `${CONFIG},backup=0`, ['unsavedDisk warning']],
    ['vault', `${CONFIG}\nscsi1: tank:vm-100-disk-1,backup=0`, ['unsavedDisk note']],
  ])('judges a job to %s for %j', (storage, config, risks) => {
    expect(backupRisks(storage, config)).toEqual(risks);
  });
});
