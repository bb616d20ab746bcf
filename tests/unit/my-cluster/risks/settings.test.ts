/** Releases, caches, backup schedules, stray disks and excerpts, from the pasted text to the report's sentences. */
import { describe, expect, it } from 'vitest';
import { neverChecked } from '#my-cluster/sentences/never-checked.ts';
import { riskText } from '#my-cluster/sentences/risk-text.ts';
import { rowText } from '#my-cluster/sentences/row-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import type { ClusterName } from '../fields/designs.ts';
import { type Edit, reportOf, soundText } from '../fields/sound-clusters.ts';
import { clusterOf } from '../support.ts';
import { release, setting } from './troubles.ts';

const english = myClusterTexts('en');

function report(text: string) {
  const { risks, rows, verdict } = reportOf(text);
  const cluster = clusterOf(text);
  const serious = risks.filter(({ code, severity }) => severity !== 'note' && code !== 'externalStorage');
  const row = rows.find(({ failure }) => failure.id === 'node:pve1');
  for (const risk of risks)
    expect(JSON.stringify(Object.values(riskText(myClusterTexts('de'), cluster, risk)))).not.toMatch(
      /\{\w+\}|NaN/,
    );
  const texts = serious.map((risk) => riskText(english, cluster, risk));
  return {
    verdict,
    codes: serious.map(({ code, severity }) => (severity === 'critical' ? `${code}!` : code)),
    words: texts.map(({ title, why, fix }) => `${title}. ${why} ${fix}`.replaceAll('\u00A0', ' ')).join('\n'),
    lines: texts.flatMap(({ commands }) => commands.map(({ node, line }) => `${node}# ${line}`)),
    outcome: row?.guests.find(({ id }) => id === 100)?.outcome,
    loss: row && rowText(english, cluster.inventory, row).loss,
  };
}

const edited = (name: ClusterName, ...edits: Edit[]) => report(soundText(name, ...edits));

it('lists the usual causes of a failed failover that are never checked', () => {
  expect(neverChecked(english).join()).toMatch(
    /clocks.*MTU.*migration traffic.*firewall.*watchdog.*CPU models/,
  );
});

describe('a VM whose failover node is older', () => {
  it.each([
    ['9.2', '8.4', 'q35', 'back'],
    ['9.2', '8.4', 'pc-q35-9.2+pve1', 'back'],
    ['9.2', '8.4', 'pc-q35-10.1', 'down'],
    ['9.2', '9.0', 'type=pc-i440fx-11.0,viommu=virtio', 'down'],
    ['9.2', '9.1', 'pc-q35-11.0', 'unknown'],
    ['8.4', '9.2', 'pc-q35-9.2', 'back'],
    ['9.3', '9.2', 'pc-q35-11.0', 'back'],
    ['9.3', '9.2', 'pc-q35-11.1', 'unknown'],
    ['9.3', '9.1', 'pc-q35-11.1', 'down'],
  ])('from %s to %s with %s: %s', (home, target, machine, kind) => {
    const edits = [release('pve1', home), release('pve2', target)].filter(([, , to]) => !to.endsWith('8.4'));
    const { codes, outcome, words } = edited('pair', ...edits, setting(100, `machine: ${machine}`));
    expect(outcome?.kind).toBe(kind);
    expect(codes).toEqual(kind === 'back' ? ['mixedReleases'] : ['newMachine', 'mixedReleases']);
    expect(words).toContain(`${home} on pve1, ${target} on pve2`);
  });
});

describe('writes that are confirmed too early', () => {
  const cache = (mode: string): Edit => ['grep -H', /100-disk-0[.\w]*/, `$&,cache=${mode}`];

  it.each<ClusterName>(['pair', 'ceph', 'nfs', 'san'])('are lost with cache=unsafe on %s', (name) => {
    expect(edited(name, cache('unsafe'))).toMatchObject({
      codes: ['unsafeCache'],
      loss: expect.stringContaining('cache=unsafe'),
    });
  });

  it('do not occur with cache=writeback', () => {
    expect(edited('ceph', cache('writeback'))).toMatchObject({ verdict: 'ok', loss: 'none' });
  });

  it.each([
    'zfs get sync\nNAME PROPERTY VALUE SOURCE\nrpool sync standard default\ntank/a sync disabled inherited from tank',
    'zfs get all tank\nNAME PROPERTY VALUE SOURCE\ntank creation Mon Mar 2 9:00 2026 -\ntank sync disabled local',
    'zfs list -o name,sync\nNAME SYNC\nrpool standard\ntank disabled',
  ])('are found in %j', (output) => {
    expect(report(`${soundText('pair')}root@pve2:~# ${output}\n`)).toMatchObject({
      codes: ['syncDisabled'],
      lines: ["pve2# zfs set sync=standard 'tank'"],
    });
  });
});

describe('backups', () => {
  it.each([
    ['\tschedule sun 01:00\n', [], ''],
    ['\tschedule monthly\n', ['rareBackup'], 'Up to 31 days'],
    ['\tschedule *-*-1..20 02:00\n', ['rareBackup'], 'Up to 12 days'],
    ['\tschedule yearly\n', ['rareBackup'], 'Up to 365 days'],
    ['\tschedule 2030-*-* 02:00\n', ['rareBackup'], ''],
    ['', ['noBackup'], 'no recurring schedule'],
  ])('with %j', (schedule, codes, words) => {
    expect(edited('ceph', ['jobs.cfg', /\tschedule.*\n/, schedule])).toMatchObject({
      codes,
      words: expect.stringContaining(words),
    });
  });

  it.each([
    ['* * 6', []],
    ['*/2 * *', []],
    ['1 * *', ['rareBackup']],
    ['* 1-3 sat', ['rareBackup']],
  ])('in vzdump.cron on the days %s', (days, codes) => {
    const cron: Edit = ['vzdump.cron', '', `0 2 ${days} root vzdump --all 1 --storage pbs\n`];
    expect(edited('ceph', ['jobs.cfg', /[\s\S]+/, ''], cron)).toMatchObject({
      codes,
      verdict: codes.length > 0 ? 'risks' : 'ok',
    });
  });

  it('that are rare are not excused by daily ones on the node', () => {
    const jobs: Edit = [
      'jobs.cfg',
      /02:30([\s\S]*)/,
      'monthly$1vzdump: b\n\tschedule daily\n\tall 1\n\tstorage local\n',
    ];
    expect(edited('ceph', jobs, ['storage.cfg', 'iso,vztmpl', 'backup']).codes).toEqual(['rareBackup']);
  });
});

describe('a stray disk', () => {
  const thin: Edit = ['storage.cfg', /$/, 'lvmthin: thin\n\tnodes pve1\n\tcontent images,rootdir\n'];

  it.each<[ClusterName, number, string, string, number]>([
    [
      'ceph',
      100,
      'tpmstate0: local-zfs:vm-100-disk-1,size=4M',
      'TPM state tpmstate0 of shop (100) on local-zfs',
      3,
    ],
    ['nfs', 100, 'efidisk0: local-zfs:vm-100-disk-1', 'EFI disk efidisk0', 3],
    ['san', 100, 'scsi1: local-zfs:vm-100-disk-1,size=50G', 'disk scsi1', 1],
    ['ceph', 100, 'ide0: thin:vm-100-cloudinit,media=cdrom', 'cloud-init drive ide0', 3],
    ['nfs', 200, 'mp0: local-zfs:subvol-200-disk-1,mp=/data,size=8G', 'mount point mp0', 3],
    ['pair', 100, 'efidisk0: thin:vm-100-disk-1,size=4M', 'EFI disk efidisk0', 3],
  ])('on %s is named and moved: %s %s', (name, id, line, label, commands) => {
    const { codes, words, lines } = edited(name, setting(id, line), thin);
    expect(codes.filter((code) => code !== 'missingStorage')).toEqual(['strayDisk']);
    expect(words).toContain(label);
    expect(words).toContain('The other disks are on guests.');
    expect(lines).toHaveLength(commands);
    expect(lines.join()).toContain(`${id} '${line.split(':')[0]}' 'guests'`);
  });

  it.each([
    [',size=1500G', 'Make room on guests'],
    ['', 'does not show that they fit'],
  ])('gets no command with %j', (size, reason) => {
    expect(edited('ceph', setting(100, `scsi1: local-zfs:vm-100-disk-1${size}`))).toMatchObject({
      lines: [],
      words: expect.stringContaining(reason),
    });
  });

  it('is not a system disk on ZFS next to a data disk on shared storage', () => {
    const { codes, words } = edited(
      'ceph',
      ['grep -H', 'guests:vm-100-disk-0', 'local-zfs:vm-100-disk-0'],
      setting(100, 'scsi1: guests:vm-100-disk-1,size=8G'),
    );
    expect(codes).toEqual(['noReplica']);
    expect(words).toContain('scsi0 of shop (100) on local-zfs');
  });
});

describe('an excerpt', () => {
  const status = (monitors: string, osds: number) =>
    `  cluster:\n    health: HEALTH_OK\n\n  services:\n    mon: ${monitors}\n    osd: ${osds} osds: ${osds} up, ${osds} in`;
  const ha = (state: string) =>
    `quorum OK\nmaster a (active, Tue Nov 17 09:36:12 2026)\nlrm a (active, Tue Nov 17 09:36:12 2026)
lrm b (active, Tue Nov 17 09:36:12 2026)\nlrm c (old timestamp - dead?, Tue Nov 17 08:00:00 2026)\nservice vm:100 (${state})`;

  it.each([
    [status('3 daemons, quorum a,b,c', 6), []],
    [status('2 daemons, quorum a,b', 6), ['cephMonitors!']],
    [status('1 daemons, quorum a', 3), ['cephMonitors!']],
    [status('3 daemons, quorum a,b,c', 2), ['cephStops']],
    [ha('a, started'), ['oldLrm']],
    [ha('c, fence'), ['haRecovery!', 'missingVotes!']],
  ])('%j shows %j', (text, codes) => {
    expect(report(text).codes).toEqual(codes);
  });

  it('with an old LRM timestamp names both causes', () => {
    expect(report(ha('a, started')).words).toMatch(/\(assumed\)\..*node is offline.*only the HA service/);
  });

  it('calls data damaged even without the last line', () => {
    const pool = `pool: lake\nstate: ONLINE\nstatus: One or more devices has experienced an error resulting in data
\tcorruption.\nconfig:\nlake ONLINE 0 0 0\n  mirror-0 ONLINE 0 0 0\n    sda ONLINE 0 0 0\n    sdb ONLINE 0 0 0`;
    expect(report(pool).codes).toEqual(['damagedData!']);
  });
});
