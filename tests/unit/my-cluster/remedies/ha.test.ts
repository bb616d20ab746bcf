import { describe, expect, it } from 'vitest';
import type { Guest } from '#my-cluster/inventory.ts';
import { guestOf, nodesOf, replicaOn, ruleOf, withGuest } from '../risks/support.ts';
import { planOf } from './plans.ts';

const onNas = (id: number, more: Partial<Guest> = {}) => guestOf(id, { storages: ['nas'], ...more });
const GUEST = { guest: 100 };

describe('the HA services', () => {
  const guests = [
    onNas(100, { haState: 'freeze', node: 'b' }),
    onNas(101, { haState: 'queued', isStopped: true }),
    onNas(102, { haState: 'error' }),
  ];
  const RESUMED = [{ haState: 'started' }, { haState: 'stopped' }, { haState: 'error' }];
  const nodes = nodesOf({ lrm: 'maintenance' }, { lrm: 'stopped' }, { lrm: 'stopped', isOffline: true });

  it('are armed once the links are checked', () => {
    expect(planOf('haDisarmed', { guests, haFault: 'disarmed' })).toMatchObject({
      steps: ['[linksChecked] a# ha-manager crm-command arm-ha'],
      haFault: undefined,
      guests: RESUMED,
    });
  });

  it.each(['haNoMaster', 'haQueued'] as const)('are started on the online nodes for %s', (code) => {
    expect(planOf(code, { guests, nodes, haFault: 'noMaster' })).toMatchObject({
      steps: ['a', 'b'].map((node) => `${node}# systemctl enable --now pve-ha-crm pve-ha-lrm`),
      nodes: [{ lrm: 'maintenance' }, { lrm: 'active' }, { lrm: 'stopped' }],
      haFault: undefined,
      guests: RESUMED,
    });
  });

  it.each(['haFrozen', 'lrmStopped'] as const)('get an LRM where %s concerns a node or a guest', (code) => {
    expect(planOf(code, { guests, nodes }, { node: 'a' }, GUEST)).toMatchObject({
      steps: ['a', 'b'].map((node) => `${node}# systemctl enable --now pve-ha-lrm`),
      nodes: [{ lrm: 'maintenance' }, { lrm: 'active' }, { lrm: 'stopped' }],
      guests: [{ haState: 'started' }, { haState: 'queued' }, {}],
    });
  });

  it('leave maintenance mode, which needs a boot before 7.4', () => {
    expect(planOf('maintenance', { nodes }, { node: 'a' }).nodes[0]?.lrm).toBe('active');
    expect(planOf('maintenance', { nodes: nodesOf('7.3') }, { node: 'a' }).notes).toEqual([
      'maintenanceByBoot a',
    ]);
  });

  it('clear an error by way of the state disabled', () => {
    expect(
      planOf('haError', withGuest({ haState: 'error', node: 'b', isStopped: true }), GUEST),
    ).toMatchObject({
      steps: [
        expect.stringMatching(/^b# journalctl -u pve-ha-lrm/),
        '[mayStop] a# ha-manager set vm:100 --state disabled',
        '[disabled] a# ha-manager set vm:100 --state started',
      ],
      guests: [{ haState: 'started', isStopped: undefined }],
    });
  });
});

describe('a rule that blocks a failover', () => {
  const rule = ruleOf({ a: 0 }, true);
  const PIN = { ...GUEST, name: 'pin' };
  const LOCAL = { storages: ['local'] };

  it('stops being strict for all its guests, and for no others', () => {
    const other = { ...rule, id: 'other' };
    const guests = [onNas(100, { rule }), onNas(101, { rule }), onNas(102, { rule: other })];
    expect(planOf('rule', { guests }, PIN).guests.map((guest) => guest.rule?.isStrict)).toEqual([
      undefined,
      undefined,
      true,
    ]);
  });

  it('is changed as a group before Proxmox VE 9, even if not all resources were read', () => {
    const facts = {
      ...withGuest({ rule: { ...rule, isGroup: true } }),
      nodes: nodesOf('8.4', '8.4'),
      read: [],
    };
    expect(planOf('rule', facts, PIN).steps).toEqual(["a# ha-manager groupset 'pin' --restricted 0"]);
  });

  it('stays if another of its guests would not start elsewhere', () => {
    const guests = [onNas(100, { rule }), onNas(101, { rule, ...LOCAL })];
    expect(planOf('rule', { guests }, PIN)).toMatchObject({
      steps: [],
      notes: ['leftOut 100', 'leftOut 101'],
    });
  });

  it('stays during an upgrade', () => {
    const facts = { ...withGuest({ rule }), nodes: nodesOf('8.4', '9.0') };
    expect(planOf('rule', facts, PIN)).toMatchObject({ steps: [], notes: ['upgrading'] });
  });

  it('gets no command if its name is unknown', () => {
    expect(planOf('rule', withGuest({ rule: { ...rule, id: undefined } }), GUEST)).toMatchObject({
      steps: [],
      notes: ['leftOut 100'],
    });
  });

  it('keeps the resources of two rules apart', () => {
    const guests = [onNas(100, { rule }), onNas(101, { rule: { ...rule, id: 'other' } })];
    expect(planOf('rule', { guests }, PIN, { guest: 101, name: 'other' })).toMatchObject({
      steps: [
        expect.stringContaining("'pin' --resources 'vm:100' "),
        expect.stringContaining("'other' --resources 'vm:101' "),
      ],
      notes: [],
    });
  });

  const affinities = [
    { id: 'pin', isApart: true, guests: [100, 101] },
    { id: 'other', isApart: true, guests: [101, 102] },
  ];

  it('is disabled alone if it keeps guests apart', () => {
    const guests = [guestOf(100, { replicas: [replicaOn('b'), replicaOn('c')] }), onNas(101), onNas(102)];
    expect(planOf('rule', { guests, affinities }, PIN, { guest: 102, name: 'unknown' })).toMatchObject({
      steps: ["a# ha-manager rules set resource-affinity 'pin' --resources 'vm:100,vm:101' --disable 1"],
      affinities: [{ id: 'other' }],
    });
  });

  it('stays if disabling it would not help the guest', () => {
    expect(planOf('rule', { ...withGuest(LOCAL), affinities }, PIN)).toMatchObject({
      steps: [],
      notes: ['leftOut 100'],
    });
  });
});
