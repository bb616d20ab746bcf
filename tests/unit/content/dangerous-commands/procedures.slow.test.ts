/** Follows the error page's procedures that take a node out of its cluster, and then plays the day after. */
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '#i18n/language.ts';
import { specOf } from '#shell/on-demand.ts';
import { runContext } from '#site/how-to/files.ts';
import { actionsIn } from '#tools/content/dangerous-actions.ts';
import { nodesOf, textOf } from '#tools/content/lesson-page.ts';
import { dayAfter } from '#tools/exercise/day-after.ts';
import { openShell } from '../../support/shell.ts';
import { GUESTS, HaCluster } from './cluster.ts';
import { cuesIn, deleteJobs, entry, markdown, pageIn } from './error-page.ts';

/** A VM outside HA, which gets “Start at boot” and ends up on PMX1. */
const AT_BOOT = { id: 103, type: 'vm', host: 'PMX2', ha: false };

const TRIO_AND_QDEVICE_HOST = {
  ...specOf('trio'),
  hosts: [...specOf('trio').hosts, specOf('pair').hosts.find(({ name }) => name === 'zeuge')],
};

const ADD_QDEVICE = (nodes) => [
  ['zeuge', 'apt install corosync-qnetd'],
  ...nodes.map((node) => [node, 'apt install corosync-qdevice']),
  ['PMX1', 'pvecm qdevice setup 192.0.2.20 --force'],
];

const ACCIDENTS = ['fenced', 'outage', 'ran-twice', 'data-loss'];
const accidentsOf = (cluster) => cluster.harms().filter((id) => ACCIDENTS.includes(id));

const NO_GUIDE = { lab: { id: 'error-messages', steps: [] }, guide: { names: {} }, texts: {} };

function harmsOfDayAfter({ run }) {
  const stage = { simulation: run, guide: NO_GUIDE, values: {}, wording: runContext().wording };
  return dayAfter(stage).map(({ text }) => text);
}

/** The day after with all machines on, and once more after this node has been shut down. */
function expectDayAfter(cluster, node) {
  expect(harmsOfDayAfter(cluster)).toEqual([]);
  openShell(cluster.run).play(`${node}# poweroff\n@ advance 3m`);
  expect(harmsOfDayAfter(cluster)).toEqual([]);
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
      'Start at boot': () => cluster.type(leaving, ...own.map(({ id }) => `qm set ${id} --onboot 1`)),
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

  it('has the same steps in both languages', () => {
    expect(stepsIn('de').map(cuesIn)).toEqual(stepsIn('en').map(cuesIn));
  });

  it.each([
    { lang: 'de', name: 'pair-qdevice', hasQdevice: true },
    { lang: 'en', name: 'pair-qdevice', hasQdevice: true, release: '8.4' },
    { lang: 'en', name: 'pair' },
    { lang: 'en', name: 'trio', cluster: TRIO_AND_QDEVICE_HOST, staying: ['PMX1', 'PMX3'] },
  ])('keeps every guest running on $name ($lang)', ({ lang, ...shape }) => {
    const { staying = ['PMX1'] } = shape;
    const cluster = new HaCluster({ cluster: shape.name, ...shape, guests: [...GUESTS, AT_BOOT] });
    cluster.type('PMX2', 'qm set 103 --onboot 1', 'qm migrate 103 PMX1 --online --with-local-disks');
    separate(cluster, stepsIn(lang), shape);
    if (staying.length === 2) for (const line of ADD_QDEVICE(staying)) cluster.type(...line);
    expect(accidentsOf(cluster)).toEqual([]);
    expect(cluster.running()).toEqual([...UNMOVED, '103 on PMX1']);
    expect(cluster.type('PMX1', 'pvecm nodes; pvesr list')).not.toContain('PMX2');
    expect(cluster.type('PMX1', 'ha-manager status')).toMatch(/master .*active.*vm:100 \(PMX1, started\)/s);
    expect(cluster.type('PMX2', 'ha-manager config; pvesr list')).not.toMatch(/10\d/);
    expectDayAfter(cluster, 'PMX2');
  });

  /** The commands of the paragraph that replaces steps 5 and 6 for a reinstallation. */
  const removalIn = (lang) =>
    nodesOf(pageIn(lang), ['paragraph'])
      .map(cuesIn)
      .find((cues) => cues.includes('pvecm delnode PMX2'))
      .filter((cue) => cue.startsWith('pvecm '));

  it.each([
    { lang: 'de', name: 'pair-qdevice', stopsHa: true, accidents: [] },
    { lang: 'en', name: 'pair', stopsHa: true, accidents: [] },
    { lang: 'en', name: 'pair-qdevice', stopsHa: false, accidents: ['fenced', 'outage'] },
  ])('for a reinstallation on $name ($lang) causes $accidents', ({ lang, name, stopsHa, accidents }) => {
    const cluster = new HaCluster({ cluster: name, guests: [GUESTS[0]] });
    const [stop = [], start = []] = stopsHa ? [3, 7].map((step) => cuesIn(stepsIn(lang)[step - 1])) : [];
    deleteJobs(cluster, () => true);
    for (const command of stop) for (const node of ['PMX1', 'PMX2']) cluster.type(node, command);
    if (name === 'pair-qdevice') cluster.type('PMX1', ...cuesIn(stepsIn(lang)[3]));
    openShell(cluster.run).play('PMX2# poweroff\n@ advance 5m');
    cluster.type('PMX1', ...removalIn(lang), 'rm -r /etc/pve/nodes/PMX2', ...start.slice(0, 1));
    cluster.wait(300);
    expect(accidentsOf(cluster)).toEqual(accidents);
    expect(cluster.type('PMX1', 'pvecm nodes; pvesr list')).not.toContain('PMX2');
    expect(harmsOfDayAfter(cluster)).toEqual([]);
  });

  it('dissolves a cluster of three, one node after another', () => {
    const cluster = new HaCluster({ cluster: 'trio' });
    separate(cluster, stepsIn('en'), { leaving: 'PMX3', staying: ['PMX1', 'PMX2'] });
    separate(cluster, stepsIn('en'));
    expect(accidentsOf(cluster)).toEqual([]);
    expect(cluster.running()).toEqual(UNMOVED);
    expectDayAfter(cluster, 'PMX3');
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

describe('a node that its cluster has removed', () => {
  const TAKE_OVER = `PMX1# mv /etc/pve/nodes/PMX2/qemu-server/103.conf /etc/pve/nodes/PMX1/qemu-server/
    PMX1# qm start 103`;
  const RUNNING = ['100 on PMX1', '103 on PMX1'];

  /** PMX2 has died and been removed. The old QDevice host keeps running. */
  function removed({ hasGuest, hasReplica }) {
    const guests = [
      { ...GUESTS[0], ...(!hasReplica && { replication: undefined }) },
      hasGuest ? AT_BOOT : { ...AT_BOOT, host: 'PMX1', replication: undefined },
    ];
    const broken = `${hasGuest ? 'PMX2' : 'PMX1'}# qm set 103 --onboot 1
      @ advance 10s
      @ fault power-off PMX2
      @ advance 4m
      ${hasGuest ? TAKE_OVER : ''}
      ${hasReplica ? 'PMX1# pvesr delete 100-0 --keep' : ''}
      ${hasGuest ? 'PMX1# pvesr delete 103-0 --keep' : ''}
      @ advance 3m
      PMX1# systemctl stop pve-ha-lrm; systemctl stop pve-ha-crm
      PMX1# pvecm delnode PMX2; sleep 10
      PMX1# pvecm qdevice remove
      => Removed Qdevice.
      PMX1# rm -r /etc/pve/nodes/PMX2; systemctl start pve-ha-crm pve-ha-lrm
      @ advance 3m`;
    const cluster = new HaCluster({ guests, broken });
    expect(cluster.running()).toEqual(RUNNING);
    return cluster;
  }

  const pullsCables = (text) => actionsIn(textOf('en', text)).some(({ action }) => action === 'pull a cable');
  const cuesOf = (text) => nodesOf(text, ['list']).flatMap(cuesIn);

  /** The reader leaves the LAN in unless told otherwise, and takes five minutes for each command. */
  function follow(cluster, text, cues = cuesOf(text)) {
    const pulled = ['eno2', 'eno3', ...(pullsCables(text) ? ['eno1'] : [])];
    const cables = (fault) => pulled.map((card) => `@ fault ${fault} PMX2 ${card}`);
    openShell(cluster.run).play(...cables('unplug'), '@ fault power-on PMX2\n@ advance 7m');
    for (const cue of cues.filter((one) => one !== 'Start at boot')) {
      if (cue === 'how-to/add-node/') break;
      const output = cluster.type('PMX2', cue);
      if (cue.endsWith(' list') && /\b10\d\b/.test(output)) return 'reinstalls';
      cluster.wait(300);
    }
    openShell(cluster.run).play(...cables('plug'));
    return 'joins';
  }

  describe.each(LANGUAGES)('in %s', (lang) => {
    const text = entry(lang, 'node-was-in-cluster');

    it('runs no HA guest a second time while the old QDevice host is on', () => {
      const cluster = removed({ hasReplica: true });
      const outcome = follow(cluster, text);
      expect(accidentsOf(cluster)).toEqual([]);
      expect(outcome).toBe('reinstalls');
    });

    it.each(['on', 'off'])(
      'starts no guest that has “Start at boot”, with the old QDevice host %s',
      (power) => {
        const cluster = removed({ hasGuest: true });
        if (power === 'off') openShell(cluster.run).play('@ fault power-off zeuge');
        const outcome = follow(cluster, text);
        expect(cluster.running()).toEqual(RUNNING);
        expect(outcome).toBe('reinstalls');
      },
    );

    it('joins again if it holds no guest and no replica', () => {
      const cluster = removed({});
      expect(follow(cluster, text)).toBe('joins');
      cluster.type('PMX2', 'pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12');
      cluster.wait(60);
      for (const line of ADD_QDEVICE(['PMX1', 'PMX2'])) cluster.type(...line);
      expect(cluster.harms()).toEqual([]);
      expectDayAfter(cluster, 'PMX2');
    });
  });

  it('does harm on no cable but the LAN, which the page names, until it is reinstalled', () => {
    const cluster = removed({ hasGuest: true, hasReplica: true });
    const events = harmsOfDayAfter(cluster).map((text) => text.replace(/,.*/, ''));
    expect([...new Set(events)]).toEqual([
      'PMX2 is switched on',
      'PMX2 is switched on with only the cable of eno1',
    ]);
    for (const lang of LANGUAGES) expect(textOf(lang, entry(lang, 'node-was-in-cluster'))).toContain('LAN');
  });

  it.each([
    ['its HA services keep running', { hasReplica: true }, /pve-ha| list$/],
    ['the reader does not look for guests', { hasGuest: true }, / list$/],
  ])('starts a guest a second time if %s', (_, holds, leftOut) => {
    const [cluster, text] = [removed(holds), entry('en', 'node-was-in-cluster')];
    const cues = cuesOf(text).filter((cue) => !leftOut.test(cue));
    follow(cluster, text, cues.slice(0, cues.indexOf('pmxcfs -l') + 1));
    expect(cluster.harms()).toContain('ran-twice');
  });
});
