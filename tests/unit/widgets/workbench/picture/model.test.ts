import { describe, expect, it } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { startSimulation } from '#shell/simulation.ts';
import type { World } from '#simulator/cluster.ts';
import { startDualNode } from '#simulator/experiments/dual-node.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { LAB, labNode } from '#simulator/scenarios/lab-world.ts';
import { clusterView, faultActions } from '#widgets/workbench/picture/model/index.ts';
import { poolView } from '#widgets/workbench/picture/model/pools.ts';

function operate(simulation: { readonly world: World; apply(input: Input): void }) {
  const view = (conceal = false) => clusterView(simulation.world, 'en', conceal);
  const wait = (seconds: number) => simulation.apply({ kind: 'advance', ms: seconds * 1000 });
  const actions = (key: string) => faultActions(simulation.world, key, 'en');
  return {
    view,
    wait,
    actions,
    pools: (conceal = false) => poolView(simulation.world, 'PMX1', 'en', conceal),
    states: () => view().nodes.map(({ status, votes = '' }) => `${status} ${votes.slice(0, 3)}`.trim()),
    seconds: () => Object.fromEntries(view().summary?.counters.map(({ id, ms }) => [id, ms / 1000]) ?? []),
    choose(key: string, label: string) {
      const action = actions(key).find((candidate) => candidate.label === label);
      if (!action) throw new Error(`${key} does not offer "${label}".`);
      for (const input of action.inputs) simulation.apply(input);
    },
    run(host: string, text: string) {
      simulation.apply({ kind: 'shell.open', session: text, host });
      simulation.apply({ kind: 'shell.line', session: text, text });
      wait(20);
    },
  };
}

describe('the shapes of the cluster picture', () => {
  it('closes the shop with its node, and opens it on the other one', () => {
    const { view, wait, choose } = operate(startDualNode());
    const shutters = () => view().nodes.map(({ guests }) => guests.find(({ isShop }) => isShop)?.open);
    expect(shutters()).toEqual([1, undefined]);
    choose('host  PMX1', 'Cut power');
    wait(30);
    expect(shutters()).toEqual([0, undefined]);
    wait(300);
    expect(shutters()).toEqual([undefined, 1]);
  });

  it('shows a token for each vote, unless concealed', () => {
    const { view, wait, choose } = operate(startDualNode());
    expect(view().nodes[1]?.tokens).toEqual(['self', 'node', 'qdevice']);
    choose('host  PMX1', 'Cut power');
    wait(30);
    expect(view().nodes.map(({ tokens }) => tokens)).toEqual([undefined, ['self', 'qdevice', 'missing']]);
    expect(view(true).nodes[1]?.tokens).toBeUndefined();
  });

  it('lets only a pulled cable hang', () => {
    const { view, choose } = operate(startDualNode());
    const cables = () => view().networks[0]?.cables ?? [];
    choose(cables()[0]?.key ?? '', 'Unplug cable');
    choose('host  PMX2', 'Cut power');
    expect(cables().map(({ isUnplugged }) => isUnplugged)).toEqual([true, false]);
  });
});

describe('a failover in the cluster picture', () => {
  it('is not confused with a restart that ended before the other node lost power', () => {
    const { view, wait, run, choose, seconds } = operate(simulationOf(DUAL_NODE));
    run('PMX1', 'qm reboot 100');
    wait(120);
    expect(seconds().downtime).toBeGreaterThan(0);
    choose('host  PMX2', 'Cut power');
    wait(30);
    expect(seconds().downtime).toBe(0);
    expect(view().summary?.text).toMatch(/^PMX2/);
  });

  it('counts downtime, freezes the unreplicated data, and ends with that data lost', () => {
    const { view, wait, choose, seconds } = operate(startDualNode());
    wait(10);
    expect(seconds()).toEqual({ downtime: 0, replicated: 130 });
    choose('host  PMX1', 'Cut power');
    const sentences = new Set<string>();
    for (let downtime = 0; downtime < 260 && !('lost' in seconds()); downtime += 5) {
      expect(seconds()).toEqual({ downtime, unreplicated: 130 });
      sentences.add(view().summary?.text ?? '');
      wait(5);
    }
    expect(seconds().lost).toBe(130);
    expect([...sentences].join()).toMatch(
      /no longer reach PMX1.*waits to see if PMX1 comes back.*s left.*Fencing.*s left.*booting on PMX2/,
    );
    expect([...sentences].join()).not.toMatch(/lock|master|[{}]/);
    expect(view().nodes.map(({ guests }) => guests)).toMatchObject([
      [{ isReplica: true, status: 'left behind' }],
      [{ isReplica: false, status: 'running', ha: 'HA' }],
    ]);
  });

  it('conceals counters, votes, HA states and ages', () => {
    const { view, wait, choose } = operate(startDualNode());
    choose('host  PMX1', 'Cut power');
    wait(100);
    for (const answer of [/HA fence/, /Fencing/, /votes/, /Quorate/, /ONLINE/, /replica, \d/, /downtime/]) {
      expect(JSON.stringify(view())).toMatch(answer);
      expect(JSON.stringify(view(true))).not.toMatch(answer);
    }
  });

  it('shows a guest behind an unplugged LAN cable as unreachable', () => {
    const { view, wait, choose, seconds } = operate(startDualNode());
    choose('port PMX1 eno1', 'Unplug cable');
    wait(30);
    expect(view().nodes[0]?.guests[0]?.status).toBe('unreachable');
    expect(seconds().downtime).toBe(30);
  });

  it('offers no fault whose repair needs a shell when there is none', () => {
    expect(
      operate(startDualNode())
        .actions('host  PMX1')
        .map(({ label }) => label),
    ).toEqual(['Cut power', 'Turn UPS off (whole rack)', 'Unplug all network cables']);
  });
});

describe('nodes and links', () => {
  it('shows what the third vote changes', () => {
    const { view, wait, choose, states } = operate(startSimulation('pair-qdevice'));
    expect(states()).toEqual(['Quorate 3/3', 'Quorate 3/3']);
    choose('host  PMX2', 'Cut power');
    wait(30);
    expect(states()).toEqual(['Quorate 2/3', 'No power']);
    expect(view().witnesses[0]?.links).toEqual([true, false]);
    choose('host  zeuge', 'Cut power');
    wait(60);
    expect(states()).toEqual(['No quorum 1/3', 'No power']);
    choose('host  PMX2', 'Turn on');
    expect(states()[1]).toBe('Starting');
    wait(180);
    expect(states()).toEqual(['Quorate 2/3', 'Quorate 2/3']);
  });

  it.each(['host  PMX1', 'host  zeuge', 'port PMX1 eno2', 'switch  lan', 'disk PMX1 sda'])(
    'shows and repairs every fault of %s',
    (key) => {
      const { view, wait, choose, actions } = operate(startSimulation('pair-qdevice'));
      const healthy = view();
      const faults = actions(key).filter(({ label }) => !label.includes('silently'));
      expect(faults.length).toBeGreaterThan(1);
      for (const { label } of faults) {
        choose(key, label);
        expect(view(), label).not.toEqual(healthy);
        choose(key, actions(key).find(({ isRepair }) => isRepair)?.label ?? 'a repair');
        wait(200);
        expect(view(), label).toEqual(healthy);
      }
    },
  );

  it('shows and repairs a partition made elsewhere', () => {
    const simulation = startSimulation('trio');
    const { view, choose } = operate(simulation);
    simulation.apply({
      kind: 'hardware.fault',
      fault: { kind: 'partition', groups: [['PMX1'], ['PMX2', 'PMX3']] },
    });
    expect(view().networks[1]?.cables.map(({ tone }) => tone)).toEqual(['failed', 'healthy', 'healthy']);
    choose('host  PMX1', 'Stop dropping packets');
    expect(simulation.world.hardware.pathCuts).toEqual([]);
  });

  it('shows the stopped guests of each standalone node, whatever its name', () => {
    const hosts = ['alpha', 'beta-2'].map((name, index) => labNode(index + 1, { name }));
    const { view, run } = operate(startSimulation({ ...LAB, name: 'own', hosts }));
    run('beta-2', 'qm create 200');
    expect(view().nodes).toMatchObject([
      { label: 'alpha', status: 'Standalone', guests: [] },
      { label: 'beta-2', guests: [{ label: 'VM 200', status: 'stopped' }] },
    ]);
  });

  it('keeps showing a replica whose job is disabled', () => {
    const { view, run } = operate(simulationOf(DUAL_NODE));
    run('PMX1', 'pvesr disable 100-0');
    expect(view().nodes[1]?.guests[0]).toMatchObject({ label: 'VM 100', isReplica: true });
    expect(view().summary?.text).toContain('Replication of VM 100 to PMX2 is disabled');
  });

  it.each([
    ['host  PMX1', 'Kill pve-cluster', 0, 'PMX1 cannot write to /etc/pve'],
    ['port PMX2 eno1', 'Drop outgoing packets', 400, 'Replication of VM 100 to PMX2 has failed'],
  ])('says why replication has stopped: %s, %s', (key, fault, seconds, reason) => {
    const { view, wait, choose } = operate(simulationOf(DUAL_NODE));
    choose(key, fault);
    if (seconds > 0) wait(seconds);
    expect(view().summary?.text).toContain(reason);
  });

  it('marks only the cables of an isolated node, and keeps the QDevice lines while concealed', () => {
    const simulation = startSimulation('pair-qdevice');
    simulation.apply({
      kind: 'hardware.fault',
      fault: { kind: 'partition', groups: [['PMX1'], ['PMX2', 'zeuge']] },
    });
    const { networks, witnesses } = operate(simulation).view(true);
    expect(networks.map(({ cables }) => cables.map(({ tone }) => tone))).toEqual(
      Array(3).fill(['failed', 'healthy']),
    );
    expect(witnesses).toMatchObject([{ label: 'QDevice zeuge', links: [false, true] }]);
  });

  it('says that a QDevice is not set up, but not because all nodes are off', () => {
    for (const scenario of ['pair', 'empty-pair'])
      for (const conceal of [false, true])
        expect(operate(startSimulation(scenario)).view(conceal).witnesses[0]?.status).toBe('Not set up');
    const { view, choose } = operate(startSimulation('pair-qdevice'));
    for (const node of ['PMX1', 'PMX2']) choose(`host  ${node}`, 'Cut power');
    expect(view().witnesses[0]?.status).toBe('No vote');
  });

  it('shows the state of Ceph OSDs', () => {
    const { view, wait, choose } = operate(startSimulation('trio-ceph'));
    const osd = () => view().nodes[2]?.storage[0]?.disks[0];
    expect(osd()?.status).toBe('osd.2 up/in');
    choose(osd()?.key ?? '', 'Pull disk');
    wait(60);
    expect(osd()).toMatchObject({ status: 'osd.2 down/in', tone: 'failed' });
  });

  it('survives a damaged HA status file during an outage', () => {
    const { view, wait, run, choose } = operate(startSimulation('trio-ceph'));
    run('PMX1', 'ha-manager add vm:100');
    wait(60);
    for (const host of ['PMX2', 'PMX3']) run(host, 'systemctl stop pve-ha-crm');
    choose('host  PMX1', 'Cut power');
    wait(30);
    run('PMX2', 'echo broken > /etc/pve/ha/manager_status');
    expect(view().nodes[0]?.guests[0]?.status).toBe('down');
  });
});

describe('the pool picture', () => {
  it('lists vdevs by role, and only the remaining disks as unused', () => {
    const { pools, run } = operate(startSimulation('pair'));
    run('PMX1', 'zpool create tank raidz1 sda sdb sdc log sdd cache sde spare sdf');
    expect(pools().pools[0]?.vdevs.map(({ label }) => label)).toEqual([
      'raidz1-0',
      'log · single disk',
      'cache',
      'spares',
    ]);
    expect(pools().otherDisks[0]?.disks.map(({ label }) => label)).toEqual(['nvme0n1', 'nvme1n1']);
  });

  it('shows checksum errors unless concealed, and the progress of a resilver', () => {
    const { pools, run, wait, choose } = operate(startSimulation('pair'));
    run('PMX1', 'zpool create tank mirror sda sdb; dd if=/dev/urandom of=/tank/a bs=1M count=50000');
    wait(900);
    choose('disk PMX1 sda', 'Corrupt data silently');
    run('PMX1', 'zpool scrub tank');
    wait(900);
    expect(JSON.stringify(pools())).toMatch(/CKSUM \d/);
    expect(JSON.stringify(pools(true))).not.toMatch(/CKSUM|repaired/);
    choose('disk PMX1 sda', 'Pull disk');
    run('PMX1', 'zpool replace tank sda sdc');
    expect(JSON.stringify(pools(true))).not.toMatch(/DEGRADED|REMOVED|pulled|failed/);
    expect(pools().pools[0]?.status).toBe('DEGRADED');
    expect(pools().pools[0]?.bars[1]?.label).toMatch(/^Resilver: [1-9]\d?%$/);
  });
});
