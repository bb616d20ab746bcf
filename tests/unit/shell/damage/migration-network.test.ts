/** A migration network in which a node has no address. */
import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { REPLICATED_VM } from './scripts.ts';

const NETWORK = 'PMX1# pvesh set /cluster/options --migration secure,network=10.10.20.0/24';
const MISSING =
  "could not get migration ip: no IP address configured on local node for network '10.10.20.0/24'";
const FAILED = "pvecm mtunnel -migration_network 10.10.20.0/24 -get_migration_ip' failed: exit code 255";
const REMOVE = "sed -i 's/address 10.10.20./address 10.10.30./' /etc/network/interfaces; ifreload -a";
const RESTORE = "sed -i 's/address 10.10.30./address 10.10.20./' /etc/network/interfaces; ifreload -a";

test.each([`PMX2# ${RESTORE}`, 'PMX1# pvesh set /cluster/options --delete migration'])(
  'migration and replication fail while the target lacks the address, until %s',
  (cure) => {
    openShell('pair').play(
      REPLICATED_VM,
      `${NETWORK}
      PMX2# ${REMOVE}
      PMX1# qm migrate 100 PMX2
      => ${MISSING}
      => ${FAILED}
      !> migration aborted
      PMX1# pvesr run --id 100-0
      => ${MISSING}
      PMX1# pvesr status
      => ${FAILED}
      ${cure}
      @ advance 20s
      PMX1# qm migrate 100 PMX2
      => migration finished successfully`,
    );
  },
);

test('the task of an HA move names the missing address', () => {
  openShell('pair').play(
    REPLICATED_VM,
    `${NETWORK}; ha-manager add vm:100
    PMX2# ${REMOVE}
    @ advance 2m
    PMX1# ha-manager migrate vm:100 PMX2
    @ advance 1m
    PMX1# cat /var/log/pve/tasks/*/*qmigrate*
    => ${MISSING}
    => ${FAILED}
    PMX1# ha-manager status
    => vm:100 (PMX1, started)`,
  );
});

test.each([
  ['PMX2# systemctl stop ssh', FAILED],
  [`PMX1# ${REMOVE}`, "Can't connect to destination address using public key"],
])('after %s, the target is not blamed for a missing address', (damage, error) => {
  openShell('pair').play(
    `${NETWORK}; qm create 100\n${damage}\nPMX1# qm migrate 100 PMX2\n=> ${error}\n!> ${MISSING}`,
  );
});
