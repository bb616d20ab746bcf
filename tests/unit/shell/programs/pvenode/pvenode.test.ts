import { describe, expect, it } from 'vitest';
import { ContainerLab } from '../guest/container-lab.ts';
import { haCluster, SETTLED_MS } from '../ha-manager/ha-cluster.ts';

/** The output of the real `pvenode help`. */
const LISTING = `USAGE: pvenode <COMMAND> [ARGS] [OPTIONS]

       pvenode acme account deactivate [<name>]
       pvenode acme account info [<name>] [FORMAT_OPTIONS]
       pvenode acme account list
       pvenode acme account update [<name>] [OPTIONS]
       pvenode acme account register [<name>] {<contact>} [OPTIONS]
       pvenode acme cert order [OPTIONS]
       pvenode acme cert renew [OPTIONS]
       pvenode acme cert revoke
       pvenode acme plugin add <type> <id> [OPTIONS]
       pvenode acme plugin config <id> [FORMAT_OPTIONS]
       pvenode acme plugin list [OPTIONS] [FORMAT_OPTIONS]
       pvenode acme plugin remove <id>
       pvenode acme plugin set <id> [OPTIONS]

       pvenode cert delete [<restart>]
       pvenode cert info [FORMAT_OPTIONS]
       pvenode cert set <certificates> [<key>] [OPTIONS] [FORMAT_OPTIONS]

       pvenode config get [OPTIONS]
       pvenode config set [OPTIONS]

       pvenode task list [OPTIONS] [FORMAT_OPTIONS]
       pvenode task log <upid> [OPTIONS]
       pvenode task status <upid> [FORMAT_OPTIONS]

       pvenode migrateall <target> [OPTIONS]
       pvenode startall [OPTIONS]
       pvenode stopall [OPTIONS]
       pvenode wakeonlan <node>

       pvenode help [<extra-args>] [OPTIONS]
`;

describe('pvenode', () => {
  it('lists its commands like the real pvenode', () => {
    const { stdout } = haCluster([]);
    expect(stdout('pvenode help').replace(/ +$/gm, '')).toBe(LISTING);
  });

  it('lists tasks with a one-word status, and shows their full logs', () => {
    const { type, stdout } = haCluster([100], []);
    type('PMX1', 'qm start 100; qm start 100');
    const rows = stdout('pvenode task list --typefilter qmstart --noborder --noheader | cat').split('\n');
    const stamp = '\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d';
    expect(rows[0]).toMatch(new RegExp(`^UPID:PMX1:\\S+ qmstart 100 root@pam ${stamp} ${stamp} OK$`));
    expect(rows[1]).toMatch(/ ERROR$/);
    expect(stdout('pvenode task list --errors --noborder --noheader')).toMatch(/^UPID[^\n]*\n$/);
    expect(stdout('pvenode task list --vmid 101')).toBe('');
    const upid = /UPID\S+/.exec(rows[1] ?? '')?.[0];
    expect(stdout(`pvenode task log ${upid}`)).toBe('\nTASK ERROR: VM 100 already running\n');
    expect(stdout(`pvenode task status ${upid} --output-format json`)).toContain(
      '"exitstatus":"VM 100 already running"',
    );
    expect(type('PMX1', 'pvenode task log 100').stderr).toContain('upid: unable to parse worker upid\n');
  });

  it('lists a running task with --source active', () => {
    const { type, stdout, wait } = haCluster([100], []);
    type('PMX1', 'qm start 100');
    const line = 'qm shutdown 100 --timeout 5 & sleep 1; pvenode task list --source active --noborder | cat';
    expect(type('PMX1', line).stdout).toMatch(/ qmshutdown 100 root@pam \S+ \S+ +RUNNING\n/);
    wait(10_000);
    expect(stdout('pvenode task list --source active')).not.toContain('UPID');
  });

  it('starts the onboot guests and stops all guests, skipping HA resources', () => {
    const { type, stdout, wait } = haCluster([100, 101, 102], [102]);
    wait(SETTLED_MS);
    stdout('qm set 100 --onboot 1');
    expect(stdout('pvenode startall')).toBe('Starting VM 100\n');
    expect(stdout('pvenode startall --force 1')).toBe('Starting VM 101\n');
    wait(SETTLED_MS);
    const stopped = type('PMX1', 'pvenode stopall --timeout 30');
    expect(stopped.stdout).toBe(
      'Stopping VM 101 (timeout = 30 seconds)\nStopping VM 100 (timeout = 30 seconds)\n',
    );
    expect(stopped.tookMs).toBeLessThan(12_000);
    expect(stdout('qm status 100; qm status 101; qm status 102')).toBe(
      'status: stopped\nstatus: stopped\nstatus: running\n',
    );
  });

  it('migrates all guests to another node', () => {
    const { type, stdout } = haCluster([100, 101], []);
    type('PMX1', 'qm start 100');
    expect(stdout('pvenode migrateall PMX2')).toBe(
      'Migrating VM 101\nMigrating VM 100\nAll jobs finished, used 2 workers in total.\n',
    );
    expect(stdout('qm status 100; qm status 101', 'PMX2')).toBe('status: running\nstatus: stopped\n');
    expect(type('PMX1', 'pvenode migrateall PMX2').stderr).toBe('no migrations worker started...\n');
    expect(type('PMX1', 'pvenode migrateall PMX9').stderr).toBe("no such cluster node 'PMX9'\n");
  });

  it('starts, stops and migrates containers too, migrating in restart mode', () => {
    const lab = new ContainerLab();
    lab.create('--hostname dns1 --onboot 1');
    lab.outputOf('qm create 100 --onboot 1 --startup order=2');
    lab.outputOf('pct set 101 --startup order=1');
    expect(lab.outputOf('pvenode startall')).toBe('Starting CT 101\nStarting VM 100\n');
    expect(lab.outputOf('pvenode stopall')).toBe(
      'Stopping VM 100 (timeout = 180 seconds)\nStopping CT 101 (timeout = 180 seconds)\n',
    );
    lab.outputOf('pct start 101; sleep 20');
    expect(lab.outputOf('pvenode migrateall PMX2')).toContain('Migrating CT 101\nMigrating VM 100\n');
    expect(lab.outputOf('pct status 101; qm status 100', 'PMX2')).toBe('status: running\nstatus: stopped\n');
  });

  it('wakes a node whose MAC address is configured', () => {
    const { type, stdout, lose, world } = haCluster([]);
    const mac = world.hardware.hosts.PMX2?.nics[0]?.mac;
    lose('PMX2', 10_000);
    expect(type('PMX1', 'pvenode wakeonlan PMX1').stderr).toBe(
      "'PMX1' is local node, cannot wake my self!\n",
    );
    expect(type('PMX1', 'pvenode wakeonlan PMX2').stderr).toBe(
      "No wake on LAN MAC address defined for 'PMX2'!\n",
    );
    stdout(`echo 'wakeonlan: ${mac}' > /etc/pve/nodes/PMX2/config`);
    expect(stdout('pvenode wakeonlan PMX2')).toBe(`Wake on LAN packet send for '${mac}'\n`);
    expect(world.hardware.hosts.PMX2?.power).toBe('on');
  });

  it('stores the options of a node in its config file', () => {
    const { type, stdout } = haCluster([]);
    type('PMX1', "pvenode config set --description 'Rack 3: left' --wakeonlan mac=BC:24:11:00:00:01");
    const text = '#Rack 3%3A left\nwakeonlan: mac=BC:24:11:00:00:01\n';
    expect(stdout('pvenode config get')).toBe(text);
    expect(stdout('cat /etc/pve/nodes/PMX1/config', 'PMX2')).toBe(text);
    type('PMX1', 'pvenode config set --delete description --startall-onboot-delay 5');
    expect(stdout('pvenode config get')).toBe('startall-onboot-delay: 5\nwakeonlan: mac=BC:24:11:00:00:01\n');
    type('PMX1', "printf '#50%% full, 100%%ig, gr%%C3%%BCn %%FF\\n' > /etc/pve/nodes/PMX1/config");
    expect(stdout('pvenode config get')).toBe('#50% full, 100%ig, gr%C3%BCn %EF%BF%BD\n');
    expect(type('PMX1', 'pvenode config set --wakeonlan BD:24:11:00:00:01').stderr).toContain(
      'wakeonlan.mac: invalid format - value does not look like a valid unicast MAC address\n',
    );
  });
});
