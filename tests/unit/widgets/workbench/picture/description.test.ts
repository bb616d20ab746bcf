import { describe, expect, it } from 'vitest';
import { corruptInputs, toggleInputs } from '#course/models/faults/inputs.ts';
import {
  type FailureKind,
  type FailureMode,
  findPart,
  keyOf,
  type Part,
  partsOf,
} from '#course/models/faults/parts.ts';
import { rackOf } from '#course/models/faults/rack.ts';
import { describeCluster } from '#widgets/workbench/picture/model/description.ts';
import { faultActions } from '#widgets/workbench/picture/model/index.ts';
import { openShell } from '../../../support/shell.ts';

/** Builders of the keys that identify parts in the cluster picture. */
const host = (name: string) => `host  ${name}`;
const port = (name: string, nic: string) => `port ${name} ${nic}`;
const disk = (name: string, device: string) => `disk ${name} ${device}`;

function clusterOf(scenario: string) {
  const terminal = openShell(scenario);
  const { world, simulation } = terminal;
  const view = () => ({ rack: rackOf(world), ...describeCluster(world, 'en') });
  const part = (key: string): Part => {
    const found = findPart(view().rack, key);
    if (!found) throw new Error(`There is no part '${key}'.`);
    return found;
  };
  const harm = (key: string, kind: FailureKind, name?: string): FailureMode => {
    const found = part(key).harms.find(
      (one) => one.kind === kind && (name === undefined || one.name === name),
    );
    if (!found) throw new Error(`'${key}' cannot fail by '${kind}'.`);
    return found;
  };
  return {
    world,
    terminal,
    view,
    part,
    harm,
    wait: (ms: number) => terminal.advance(ms),
    type: (node: string, line: string) => terminal.run(node, line).text,
    toggle(key: string, kind: FailureKind, name?: string) {
      const inputs = toggleInputs(world, part(key), harm(key, kind, name));
      for (const input of inputs) simulation.apply(input);
      return inputs.length;
    },
    corrupt(key: string) {
      for (const input of corruptInputs(world, part(key))) simulation.apply(input);
    },
    said: () => view().sentences.map(({ text }) => text),
  };
}

describe('the fault model', () => {
  it('can inject and repair every fault of every part', () => {
    const { view, harm, toggle, wait, type } = clusterOf('pair-qdevice');
    type('PMX1', 'zpool create tank mirror sda sdb');
    type('PMX1', 'qm create 100 --name web');
    type('PMX1', 'qm start 100');
    wait(60_000);
    const ways = view()
      .rack.flatMap(partsOf)
      .flatMap((part) =>
        part.harms.map(({ kind, name, isDone }) => ({ key: keyOf(part), kind, name, isDone })),
      );
    expect(ways.filter(({ isDone }) => isDone)).toEqual([]);
    expect(new Set(ways.map(({ kind }) => kind)).size).toBe(12);
    // A guest needs quorum to start, so faults that break quorum come later, and power faults last.
    const LATE: readonly FailureKind[] = ['service', 'power', 'feed'];
    const turn = ({ kind }: { readonly kind: FailureKind }) => LATE.indexOf(kind);
    for (const { key, kind, name } of ways.toSorted((a, b) => turn(a) - turn(b))) {
      toggle(key, kind, name);
      expect(harm(key, kind, name).isDone, `${key} fails by ${kind} ${name}`).toBe(true);
      toggle(key, kind, name);
      wait(5_000);
      expect(harm(key, kind, name).isDone, `${key} is mended of ${kind} ${name}`).toBe(false);
    }
  });

  it.each([
    ['1-nodes-apart', ['PMX1 is not in a cluster.']],
    ['pair-7.3', ['PMX1 and PMX2 have quorum: 2 of 2 votes, 2 needed.']],
    ['trio-ceph', ['PMX1, PMX2 and PMX3 have quorum: 3 of 3 votes, 2 needed.']],
    ['5-nodes', ['PMX1, PMX2, PMX3, PMX4 and PMX5 have quorum: 5 of 5 votes, 3 needed.']],
  ] as const)('describes the initial state of %s', (scenario, said) => {
    expect(clusterOf(scenario).said()).toEqual(expect.arrayContaining([...said]));
  });

  it('does nothing when a service has ended since it was drawn', () => {
    const { part, harm, world, toggle } = clusterOf('pair');
    const [drawn, whole] = [part(host('PMX1')), harm(host('PMX1'), 'service', 'corosync')];
    toggle(host('PMX1'), 'service', 'corosync');
    expect(toggleInputs(world, drawn, whole)).toEqual([]);
  });

  it('distinguishes a one-way failure from an unplugged cable', () => {
    const { toggle, view } = clusterOf('trio');
    const carries = () => {
      const unit = view().rack.find(({ part }) => part.name === 'PMX2');
      return unit && 'ports' in unit ? unit.ports.map((one) => one.carries) : [];
    };
    toggle(port('PMX2', 'eno1'), 'sending');
    toggle(port('PMX2', 'eno2'), 'hearing');
    toggle(port('PMX2', 'eno3'), 'cable');
    expect(carries()).toEqual(['heard', 'sent', 'nothing']);
  });

  it('powers off everything on a failed UPS, and names those nodes', () => {
    const { toggle, said } = clusterOf('pair-qdevice');
    toggle('feed  ups', 'feed');
    expect(said()).toEqual(['zeuge is up, but no node receives its vote.', 'PMX1 and PMX2 have no power.']);
  });
});

describe('the menu of a QDevice host', () => {
  it('drops the packets of one direction', () => {
    const { world, terminal, harm } = clusterOf('pair-qdevice');
    const actions = faultActions(world, host('zeuge'), 'en');
    const drop = actions.find(({ label }) => label === 'Drop outgoing packets (LAN)');
    for (const input of drop?.inputs ?? []) terminal.simulation.apply(input);
    expect(harm(port('zeuge', 'eno1'), 'sending').isDone).toBe(true);
    expect(harm(port('zeuge', 'eno1'), 'hearing').isDone).toBe(false);
  });
});

describe('the description', () => {
  it('lists each host and network with the state of its parts', () => {
    const { toggle, type, view } = clusterOf('pair');
    type('PMX1', 'zpool create tank mirror sda sdb');
    type('PMX1', 'systemctl stop pve-ha-crm');
    toggle(port('PMX2', 'eno1'), 'cable');
    const states = Object.fromEntries(view().parts.map(({ name, states }) => [name, states]));
    expect(states.PMX1).toEqual([
      'Quorate',
      'pve-ha-crm is not running',
      'pool tank: ONLINE',
      'disk sda: ONLINE',
      'disk sdb: ONLINE',
    ]);
    expect(states['Switch LAN']).toEqual(['on', 'PMX1, cable LAN: connected', 'PMX2, cable LAN: unplugged']);
  });

  it('says which nodes have quorum, and which still count a failed node', () => {
    const { toggle, wait, said } = clusterOf('pair-qdevice');
    toggle(host('PMX2'), 'power');
    expect(said()).toEqual([
      'zeuge provides a vote to the cluster.',
      'PMX1 has quorum: 3 of 3 votes, 2 needed.',
      'PMX1 has not yet noticed that it can no longer reach PMX2.',
      'PMX2 has no power.',
    ]);
    wait(30_000);
    expect(said()).toContain('PMX1 has quorum: 2 of 3 votes, 2 needed.');
    toggle(host('zeuge'), 'power');
    wait(60_000);
    expect(said()).toContain('PMX1 has no quorum: 1 of 3 votes, 2 needed.');
  });

  it('reports a node that has lost one link, and increased latency', () => {
    const { toggle, wait, said } = clusterOf('trio');
    toggle(port('PMX2', 'eno3'), 'cable');
    wait(10_000);
    const left = 'PMX2 has lost the connection over Corosync 2. Corosync uses the other link.';
    expect(said()).toEqual(['PMX1, PMX2 and PMX3 have quorum: 3 of 3 votes, 2 needed.', left]);
    toggle(port('PMX2', 'eno3'), 'cable');
    toggle('switch  lan', 'delay');
    wait(10_000);
    expect(said()).toContain('Latency on LAN has increased by 2\u00a0s.');
    expect(said()).not.toContain(left);
  });

  it('predicts the watchdog reset of a node to the second', () => {
    const { toggle, wait, said, type, world } = clusterOf('trio');
    type('PMX1', 'qm create 100 --name web');
    type('PMX1', 'ha-manager add vm:100');
    wait(60_000);
    const node = Object.keys(world.guests.running).find((name) => world.guests.running[name]?.['100']) ?? '';
    for (const nic of ['eno1', 'eno2', 'eno3']) toggle(port(node, nic), 'cable');
    wait(20_000);
    const warning = new RegExp(`Unless quorum returns, the watchdog resets ${node} in (\\d+)\u00a0s`);
    const seconds = Number(warning.exec(said().join(' '))?.[1]);
    const boots = world.os[node]?.bootCount ?? 0;
    wait((seconds - 1) * 1000);
    expect(said()).toContain(`The watchdog resets ${node} in 1\u00a0s.`);
    expect(world.os[node]?.bootCount).toBe(boots);
    wait(1000);
    expect(world.os[node]?.bootCount).toBe(boots + 1);
  });

  it('says which guest is down, what it waits for, and when it will be back', () => {
    const { toggle, wait, type, world, view } = clusterOf('trio');
    type('PMX1', 'qm create 100 --name web');
    type('PMX1', 'ha-manager add vm:100');
    wait(120_000);
    toggle(host('PMX1'), 'power');
    wait(20_000);
    expect(view().downGuests).toEqual(['100']);
    const back = { atMs: world.kernel.nowMs + 90_000, host: 'PMX3' };
    const said = describeCluster(world, 'en', new Map([['100', back]])).sentences.map(({ text }) => text);
    expect(said).toContain('VM 100 has been unreachable for 20\u00a0s.');
    expect(said).toContainEqual(expect.stringMatching(/^The CRM master|^No node is the CRM master yet/));
    expect(said).toContain('If you do nothing, VM 100 will be reachable on PMX3 in 90\u00a0s.');
    expect(describeCluster(world, 'en', new Map()).sentences.map(({ text }) => text)).toContain(
      'If you do nothing, VM 100 stays down for at least 15\u00a0minutes.',
    );
    wait(280_000);
    expect(view().downGuests).toEqual([]);
    expect(view().sentences.map(({ text }) => text)).toContainEqual(
      expect.stringMatching(/^VM 100 is reachable again after \d\smin\s\d+\ss of downtime\.$/),
    );
  });

  it('names a pool that has lost a disk, and lets a scrub find what is corrupt', () => {
    const { toggle, corrupt, wait, said, type } = clusterOf('pair');
    type('PMX1', 'zpool create tank mirror sda sdb');
    type('PMX1', 'dd if=/dev/urandom of=/tank/data bs=1M count=900');
    corrupt(disk('PMX1', 'sda'));
    expect(said().join()).not.toContain('tank');
    type('PMX1', 'zpool scrub tank');
    wait(60_000);
    expect(type('PMX1', 'zpool status tank')).toMatch(/sda +\w+ +0 +0 +[1-9]/);
    toggle(disk('PMX1', 'sdb'), 'disk');
    wait(10_000);
    type('PMX1', 'touch /tank/more; sync');
    wait(10_000);
    expect(said()).toContain('Pool tank on PMX1 is DEGRADED.');
  });

  it('says that Ceph blocks I/O without a majority', () => {
    const { toggle, wait, said } = clusterOf('trio-ceph');
    toggle(host('PMX2'), 'power');
    wait(60_000);
    expect(said().join()).toMatch(/Ceph is running with too few copies: \d+\/\d+ objects degraded/);
    toggle(host('PMX3'), 'power');
    wait(60_000);
    expect(said().join()).toContain('Ceph is blocking I/O');
  });

  it('says after a failover that the old node still has the disk, rather than that there is no replica', () => {
    const { toggle, wait, said, type } = clusterOf('pair-qdevice');
    for (const node of ['PMX1', 'PMX2']) type(node, 'zpool create tank mirror sda sdb');
    type('PMX1', 'pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1');
    type('PMX1', 'qm create 100 --name web --scsi0 vmdata:8');
    type('PMX1', 'qm start 100');
    type('PMX1', "pvesr create-local-job 100-0 PMX2 --schedule '*/5'");
    expect(said()).toContain('VM 100 will have a replica on PMX2 once a replication has finished.');
    type('PMX1', 'pvesr schedule-now 100-0');
    type('PMX1', 'ha-manager add vm:100');
    wait(180_000);
    expect(said().filter((text) => /replica|disk/.test(text))).toEqual([
      expect.stringContaining('was last replicated to'),
    ]);
    toggle(host('PMX1'), 'power');
    wait(280_000);
    const left = 'PMX1 still has the old disk of VM 100. The next replication from PMX2 overwrites it.';
    expect(said()).toContain(left);
    wait(600_000);
    expect(said()).toContain(left);
    toggle(host('PMX1'), 'power');
    wait(60_000);
    expect(said()).toContain(left);
    wait(1_800_000);
    expect(said().filter((text) => /replica|disk/.test(text))).toEqual([
      expect.stringContaining('was last replicated to'),
    ]);
  });
});
