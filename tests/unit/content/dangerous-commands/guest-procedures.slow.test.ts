/** Follows the error page's procedures that delete a guest, on clusters with running HA guests. */
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '#i18n/language.ts';
import { dangerousIn } from '#tools/content/dangerous-commands.ts';
import { GUESTS, HaCluster } from './cluster.ts';
import { cuesIn, deleteJobs, entry, markdown } from './error-page.ts';

describe('a node with guests that is to join', () => {
  const OWN_GUESTS = [
    'zpool create tank mirror sda sdb',
    'pvesm add zfspool vmdata --pool tank --sparse 1',
    'qm create 100 --memory 512 --scsi0 vmdata:1 --scsi1 vmdata:2,backup=0 --scsi2 vmdata:3',
    'qm set 100 --delete scsi2',
    'pct create 101 local:vztmpl/$(ls /var/lib/vz/template/cache) --rootfs vmdata:4 --mp0 vmdata:5,mp=/data',
    'qm start 100',
    'pct start 101',
  ];

  /** Returns the sizes of the node's disks in GiB, before and after following the text. */
  function follow(text, own) {
    const guests = GUESTS.map((guest) => ({
      ...guest,
      id: guest.id + 100,
      replication: { schedule: '*/5', to: [guest.host === 'PMX1' ? 'PMX2' : 'PMX1'] },
    }));
    const cluster = new HaCluster({ cluster: 'pair', layout: { hasOutsider: true }, guests });
    const type = (...lines) => cluster.type('PMX3', ...lines);
    const sizes = () =>
      type('pvesm list vmdata')
        .match(/\d{10,}/g)
        .map((bytes) => bytes / 2 ** 30)
        .sort();
    const changeDisks = (tool, id, pattern, change) => {
      for (const match of type(`${tool} config ${id}`).matchAll(pattern))
        type(`${tool} set ${id} ${change(match)}`);
    };
    const actions = {
      unused: () =>
        changeDisks('qm', 100, /^unused(\d): (.+)/gm, ([, n, volume]) => `--virtio${n} ${volume}`),
      'backup=0': () =>
        changeDisks('qm', 100, /^(\w+): (.+),backup=0/gm, ([, key, volume]) => `--${key} ${volume}`),
      'backup=1': () =>
        changeDisks('pct', 101, /^(mp\d): (.+)/gm, ([, key, value]) => `--${key} ${value},backup=1`),
      'qm shutdown': () => type('qm shutdown 100'),
      'pct shutdown': () => type('pct shutdown 101'),
      vzdump: () => type('vzdump --all'),
      'qm destroy': () => type('qm destroy 100'),
      'pct destroy': () => type('pct destroy 101'),
      'how-to/add-node/': () => {
        type('pvecm add 192.0.2.11 --link0 10.10.10.13 --link1 10.10.20.13');
        cluster.wait(30);
        type('pvesm set vmdata --nodes PMX1,PMX2,PMX3');
      },
      qmrestore: () => type('qmrestore /var/lib/vz/dump/*qemu*.vma 300 --storage vmdata', 'qm start 300'),
      'pct restore': () =>
        type('pct restore 301 /var/lib/vz/dump/*lxc*.tar --storage vmdata', 'pct start 301'),
    };
    type(...own);
    cluster.wait(60);
    const before = sizes();
    for (const cue of cuesIn(text)) {
      if (dangerousIn(cue).length > 0) expect(actions).toHaveProperty([cue]);
      actions[cue]?.();
    }
    cluster.wait(120);
    return { before, after: sizes(), cluster };
  }

  it.each(LANGUAGES)('gets every disk back (%s)', (lang) => {
    const { before, after, cluster } = follow(entry(lang, 'node-has-guests'), OWN_GUESTS);
    expect([before, after]).toEqual([[1, 2, 3, 4, 5], before]);
    expect(cluster.running()).toEqual([
      '200 on PMX1',
      '201 on PMX1',
      '202 on PMX2',
      '300 on PMX3',
      '301 on PMX3',
    ]);
    expect(cluster.harms()).not.toContain('fenced');
  });

  it('loses the excluded and the unused disk if it only backs up and destroys', () => {
    const text = markdown(
      '`qm shutdown` `vzdump` `qm destroy` [join](/how-to/add-node/) `qmrestore` `qm start`',
    );
    const vmOnly = OWN_GUESTS.filter((line) => !line.startsWith('pct'));
    expect(follow(text, vmOnly)).toMatchObject({ before: [1, 2, 3], after: [1] });
  });
});

describe('deleting an HA guest', () => {
  /** Deletes VM 100, and returns the replication status of a new VM with that ID. */
  function follow(cues) {
    const cluster = new HaCluster();
    const actions = {
      HA: () => cluster.type('PMX1', 'ha-manager remove 100'),
      Replication: () => deleteJobs(cluster, ({ guest }) => guest === 100),
    };
    for (const cue of cues) (actions[cue] ?? (() => cluster.type('PMX1', cue)))();
    expect(cluster.running()).toEqual(['101 on PMX1', '102 on PMX2']);
    cluster.type(
      'PMX1',
      'qm create 100 --scsi0 vmdata:4',
      "pvesr create-local-job 100-0 PMX2 --schedule '*/1'",
    );
    cluster.wait(180);
    return cluster.type('PMX1', 'pvesr status --guest 100');
  }

  it.each(LANGUAGES)('leaves no replica behind (%s)', (lang) => {
    const cues = cuesIn(entry(lang, 'guest-in-ha'));
    expect(cues.pop()).toBe('--purge');
    expect(follow(cues)).toMatch(/ 0 +OK$/m);
  });

  it('breaks the next replication with the shortcut that the page warns of', () => {
    expect(follow(['qm shutdown 100; sleep 60', 'qm destroy 100 --purge'])).toMatch(
      /already exists|No common base snapshot/,
    );
  });
});
