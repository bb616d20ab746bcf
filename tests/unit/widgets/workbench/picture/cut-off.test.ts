/** The picture, the web interface, the replication arrow and the downtime agree about a node that is cut off. */
import { describe, expect, it } from 'vitest';
import { parseFault } from '#course/script/directives.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { isWebInterfaceUp } from '#course/web-interface/press.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';

function open(cluster: string) {
  const simulation = simulationOf({ ...DUAL_NODE, cluster });
  return (faults: string, seconds: number) => {
    for (const words of faults.split('; '))
      simulation.apply({ kind: 'hardware.fault', fault: parseFault(words) });
    simulation.apply({ kind: 'advance', ms: seconds * 1000 });
    const { nodes, networks, replication, summary } = clusterView(simulation.world, 'en');
    return {
      isLanCut: [networks[0], networks[0].cables[0]].some(({ tone }) => tone === 'failed'),
      isWebDown: !isWebInterfaceUp(simulation.world, 'PMX1'),
      isGuestDown: nodes[0].guests[0].tone === 'failed',
      downtimeMs: summary.counters[0].ms,
      arrow: replication?.tone,
    };
  };
}

const clients = (isCut: boolean) => ({ isLanCut: isCut, isWebDown: isCut, isGuestDown: isCut });

describe('a network fault', () => {
  it.each([
    ['pair-qdevice', 'partition PMX1 PMX2,zeuge', true, 'degraded'],
    ['pair-qdevice', 'partition PMX1 PMX2 zeuge', true, 'degraded'],
    ['pair-qdevice', 'partition PMX2 PMX1,zeuge', false, 'degraded'],
    ['pair-qdevice', 'partition zeuge PMX1,PMX2', false, 'healthy'],
    ['pair-qdevice', 'unplug PMX1 eno1', true, 'degraded'],
    ['pair-qdevice', 'unplug PMX2 eno1', false, 'degraded'],
    ['pair-qdevice', 'unplug PMX1 eno2', false, 'healthy'],
    ['pair-qdevice', 'switch-off lan', true, 'degraded'],
    ['pair-qdevice', 'switch-off corosync0', false, 'healthy'],
    ['pair-qdevice', 'cut-path PMX1 PMX2 lan', false, 'degraded'],
    ['pair-qdevice', 'cut-path PMX1 PMX2 lan; cut-path PMX1 zeuge lan', true, 'degraded'],
    ['pair-qdevice', 'cut-path PMX2 PMX1 lan; cut-path zeuge PMX1 lan', true, 'degraded'],
    ['pair', 'partition PMX1 PMX2', false, 'degraded'],
    ['pair', 'switch-off corosync0; switch-off corosync1', false, 'degraded'],
    ['trio', 'partition PMX1 PMX2,PMX3', true, undefined],
    ['trio', 'partition PMX3 PMX1,PMX2', false, undefined],
  ])('in %s, %s, is shown the same everywhere', (cluster, faults, isCut, arrow) => {
    expect(open(cluster)(faults, 30)).toEqual({ ...clients(isCut), downtimeMs: isCut ? 30_000 : 0, arrow });
  });

  it('stops counting as downtime when it is repaired', () => {
    const viewAfter = open('pair-qdevice');
    viewAfter('partition PMX1 PMX2,zeuge', 10);
    expect(viewAfter('heal', 30)).toEqual({ ...clients(false), downtimeMs: 10_000, arrow: 'healthy' });
  });
});

it.each(['poweroff', 'reboot', 'pct shutdown 101'])('no guest is said to boot during %s', (line) => {
  const simulation = simulationOf(DUAL_NODE);
  simulation.apply({ kind: 'shell.request', host: 'PMX1', line });
  const captions = Array.from({ length: 50 }, () => {
    simulation.apply({ kind: 'advance', ms: 500 });
    return clusterView(simulation.world, 'en').summary.text;
  }).join('\n');
  expect(captions).toContain('is shutting down on PMX1');
  expect(captions).not.toContain('booting on');
});
