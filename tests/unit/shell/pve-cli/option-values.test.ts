/** The tools know upstream's options in each release, and refuse invalid values with upstream's messages. */
import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';

test('an invalid keyboard layout or weight is not stored', () => {
  openShell('pair').play(`PMX1# qm create 200 --keyboard de-ch --shares 50000
    PMX1# qm set 200 --keyboard zzzz
    => keyboard: value 'zzzz' does not have a value in the enumeration 'da, de, de-ch,
    PMX1# qm set 200 --shares 50001
    => shares: value must have a maximum value of 50000
    PMX1# qm config 200
    => keyboard: de-ch
    => shares: 50000`);
});

test.each([
  ['qm set 200 --machine q36', 'machine.type: value does not match the regex pattern'],
  ['qm set 200 --cpu host,turbo=1', 'cpu.turbo: property is not defined in schema'],
  ['qm set 200 --rng0 /dev/zero', "rng0.source: value '/dev/zero' does not have a value"],
  ['qm set 200 --startdate tomorrow', 'startdate: value does not match the regex pattern'],
  ['qm disk move 200 scsi0 local --format vdi', "enumeration 'raw, qcow2, vmdk'"],
  ['qm disk move 200 scsi0 local --format qcow2', 'format: not simulated yet'],
  ['pct resize 300 disk0 +1G', "disk: value 'disk0' does not have a value in the enumeration 'rootfs, mp0,"],
  ['pct resize 300 rootfs 8GB', 'size: value does not match the regex pattern'],
  ['pvesm set local --preallocation none', "enumeration 'off, metadata, falloc, full'"],
  ['pvesm set local --max-protected-backups -2', 'value must have a minimum value of -1'],
  ['pvesm add pbs vault --port 65536', 'port: value must have a maximum value of 65535'],
  ['pvesm add pbs vault --fingerprint ab:cd', 'fingerprint: value does not match the regex pattern'],
  ['pvesm add lvm slow --saferemove perhaps', '400 unable to parse boolean option'],
  ['pvesm alloc local 200 vm-200-disk-0 1G --format vdi', "format: value 'vdi' does not have a value"],
  ['pveum realm add corp --type ldap --port ldaps', "port: type check ('integer') failed - got 'ldaps'"],
  ['pveum realm add corp --type ldap --mode tls', "enumeration 'ldap, ldaps, ldap+starttls'"],
  ['pveum realm modify pve --default perhaps', '400 unable to parse boolean option'],
  ['pveum realm modify pve --tfa type=sms', "tfa.type: value 'sms' does not have a value"],
  ['pveum realm sync corp --purge', '--purge: not simulated yet'],
  ['pveum user modify root@pam --append', "groups: missing property - 'append' requires this property"],
  ['pvenode config set --acme mail=root', 'acme.mail: property is not defined in schema'],
])('%s', (line, answer) => {
  openShell('pair').play(`PMX1# ${line}\n=> ${answer}`);
});

test('valid property strings and switches are stored', () => {
  openShell(
    'pair',
  ).play(`PMX1# qm create 200 --machine pc-q35-9.2+pve1,viommu=intel --cpu host,flags=+aes --rng0 source=/dev/urandom
    PMX1# qm config 200
    => machine: pc-q35-9.2+pve1,viommu=intel
    PMX1# pveum realm modify pve --default yes; cat /etc/pve/domains.cfg
    => default 1`);
});

test.each([
  ['pair', 'qmrestore local:backup/x.vma 200 --ha-managed', 'ha-managed: not simulated yet'],
  ['pair-8.4', 'qmrestore local:backup/x.vma 200 --ha-managed', 'Unknown option: ha-managed'],
  ['pair', 'qm start 200 --with-conntrack-state', 'not simulated yet'],
  ['pair-8.4', 'qm start 200 --with-conntrack-state', 'Unknown option: with-conntrack-state'],
  ['pair', 'pvesm set local --maxfiles 3', 'Unknown option: maxfiles'],
  ['pair-8.4', 'pvesm set local --maxfiles 3', 'maxfiles: not simulated yet'],
  ['pair-7.3', 'pveum pool list --poolid web', 'Unknown option: poolid'],
])('%s: %s', (scenario, line, answer) => {
  openShell(scenario).play(`PMX1# ${line}\n=> ${answer}`);
});

test('pveum pool list shows the members of one pool', () => {
  openShell(
    'pair',
  ).play(`PMX1# qm create 200; pveum pool add web; pveum pool add test; pveum pool modify web --vms 200 --storage local
    PMX1# pveum pool list --poolid web --output-format json
    => "id":"qemu/200"
    => "storage":"local"
    !> "poolid":"test"
    PMX1# pveum pool list --poolid web
    => │ members
    PMX1# pveum pool list
    => test
    PMX1# pvesh get /pools --poolid web --type storage --output-format json
    => "storage":"local"
    !> qemu/200
    PMX1# pveum pool list --poolid mail
    => pool 'mail' does not exist
    PMX1# pveum pool list --type qemu
    => poolid: missing property - 'type' requires this property`);
});
