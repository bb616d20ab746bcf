import { describe, expect, it } from 'vitest';
import { expandNames } from '#shell/not-simulated.ts';
import { SUBSTITUTES } from '#shell/session/substitutes.ts';
import { startSimulation } from '#shell/simulation.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { openShell } from '../../../support/shell.ts';

describe('last', () => {
  const HISTORY = `PMX1# true
    @ fault reset PMX1
    @ advance 2m
    PMX1# reboot
    @ advance 3m
    PMX2# ssh PMX1
    PMX2# exit`;

  it('distinguishes a crash from a shutdown', () => {
    openShell('pair').play(
      HISTORY,
      `PMX1# last -x
      => reboot   system boot  7.0.14-14-pve    Mon Mar  2 08:57 - crash
      => root     pts/0                         Mon Mar  2 09:00 - crash
      => reboot   system boot  7.0.14-14-pve    Mon Mar  2 09:00 - 09:02  (00:02)
      => shutdown system down  7.0.14-14-pve    Mon Mar  2 09:02 - 09:02  (00:00)
      => root     pts/0        192.0.2.12       Mon Mar  2 09:05 - 09:05  (00:00)
      => wtmpdb begins Mon Mar  2 08:57:00 2026
      PMX1# last -F -1 reboot
      => 2026 - still running
      !> (00:02)
      !> root
      PMX1# last -n 3
      !> shutdown
      !> crash`,
    );
  });

  it('shows a crash only in the logins before Proxmox VE 9', () => {
    openShell(
      startSimulation({
        ...presets.pair,
        hosts: presets.pair.hosts.map((host) => ({ ...host, release: '8.4' })),
      }),
    ).play(
      HISTORY,
      `PMX1# last reboot
      !> crash
      => wtmp begins
      PMX1# last -x
      => Mon Mar  2 09:00 - crash  (00:00)
      => runlevel (to lvl 5)
      =>    still logged in`,
    );
  });
});

describe('the state of a link', () => {
  it('is the same in ethtool, ip and sysfs', () => {
    openShell('pair').play(`PMX1# ethtool eno2; cat /sys/class/net/eno2/speed
      => Speed: 10000Mb/s
      => Link detected: yes
      @ fault unplug PMX1 eno2
      PMX1# ethtool eno2; grep . /sys/class/net/*/carrier /sys/class/net/eno2/{operstate,carrier_changes}
      => Speed: Unknown!
      => Link detected: no
      => eno1/carrier:1
      => eno2/carrier:0
      => operstate:down
      => carrier_changes:2
      PMX1# ip -s -s l sh eno2 | tail -1 | awk '{ print "transns=" $NF }'
      => transns=2
      PMX1# ip link set eno3 down; cat /sys/class/net/eno3/carrier
      => Invalid argument
      PMX1# ethtool -i eno2
      => bus-info: 0000:03:00.1
      PMX1# ethtool eno9; echo $?
      => No such device
      => 75`);
  });

  it('decides whether the counters grow', () => {
    const on = openShell('pair');
    const counters = (name: string) => on.run('PMX1', `ip -s link show ${name}`).text;
    on.fault({ kind: 'unplug', host: 'PMX1', nic: 'eno2' });
    const [linked, unplugged] = [counters('eno1'), counters('eno2')];
    on.advance(10_000);
    expect(counters('eno1')).not.toBe(linked);
    expect(counters('eno2')).toBe(unplugged);
  });
});

describe('nc', () => {
  const on = openShell('pair-qdevice');
  on.fault({ kind: 'unplug', host: 'PMX2', nic: 'eno2' });

  it.each([
    ['-zvn 192.0.2.20 5403', '(UNKNOWN) [192.0.2.20] 5403 (?) open\n', 0],
    ['-zvn 192.0.2.20 5400-5410', '(UNKNOWN) [192.0.2.20] 5403 (?) open\n', 0],
    ['-z PMX2 ssh', '', 0],
    ['-z PMX2 85', '', 1],
    ['-zvn 192.0.2.12 80', '(UNKNOWN) [192.0.2.12] 80 (http) : Connection refused\n', 1],
    ['-zvn 10.10.10.12 22', '(UNKNOWN) [10.10.10.12] 22 (ssh) : No route to host\n', 1],
    ['-zvn -w 1 10.10.10.12 22', '(UNKNOWN) [10.10.10.12] 22 (ssh) : Connection timed out\n', 1],
    ['-zvnu 10.10.20.12 5406', '(UNKNOWN) [10.10.20.12] 5406 (?) open\n', 0],
    ['-zvnu 10.10.20.12 5407', '(UNKNOWN) [10.10.20.12] 5407 (?) : Connection refused\n', 1],
    ['-zvnu 10.10.10.12 5405', '(UNKNOWN) [10.10.10.12] 5405 (?) open\n', 0],
    ['-z nowhere 22', 'nowhere: forward host lookup failed: Unknown host\n', 1],
    ['-z PMX2 70000', 'invalid port 70000\n', 1],
    ['-z PMX2', 'no port[s] to connect to\n', 1],
    ['-z PMX2 111', 'nc to port 111: not simulated yet\n', 1],
    ['-lp 99', 'nc -l: not simulated yet\n', 1],
  ])('%s', (args, text, exitCode) => {
    expect(on.run('PMX1', `nc ${args}`)).toMatchObject({ text, exitCode });
  });

  it('is refused once the service has stopped', () => {
    on.run('zeuge', 'systemctl stop corosync-qnetd');
    expect(on.run('PMX1', 'nc -zv 192.0.2.20 5403').text).toContain('Connection refused');
  });
});

describe('the terminal', () => {
  const on = openShell('pair');
  const CTRL_X = '\x18';
  const EXAMPLES: Readonly<Record<string, string>> = {
    less: 'less /etc/hostname',
    ping: 'ping -c1 PMX2',
    top: 'top -bn1',
    pgrep: 'pgrep corosync',
    sgdisk: 'sgdisk -p /dev/sda',
    awk: 'awk 1 /etc/hostname',
    scp: 'scp /etc/hostname PMX2:/tmp/',
    'grep -F': 'grep -F PMX /etc/hostname',
    'grep -r': 'grep -r auto /etc/network',
    'journalctl -kf': 'timeout 1 journalctl -kf; test $? = 124',
    cp: 'cp /etc/hostname /tmp/copy',
    mv: 'touch /tmp/old && mv /tmp/old /tmp/new',
    rm: 'touch /tmp/gone && rm /tmp/gone',
    mkdir: 'mkdir /tmp/made',
    grep: 'grep PMX /etc/hostname',
    systemctl: 'systemctl is-active corosync',
    journalctl: 'journalctl -n 1',
    'zpool iostat': 'zpool create tank sda && zpool iostat',
  };

  // The two `zarc*` programs are missing only before OpenZFS 2.4: see `incomplete-lists.test.ts`.
  const offered = Object.entries(SUBSTITUTES).filter(([substitute]) => !substitute.startsWith('arc'));

  it.each(offered)('offers `%s`, which works, for %s', (substitute, names) => {
    for (const name of expandNames(names).filter((each) => !each.includes('*')))
      expect(on.run('PMX1', name.replace(':', ' ')).text, name).toContain(`Use "${substitute}" instead.`);
    const line = substitute
      .replace(/HOST/, 'PMX2')
      .replace('PORT', '22')
      .replace(/NAME|WORD/, 'zpool');
    const answer = on.run('PMX1', EXAMPLES[substitute] ?? line.replace('hosts zpool', 'hosts PMX2'));
    if (answer.mode === 'keys') on.simulation.apply({ kind: 'shell.type', session: 'PMX1', data: CTRL_X });
    expect(on.world.shell.sessions.PMX1).toMatchObject({ lastExit: 0, mode: 'prompt' });
  });

  it('has egrep', () => {
    expect(on.run('PMX1', "seq 12 | egrep -c '^(1|2)$'").text).toBe('2\n');
  });

  it('has a help that fits the terminal of a lab and ends with where to find more', () => {
    const lines = on.run('PMX1', 'help').text.trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(7);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    expect(lines[1]).toMatch(/^Cluster +pvecm ha-manager/);
    expect(lines.at(-1)).toContain('help --all');
  });

  it('ends the list of all commands with those of the course', () => {
    expect(on.run('PMX1', 'help --all').text).toMatch(
      /^Other commands.* {2}awk .*Commands that the course uses:\n\n {2}pvecm /s,
    );
  });

  it('is a console, also while its host is down', () => {
    openShell('pair').play(`@ fault power-off PMX2
      PMX2# true
      => PMX2 is powered off
      !> ssh
      @ fault power-on PMX2
      PMX2# true
      => PMX2 is still booting`);
  });
});
