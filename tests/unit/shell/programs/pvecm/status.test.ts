import { describe, test } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const CRASH = "=> Can't use an undefined value as a HASH reference at /usr/share/perl5/PVE/CLI/pvecm.pm";

function damage(sed: string): string {
  return `PMX1# sed -i -e '${sed}' -e 's/config_version: .*/config_version: 9/' /etc/pve/corosync.conf
    @ advance 10s`;
}

describe('with a syntax error in the shared corosync.conf', () => {
  test.each([
    ['s/^logging {/logging/', "=> missing ':' after key 'logging'"],
    ['s/^quorum {/quorum{/', "=> missing ':' after key 'quorum{'"],
    ['s/^quorum {/logging {/', "=> section 'logging' already exists and not marked as array!"],
    ['/^logging {/d', "=> parse error - uncexpected '}'"],
    ['0,/^}/{/^}/d}', '!> missing'],
  ])('pvecm status crashes on every node after %s', (sed, warning) => {
    openShell('pair-qdevice').play(`${damage(sed)}
      PMX1# pvecm status; echo "exit $?"\n${warning}\n${CRASH}\n!> Quorate\n=> exit 255
      PMX2# pvecm status\n${CRASH}`);
  });

  test('the tools that do not read the file still answer', () => {
    openShell('pair-qdevice').play(`${damage('s/^logging {/logging/')}
      PMX1# corosync-quorumtool -s\n=> Quorate:          Yes
      PMX1# pvecm nodes\n=> PMX1 (local)
      PMX1# ha-manager status\n=> quorum OK`);
  });

  test('pvecm refuses to change the file, and releases its lock', () => {
    openShell('pair-qdevice').play(`${damage('s/^logging {/logging/')}
      PMX1# pvecm delnode PMX2\n=> missing ':' after key 'logging'\n!> Killing
      PMX1# ls /etc/pve/priv/lock\n!> file-corosync_conf`);
  });

  test('pvecm status does not miss the last closing brace, although corosync does', () => {
    openShell('pair-qdevice').play(`${damage('/^totem {/,$s/^}//')}
      PMX1# corosync -t\n=> Missing closing brace
      PMX1# pvecm status\n=> Config Version:   9\n=> Quorate:          Yes`);
  });
});

describe('a node whose QDevice client is stopped', () => {
  const STOPPED = 'PMX1# systemctl stop corosync-qdevice\n@ advance 1m';

  test('shows NR for itself while another client runs', () => {
    openShell('pair-qdevice').play(
      STOPPED,
      `PMX1# pvecm status
      => Total votes:      2
      !> Quorate Qdevice
      => 0x00000001          1         NR 10.10.10.11 (local)
      => 0x00000002          1    A,V,NMW 10.10.10.12
      => 0x00000000          0            Qdevice (votes 1)
      PMX2# pvecm status
      => Total votes:      3
      => 0x00000001          1         NR 10.10.10.11`,
    );
  });

  test('shows no QDevice once no client runs', () => {
    openShell('pair-qdevice').play(
      STOPPED,
      'PMX2# systemctl stop corosync-qdevice\nPMX1# pvecm status\n!> Qdevice',
    );
  });
});

test('a node expects the third vote only after it has seen its peer since booting', () => {
  openShell('pair-qdevice').play(`@ fault power-off PMX1\n@ fault power-off PMX2\n@ fault power-off zeuge
    @ fault power-on PMX1\n@ advance 3m
    PMX1# pvecm status\n=> Expected votes:   2\n=> Total votes:      1\n=> A,NV,NMW
    @ fault power-on zeuge\n@ advance 3m
    PMX1# pvecm status\n=> Expected votes:   2\n=> Total votes:      2\n=> A,V,NMW
    @ fault power-on PMX2\n@ advance 3m
    PMX1# pvecm status\n=> Expected votes:   3`);
});
