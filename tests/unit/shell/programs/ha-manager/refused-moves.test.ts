/** Node affinity limits where an administrator can move an HA resource. */
import { expect, test } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const GUESTS = `PMX1# qm create 100; qm create 101; ha-manager add vm:100; ha-manager add vm:101
  @ advance 1m`;
const RULE = 'PMX1# ha-manager rules add node-affinity home --resources vm:100 --nodes';
const REFUSED = "- resource 'vm:100' not allowed on target node 'PMX2'";
const STATUS = '@ advance 1m\nPMX1# ha-manager status';

test.each([
  ['PMX1:2,PMX2:1', 1, 'PMX1'],
  ['PMX1:2,PMX2:1 --strict 1', 1, 'PMX1'],
  ['PMX1', 1, 'PMX1'],
  ['PMX1,PMX3 --strict 1', 0, 'PMX1'],
  ['PMX1,PMX2 --strict 1', 1, 'PMX2'],
  ['PMX1:2,PMX2:1 --strict 1', 0, 'PMX2'],
  ['PMX1', 0, 'PMX2'],
  ['PMX1 --disable 1', 1, 'PMX2'],
])('with the nodes %s and failback %i, a migration to PMX2 ends on %s', (nodes, failback, node) => {
  const mark = node === 'PMX1' ? '=>' : '!>';
  openShell('trio').play(
    GUESTS,
    `${RULE} ${nodes}; ha-manager set vm:100 --failback ${failback}
    PMX1# ha-manager migrate vm:100 PMX2
    ${mark} ${REFUSED}
    ${STATUS}
    => service vm:100 (${node}, started)
    PMX1# for node in PMX1 PMX2 PMX3; do ssh $node journalctl -u pve-ha-crm; done
    ${mark} crm command 'migrate vm:100 PMX2' error - service 'vm:100' is not allowed on node 'PMX2'`,
  );
});

test('every way of requesting the move is refused', () => {
  const { world } = openShell('trio').play(
    GUESTS,
    `${RULE} PMX1:2,PMX2:1
    PMX1# ha-manager relocate vm:100 PMX2
    => cannot relocate resource 'vm:100' to node 'PMX2':
    PMX1# qm migrate 100 PMX2 --online
    => ${REFUSED}
    => command 'ha-manager migrate vm:100 PMX2' failed
    PMX1# pvesh create /cluster/ha/resources/vm:100/migrate --node PMX2
    PMX1# pvenode migrateall PMX2
    ${STATUS}
    => service vm:100 (PMX1, started)
    => service vm:101 (PMX2, started)`,
  );
  expect(world.events.filter(({ type }) => type === 'guests.ended')).toHaveLength(1);
});

test('a node in maintenance mode does not count, and a companion inherits the rule', () => {
  openShell('trio').play(
    GUESTS,
    `${RULE} PMX1
    PMX1# ha-manager rules add resource-affinity pair --resources vm:100,vm:101 --affinity positive
    PMX1# ha-manager migrate vm:101 PMX3
    => - resource 'vm:101' not allowed on target node 'PMX3'
    PMX1# ha-manager crm-command node-maintenance enable PMX1
    ${STATUS}
    => service vm:100 (PMX2, started)
    PMX1# ha-manager migrate vm:100 PMX3
    ${STATUS}
    => service vm:100 (PMX3, started)`,
  );
});

test('with a group of Proxmox VE 8, the guest moves and comes back', () => {
  openShell('pair-qdevice-8.4').play(
    GUESTS,
    `PMX1# ha-manager groupadd home --nodes PMX1:2,PMX2:1; ha-manager set vm:100 --group home
    PMX1# ha-manager migrate vm:100 PMX2
    !> cannot
    @ advance 1m
    ${STATUS}
    => service vm:100 (PMX1, started)
    PMX1# journalctl -u pve-ha-crm
    => to 'started'  (node = PMX2)`,
  );
});
