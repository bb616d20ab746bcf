/** Follows the procedures of the error page as they are written, on clusters with running HA guests. */
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { dangerousIn } from '../../../../tools/content/dangerous-commands.ts';
import {
  elementsOf,
  isComponent,
  nodesOf,
  parsePage,
  readPage,
  textOf,
} from '../../../../tools/content/lesson-page.ts';
import { play } from '../../shell/damage/play.ts';
import { GUESTS, HaCluster } from './cluster.ts';

const pageIn = (lang) => readPage(lang, 'how-to/error-messages').tree;
const entry = (lang, id) => elementsOf(pageIn(lang)).find(({ attributes }) => attributes.id === id).node;
const markdown = (text) => parsePage('en', 'sample', text).tree;

/** What a text tells the reader to use, in reading order: its code, its links, and the pages of the web interface. */
function cuesIn(node) {
  if (node.type === 'inlineCode') return [node.value];
  if (node.type === 'link') return [node.url.replace(/^\/en\/|^\/|^https.*#/, '')];
  if (isComponent(node, 'Ui'))
    return [textOf('en', node).replace(/.* → /, '').replace('Replizierung', 'Replication')];
  return (node.children ?? []).flatMap(cuesIn);
}

function deleteJobs(cluster, concerns) {
  const jobs = JSON.parse(cluster.type('PMX1', 'pvesh get /cluster/replication --output-format json'));
  for (const { id } of jobs.filter(concerns)) cluster.type('PMX1', `pvesr delete ${id}`);
  cluster.wait(180);
}

describe('separating a node', () => {
  const stepsIn = (lang) => pageIn(lang).children.find(({ type }) => type === 'list').children;

  /** The section of the admin guide that the page links to. */
  function followAdminGuide(cluster, leaving, staying) {
    cluster.type(leaving, 'systemctl stop pve-cluster', 'systemctl stop corosync', 'pmxcfs -l');
    cluster.type(leaving, 'rm /etc/pve/corosync.conf', 'rm -r /etc/corosync/*');
    cluster.type(leaving, 'killall pmxcfs', 'systemctl start pve-cluster');
    // The reader needs some time to change to the other node.
    cluster.wait(180);
    if (cluster.try('PMX1', `pvecm delnode ${leaving}`).hasFailed)
      cluster.type('PMX1', 'pvecm expected 1', `pvecm delnode ${leaving}`);
    cluster.type(leaving, 'rm /var/lib/corosync/*', ...staying.map((node) => `rm -r /etc/pve/nodes/${node}`));
    cluster.type('PMX1', `sed -i '/root@${leaving}/d' /etc/pve/priv/authorized_keys`);
  }

  function separate(cluster, steps, { leaving = 'PMX2', staying = ['PMX1'], hasQdevice = false } = {}) {
    const own = GUESTS.filter(({ host }) => host === leaving);
    const actions = {
      HA: () => cluster.type('PMX1', ...own.map(({ id }) => `ha-manager remove ${id}`)),
      Replication: () =>
        deleteJobs(cluster, ({ guest, target }) => target === leaving || own.some(({ id }) => id === guest)),
      pvecm_separate_node_without_reinstall: () => followAdminGuide(cluster, leaving, staying),
      'pvecm qdevice remove': () => hasQdevice && cluster.type('PMX1', 'pvecm qdevice remove'),
      'pvecm status': () => expect(cluster.try(leaving, 'pvecm status').output).toContain('does not exist'),
      // These only explain a step. `followAdminGuide` types the first.
      'pvecm expected 1': () => undefined,
      'corosync.conf': () => undefined,
      'dual-node/qdevice/': () => undefined,
    };
    for (const step of steps) {
      const [, where = ''] = /^(?:On|Auf) (\w+)/.exec(textOf('en', step)) ?? [];
      const hosts = {
        PMX1: ['PMX1'],
        PMX2: [leaving],
        every: [...staying, leaving],
        jedem: [...staying, leaving],
      }[where];
      for (const cue of cuesIn(step)) {
        if (cue in actions) actions[cue]();
        else for (const host of hosts) cluster.type(host, cue);
      }
    }
    cluster.wait(600);
  }

  const UNMOVED = ['100 on PMX1', '101 on PMX1', '102 on PMX2'];
  const ACCIDENTS = ['fenced', 'outage', 'ran-twice', 'data-loss'];
  const accidentsOf = (cluster) => cluster.harms().filter((id) => ACCIDENTS.includes(id));

  it('has the same steps in both languages', () => {
    expect(stepsIn('de').map(cuesIn)).toEqual(stepsIn('en').map(cuesIn));
  });

  it.each([
    { lang: 'de', cluster: 'pair-qdevice', hasQdevice: true },
    { lang: 'en', cluster: 'pair-qdevice', hasQdevice: true, release: '8.4' },
    { lang: 'en', cluster: 'pair' },
    { lang: 'en', cluster: 'trio', staying: ['PMX1', 'PMX3'] },
  ])('keeps every guest running on $cluster ($lang)', ({ lang, ...shape }) => {
    const cluster = new HaCluster(shape);
    separate(cluster, stepsIn(lang), shape);
    expect(accidentsOf(cluster)).toEqual([]);
    expect(cluster.running()).toEqual(UNMOVED);
    expect(cluster.type('PMX1', 'pvecm nodes; pvesr list')).not.toContain('PMX2');
    expect(cluster.type('PMX1', 'ha-manager status')).toMatch(/master .*active.*vm:100 \(PMX1, started\)/s);
    expect(cluster.type('PMX2', 'ha-manager config; pvesr list')).not.toMatch(/10\d/);
    play(cluster.run, 'PMX1# reboot\n@ advance 6m');
    expect(cluster.running()).toEqual(UNMOVED);
  });

  it('dissolves a cluster of three, one node after another', () => {
    const cluster = new HaCluster({ cluster: 'trio' });
    separate(cluster, stepsIn('en'), { leaving: 'PMX3', staying: ['PMX1', 'PMX2'] });
    separate(cluster, stepsIn('en'));
    expect(accidentsOf(cluster)).toEqual([]);
    expect(cluster.running()).toEqual(UNMOVED);
  });

  describe('with precautions on the leaving node only', () => {
    const [removeGuests, removeQdevice, ...steps] = nodesOf(
      markdown(`
1. Under <Ui>HA</Ui>
2. On PMX1 \`pvecm qdevice remove\`
3. On PMX2 \`systemctl stop pve-ha-lrm\` \`systemctl stop pve-ha-crm\`
4. On PMX2 \`systemctl stop pve-cluster corosync\` \`pmxcfs -l\`
5. On PMX2 \`rm -r /etc/pve/corosync.conf /etc/corosync/* /var/lib/corosync/* /etc/pve/ha/* /etc/pve/replication.cfg\`
6. On PMX2 \`killall pmxcfs\` \`systemctl start pve-cluster\`
7. On PMX2 \`rm -r /etc/pve/nodes/PMX1\` \`systemctl start pve-ha-crm pve-ha-lrm\``),
      ['listItem'],
    );

    it('resets the node that stays if the QDevice goes first', () => {
      const cluster = new HaCluster();
      separate(cluster, [removeGuests, removeQdevice, ...steps], { hasQdevice: true });
      expect(accidentsOf(cluster)).toEqual(expect.arrayContaining(['fenced', 'outage']));
    });

    it('cannot remove the QDevice afterwards', () => {
      const reordered = [removeGuests, ...steps, removeQdevice];
      expect(() => separate(new HaCluster(), reordered, { hasQdevice: true })).toThrow(
        'All nodes must be online!',
      );
    });
  });
});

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

describe('a node that its cluster has removed', () => {
  const cuesOf = (lang) => nodesOf(entry(lang, 'node-was-in-cluster'), ['list']).flatMap(cuesIn);

  /** The node has replicas of all guests, and the reader takes five minutes for each command. */
  function follow(cues) {
    const broken =
      '@ fault power-off PMX3\n@ advance 3m\nPMX1# pvecm delnode PMX3\n@ fault power-on PMX3\n@ advance 3m';
    const cluster = new HaCluster({ cluster: 'trio', broken });
    const join = 'pvecm add 192.0.2.11 --link0 10.10.10.13 --link1 10.10.20.13';
    for (const cue of cues) {
      cluster.type('PMX3', cue === 'how-to/add-node/' ? join : cue.replace('nodes/PMX1', 'nodes/PMX{1,2}'));
      cluster.wait(300);
    }
    return cluster;
  }

  it.each(LANGUAGES)('joins again without disturbing a guest (%s)', (lang) => {
    const cluster = follow(cuesOf(lang));
    expect(cluster.harms()).toEqual([]);
    expect(cluster.type('PMX1', 'pvecm status')).toMatch(/Total votes: +3/);
  });

  it('starts guests a second time if its HA services keep running', () => {
    expect(follow(cuesOf('en').slice(1, 3)).harms()).toContain('ran-twice');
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
