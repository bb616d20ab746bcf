import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

/** Three equal nodes, of which one runs all resources: the greatest possible imbalance. */
function lopsided(crs: string): Shell {
  const on = openShell('trio-ceph');
  on.run('PMX1', 'for id in 301 302; do qm create $id --memory 1024; ha-manager add vm:$id; done');
  on.run('PMX1', `pvesh set /cluster/options --crs ${crs}`);
  on.advance(180_000);
  return on;
}

const master = (on: Shell): string => on.run('PMX2', 'ha-manager status | grep ^master').text;

describe('the load imbalance', () => {
  it('is shown in per cent by the status and the API, also while HA is disarmed', () => {
    const on = lopsided(
      'ha=static,ha-auto-rebalance=1,ha-auto-rebalance-threshold=100,ha-auto-rebalance-margin=100',
    );
    expect(master(on)).toMatch(/ - static load CRS \(load imbalance: 100\.0%\)\n$/);
    expect(on.run('PMX1', 'pvesh get /cluster/ha/status/current --output-format json').text).toContain(
      '(load imbalance: 100.0%)',
    );
    on.run('PMX1', 'ha-manager crm-command disarm-ha freeze');
    on.advance(60_000);
    expect(master(on)).toMatch(/freeze - static load CRS \(load imbalance: [\d.]+%\)\n$/);
  });

  it('is logged in per cent when a resource is moved', () => {
    const on = lopsided('ha=static,ha-auto-rebalance=1');
    const logs = ['PMX1', 'PMX2', 'PMX3'].map(
      (node) => on.run(node, 'journalctl -u pve-ha-crm | grep auto').text,
    );
    expect(logs.join('')).toContain('(expected change for imbalance from 100.0% to 50.0%)');
  });

  it('is not shown without automatic rebalancing', () => {
    const on = lopsided('ha=dynamic,ha-auto-rebalance=1');
    on.run('PMX1', 'pvesh set /cluster/options --crs ha=dynamic');
    on.advance(30_000);
    expect(master(on)).toMatch(/ - dynamic load CRS\n$/);
  });
});
