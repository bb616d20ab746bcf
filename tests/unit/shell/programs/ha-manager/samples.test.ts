/** The complete samples of the command reference for `ha-manager` and the journals of its daemons. */
import { describe, expect, it } from 'vitest';
import type { PveRelease } from '#simulator/os/pve-releases.ts';
import { maskVolatileValues, referenceCluster } from '../reference-cluster.ts';
import { SETTLED_MS } from './ha-cluster.ts';

const STATUS = `quorum OK
master pve1 (active, Tue Nov 22 10:31:05 2022)
lrm pve1 (active, Tue Nov 22 10:31:02 2022)
lrm pve2 (idle, Tue Nov 22 10:31:04 2022)
lrm pve3 (idle, Tue Nov 22 10:31:06 2022)
service vm:100 (pve1, started)
`;

const STATUS_9 = `quorum OK
master pve1 (active, Tue Nov 22 10:31:05 2022)
fencing armed (CRM watchdog active)
lrm pve1 (active, watchdog active, Tue Nov 22 10:31:02 2022)
lrm pve2 (idle, watchdog standby, Tue Nov 22 10:31:04 2022)
service vm:100 (pve1, started)
`;

const CONFIG = `vm:100
	comment web server
	max_relocate 1
	max_restart 1
	state started

`;

const FORWARDED = `root@pve1:~# qm migrate 100 pve2 --online
Requesting HA migration for VM 100 to node pve2
root@pve1:~# qm start 100
Requesting HA start for VM 100
root@pve1:~# qm shutdown 100
Requesting HA stop for VM 100
`;

const FAILOVER = `node 'pve2': state changed from 'online' => 'unknown'
service 'vm:100': state changed from 'started' to 'fence'
node 'pve2': state changed from 'unknown' => 'fence'
successfully acquired lock 'ha_agent_pve2_lock'
fencing: acknowledged - got agent lock for node 'pve2'
node 'pve2': state changed from 'fence' => 'unknown'
service 'vm:100': state changed from 'fence' to 'recovery'
recover service 'vm:100' from fenced node 'pve2' to node 'pve1'
service 'vm:100': state changed from 'recovery' to 'started'  (node = pve1)
`;

const RECEIVING = `successfully acquired lock 'ha_agent_pve1_lock'
watchdog active
status change wait_for_agent_lock => active
starting service vm:100
service status vm:100 started
`;

const USAGE = `USAGE: ha-manager <COMMAND> [ARGS] [OPTIONS]

       ha-manager crm-command node-maintenance disable <node>
       ha-manager crm-command node-maintenance enable <node>
       ha-manager crm-command migrate <sid> <node>
       ha-manager crm-command relocate <sid> <node>
       ha-manager crm-command arm-ha
       ha-manager crm-command disarm-ha <resource-mode>
       ha-manager crm-command stop <sid> <timeout>

       ha-manager rules add <type> <rule> --resources <string> [OPTIONS]
       ha-manager rules config [OPTIONS] [FORMAT_OPTIONS]
       ha-manager rules list [OPTIONS] [FORMAT_OPTIONS]
       ha-manager rules remove <rule>
       ha-manager rules set <type> <rule> [OPTIONS]

       ha-manager groupadd <group> --nodes <string> [OPTIONS]
       ha-manager groupconfig
       ha-manager groupremove <group>
       ha-manager groupset <group> [OPTIONS]

       ha-manager add <sid> [OPTIONS]
       ha-manager config [OPTIONS]
       ha-manager remove <sid> [OPTIONS]
       ha-manager set <sid> [OPTIONS]

       ha-manager status [OPTIONS]

       ha-manager help [<extra-args>] [OPTIONS]
`;

/** Creates the reference cluster with pve1 as the HA master and VM 100 on the node `home`. */
function withMaster(nodes: 2 | 3, home = 'pve1', release: PveRelease = '9.2') {
  const cluster = referenceCluster({ nodes, release });
  const others = ['pve2', 'pve3'].slice(0, nodes - 1);
  for (const host of others) cluster.run(host, 'systemctl stop pve-ha-crm');
  cluster.run(home, 'qm create 100 --name web1');
  cluster.run(
    'pve1',
    "ha-manager add vm:100 --comment 'web server' --max_relocate 1 --max_restart 1 --state started",
  ).text;
  cluster.advance(SETTLED_MS);
  for (const host of others) cluster.run(host, 'systemctl start pve-ha-crm');
  cluster.advance(SETTLED_MS);
  return cluster;
}

describe('samples of ha-manager', () => {
  it.each([
    ['7.3', 3, STATUS],
    ['8.4', 3, STATUS],
    ['9.2', 2, STATUS_9],
  ] as const)('shows the status as %s does', (release, nodes, sample) => {
    const { run } = withMaster(nodes, 'pve1', release);
    expect(maskVolatileValues(run('pve1', 'ha-manager status').text)).toBe(maskVolatileValues(sample));
    expect(run('pve1', 'ha-manager config').text).toBe(CONFIG);
  });

  it('receives the requests that are forwarded for HA-managed guests', () => {
    const { run } = withMaster(3);
    for (const [, line = '', answer] of FORWARDED.matchAll(/# (.*)\n(.*\n)/g))
      expect(run('pve1', line).text).toBe(answer);
  });

  it('lists its commands', () => {
    expect(referenceCluster({ nodes: 2 }).run('pve1', 'ha-manager help').text.replace(/ +$/gm, '')).toBe(
      USAGE,
    );
  });
});

describe('samples of the journal of a failover', () => {
  it('logs the failover on the master and on the node that takes over', () => {
    const { run, fault, advance } = withMaster(3, 'pve2');
    run('pve3', 'qm create 101; ha-manager add 101');
    advance(SETTLED_MS);
    fault({ kind: 'power-off', host: 'pve2' });
    advance(200_000);
    expect(run('pve1', 'journalctl -u pve-ha-crm -o cat --no-pager').text).toContain(FAILOVER);
    const lines = run('pve1', "journalctl -u pve-ha-lrm -o cat --no-pager | grep -v 'task\\|UPID'").text;
    expect(lines).toContain(RECEIVING);
  });

  it.each([
    ['7.3', 'client watchdog expired - disable watchdog updates\n'],
    [
      '9.2',
      'client (PID N) watchdog is about to expire\nclient (PID N) watchdog expired - disable watchdog updates\n',
    ],
  ] as const)(
    'logs on %s how an isolated master loses its locks before the watchdog resets it',
    (release, watchdog) => {
      const { run, fault, advance } = withMaster(3, 'pve1', release);
      fault({ kind: 'unplug', host: 'pve1', nic: 'enp1s0' });
      advance(65_000);
      const journal = (unit: string) => run('pve1', `journalctl -u ${unit} -o cat --no-pager`).text;
      expect(journal('pve-ha-crm')).toContain('status change master => lost_manager_lock\n');
      expect(journal('pve-ha-lrm')).toContain('status change active => lost_agent_lock\n');
      expect(journal('watchdog-mux').replace(/PID \d+/g, 'PID N')).toContain(watchdog);
    },
  );
});
