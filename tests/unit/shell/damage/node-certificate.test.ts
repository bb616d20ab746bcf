/** A node's certificate keeps the address and names for which it was issued. */
import { test } from 'vitest';
import { webFingerprint } from '#shell/programs/pvecm/certificate.ts';
import { openShell } from '../../support/shell.ts';

const MOVED = `PMX1# sed -i 's/192.0.2.11/192.0.2.31/' /etc/network/interfaces /etc/hosts; ifreload -a
  PMX1# systemctl restart pve-cluster; pvecm create moved
  @ advance 30s`;
const RENEW = 'PMX1# pvecm updatecerts --force; systemctl restart pveproxy';
const JOINED = "=> successfully added node 'PMX2'";
const join = (target: string) => `PMX2# pvecm add ${target}\nPMX2# proxmox\nPMX2# yes`;
const refused = (target: string) =>
  `${join(target)}\n=> 500 Can't connect to ${target}:8006 (hostname verification failed)`;

test('a join by the new address fails until the certificate is renewed by force', () => {
  openShell('empty-pair').play(
    MOVED,
    `PMX1# pvecm updatecerts; pvenode cert info
    => "192.0.2.11"
    ${refused('192.0.2.31')}
    ${RENEW}; pvenode cert info
    => "192.0.2.31"
    !> "192.0.2.11"
    ${join('192.0.2.31')}
    ${JOINED}`,
  );
});

test('a join by the address of a Corosync link fails', () => {
  openShell('empty-pair').play(`PMX1# pvecm create duo\n@ advance 30s\n${refused('10.10.10.11')}`);
});

test('a fingerprint replaces the name check, and stays the same so that saved runs replay', () => {
  const simulation = openShell('empty-pair').play(MOVED);
  const fingerprint = webFingerprint(simulation.world, 'PMX1');
  simulation.play(
    `${RENEW}\nPMX2# pvecm add 10.10.10.11 --fingerprint ${fingerprint}\nPMX2# proxmox\n${JOINED}`,
  );
});
