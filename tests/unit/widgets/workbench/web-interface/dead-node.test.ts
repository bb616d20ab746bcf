import { describe, expect, it } from 'vitest';
import { webInterfaceOf } from './browser.ts';

const MINUTE_MS = 60_000;
const LAST_KNOWN = ['100 (erp): running', '101 (spare): stopped'];
const UNKNOWN = ['100: unknown', '101: unknown'];

/** PMX1 has a running and a stopped VM, and the interface of PMX2 is open. */
function cluster() {
  const browser = webInterfaceOf('pair-qdevice');
  browser.run('PMX1', 'qm create 100 --name erp; qm start 100; qm create 101 --name spare');
  browser.advance(MINUTE_MS);
  const look = () => browser.look({ host: 'PMX2' });
  const entries = (kind: string) =>
    look().items.flatMap((item) => (item.kind === kind ? `${item.label}: ${item.mark}` : []));
  const runningCount = () =>
    look()
      .panel.parts.find(({ title }) => title === 'Guests')
      .tiles[0].counts.find(({ mark }) => mark === 'running').count;
  return { ...browser, guests: () => entries('qemu'), nodes: () => entries('node'), runningCount };
}

describe("a dead node's guests", () => {
  it('keep their last status and their names for five minutes, below a red cross', () => {
    const { fault, advance, guests, nodes, runningCount } = cluster();
    fault({ kind: 'power-off', host: 'PMX1' });
    for (const ms of [1000, 12_000, 4.5 * MINUTE_MS]) {
      advance(ms);
      expect([guests(), runningCount()]).toEqual([LAST_KNOWN, 1]);
    }
    expect(nodes()).toEqual(['PMX1: offline', 'PMX2: online']);
    advance(32_000);
    expect([guests(), runningCount()]).toEqual([UNKNOWN, 0]);
  });

  it('are stopped if they were stopped before the node failed', () => {
    const { run, fault, advance, guests } = cluster();
    run('PMX1', 'qm stop 100');
    fault({ kind: 'power-off', host: 'PMX1' });
    advance(MINUTE_MS);
    expect(guests()).toEqual(['100 (erp): stopped', '101 (spare): stopped']);
  });

  it('do not show what happens on a node after it has left', () => {
    const { run, advance, guests } = cluster();
    run('PMX1', 'systemctl stop corosync');
    advance(MINUTE_MS);
    expect(guests()).toEqual(LAST_KNOWN);
    run('PMX1', 'pkill kvm');
    expect(guests()).toEqual(LAST_KNOWN);
  });

  it('show their true status once the node is back', () => {
    const { fault, advance, guests } = cluster();
    fault({ kind: 'power-off', host: 'PMX1' });
    advance(20_000);
    fault({ kind: 'power-on', host: 'PMX1' });
    advance(3 * MINUTE_MS);
    expect(guests()).toEqual(['100 (erp): stopped', '101 (spare): stopped']);
  });

  it('are unknown to a node that has restarted its cluster file system since', () => {
    const { run, fault, advance, guests } = cluster();
    fault({ kind: 'power-off', host: 'PMX1' });
    advance(20_000);
    run('PMX2', 'systemctl restart pve-cluster');
    advance(20_000);
    expect(guests()).toEqual(UNKNOWN);
  });
});
