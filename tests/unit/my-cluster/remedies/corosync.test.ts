import { describe, expect, it } from 'vitest';
import type { Replica } from '#my-cluster/inventory.ts';
import { type Facts, nodesOf, replicaOn, uplinkOf, withGuest } from '../risks/support.ts';
import { planOf } from './plans.ts';

const PAIR = { nodes: nodesOf('9.2', '9.2') };
const DISARM = '[allVotes] a# ha-manager crm-command disarm-ha freeze';
const ARM = '[linksChecked] a# ha-manager crm-command arm-ha';
const INSTALL = [
  '[rootLogin] QDevice# apt install corosync-qnetd',
  'a# apt install corosync-qdevice',
  'b# apt install corosync-qdevice',
];
const SET_UP = "[allOnline] a# pvecm qdevice setup '<QDEVICE-ADDRESS>'";
const REMOVE_OPTIONS = [
  DISARM,
  '[disarmed] a# cp /etc/pve/corosync.conf /root/corosync.conf.bak',
  expect.stringMatching(/^a# awk .*config_version.* > \/etc\/pve\/corosync.conf.new$/),
  expect.stringMatching(/^a# sed -i .*two_node.*auto_tie_breaker.*last_man_standing/),
  expect.stringMatching(/^a# diff /),
  expect.stringMatching(/^\[configChecked\] a# ! grep .* && corosync -t .* && mv /),
];

describe('a new QDevice', () => {
  it('needs no change to a plain configuration', () => {
    expect(planOf('twoVotes', PAIR)).toMatchObject({
      steps: [...INSTALL, SET_UP],
      hasQdevice: true,
      assumptions: { hasQdevice: true },
    });
  });

  it('replaces two_node, which a reload applies', () => {
    expect(planOf('twoNode', { ...PAIR, twoNode: true })).toMatchObject({
      steps: [...INSTALL, ...REMOVE_OPTIONS, SET_UP, ARM],
      twoNode: undefined,
    });
  });

  it('replaces auto_tie_breaker, which needs a restart of one node after the other', () => {
    const restarts = ['a', 'b'].map((node) => `[votesBack] ${node}# systemctl restart corosync`);
    expect(planOf('twoVotes', { ...PAIR, autoTieBreaker: true })).toMatchObject({
      steps: [...INSTALL, ...REMOVE_OPTIONS, ...restarts, SET_UP, ARM],
      autoTieBreaker: undefined,
    });
  });

  it('is not offered to an odd number of nodes', () => {
    expect(planOf('evenVotes', {}).steps).toEqual([]);
    expect(planOf('twoNode', { twoNode: true })).toMatchObject({
      steps: [...REMOVE_OPTIONS, ARM],
      twoNode: undefined,
      hasQdevice: false,
    });
  });
});

describe('removing the QDevice', () => {
  const removed = (facts: Facts) => planOf('oddQdevice', { hasQdevice: true, ...facts });

  it('is withheld only if one node would have the majority', () => {
    expect(removed({ nodes: nodesOf({ votes: 3 }, {}, {}) })).toMatchObject({ steps: [], hasQdevice: true });
    expect(removed({ nodes: nodesOf({ votes: 2 }, {}, {}) })).toMatchObject({
      steps: ['[allOnline] a# pvecm qdevice remove'],
      hasQdevice: false,
      assumptions: { hasQdevice: false },
    });
  });

  it('completes the votes only if the QDevice alone was missing', () => {
    const silent = { isQdeviceSilent: true, missingVotes: 2 };
    expect(removed(silent).missingVotes).toBeUndefined();
    expect(removed({ missingVotes: 2 }).missingVotes).toBe(2);
    expect(removed({ ...silent, nodes: nodesOf({}, {}, { isOffline: true }) }).missingVotes).toBe(2);
  });
});

describe('a further link', () => {
  it('gets the next number, an address on every node and a port of its own', () => {
    const nodes = nodesOf({ addresses: ['10.0.0.1'], uplinks: [uplinkOf('eno1', { links: [0] })] }, {});
    const plan = planOf('oneLink', { nodes, links: 1, assumed: { hasSharedSwitch: true } });
    expect(plan.steps.join('\n')).toMatch(
      /! grep -q ring1_addr.*ring1_addr: <NEW-ADDRESS-OF-a>.*ring1_addr: <NEW-ADDRESS-OF-b>.*linknumber: 1/s,
    );
    expect(plan).toMatchObject({
      links: 2,
      assumptions: { links: 2, hasSharedSwitch: false },
      nodes: [
        { addresses: ['10.0.0.1', expect.any(String)], uplinks: [{ links: [0] }, { links: [1] }] },
        { addresses: [], uplinks: undefined },
      ],
    });
  });

  it('leaves an unknown number of links unknown', () => {
    expect(planOf('oneLink', { links: undefined })).toMatchObject({
      links: undefined,
      assumptions: { links: 2 },
    });
  });

  it('is not offered beyond the eight that corosync supports', () => {
    expect(planOf('sharedPort', { links: 7 }).links).toBe(8);
    expect(planOf('sharedPort', { links: 8 })).toMatchObject({ steps: [], links: 8 });
  });

  it.each(['sharedPort', 'sharedBond', 'corosyncOnStorage', 'corosyncBondMode'] as const)(
    'is the fix for %s',
    (code) => {
      expect(planOf(code, {}).links).toBe(3);
    },
  );
});

it('drops the assumption of a shared switch', () => {
  expect(planOf('sharedSwitch', { assumed: { hasSharedSwitch: true } }).assumptions.hasSharedSwitch).toBe(
    false,
  );
});

it('inspects a dead link on its own node', () => {
  const nodes = nodesOf({ deadLinks: [0] }, { deadLinks: [1], deadPorts: ['eno2'] });
  expect(planOf('linkDown', { nodes }, { node: 'b' })).toMatchObject({
    steps: ['b# ip link', 'b# corosync-cfgtool -s'],
    nodes: [{ deadLinks: [0] }, { deadLinks: undefined, deadPorts: undefined }],
  });
});

describe('missing votes', () => {
  it('come back with corosync on the offline nodes', () => {
    const nodes = nodesOf({ isOffline: true, lrm: 'stopped' }, { isOffline: true, lrm: 'maintenance' }, {});
    expect(planOf('noQuorum', { nodes, lacksQuorum: true }, { node: 'a' }, { node: 'b' })).toMatchObject({
      steps: [
        '[nodeOnline] a# systemctl start corosync',
        '[nodeOnline] b# systemctl start corosync',
        'c# pvecm status',
      ],
      nodes: [{ isOffline: undefined, lrm: 'idle' }, { lrm: 'maintenance' }, {}],
      lacksQuorum: undefined,
    });
  });

  it('come back with both ends of the QDevice', () => {
    const nodes = nodesOf({}, { lacksQdevice: true });
    expect(planOf('missingVotes', { nodes, missingVotes: 1 }, { name: 'QDevice' })).toMatchObject({
      steps: [
        'QDevice# systemctl start corosync-qnetd',
        'a# systemctl start corosync-qdevice',
        'b# systemctl start corosync-qdevice',
        'a# pvecm status',
      ],
      nodes: [{}, { lacksQdevice: undefined }],
      missingVotes: undefined,
    });
  });

  it.each<[Replica, string[]]>([
    [replicaOn('b'), []],
    [replicaOn('b', { state: undefined }), ['failedOver 100']],
    [replicaOn('b', { state: 'neverRun' }), ['failedOver 100']],
    [replicaOn('c', { state: 'neverRun' }), []],
  ])('of node b may follow a failover, judging by the job %j', (replica, notes) => {
    expect(
      planOf('missingVotes', withGuest({ replicas: [replicaOn('c'), replica] }), { node: 'b' }).notes,
    ).toEqual(notes);
  });
});

describe('a change to corosync.conf', () => {
  const conditionsOf = (facts: Facts) =>
    planOf('longToken', facts).steps.flatMap((step) => /^\[(.*?)\]/.exec(step)?.[1] ?? []);

  it('waits for all votes, which makes waiting for each offline node needless', () => {
    expect(conditionsOf({ nodes: nodesOf({}, { isOffline: true }) })).toEqual([
      'allVotes',
      'lrmsStopped',
      'configChecked',
      'linksChecked',
    ]);
  });

  it('checks that disarming has finished', () => {
    expect(conditionsOf({ haFault: 'disarmed' })).toEqual(['allVotes,disarmed', 'configChecked']);
  });
});
