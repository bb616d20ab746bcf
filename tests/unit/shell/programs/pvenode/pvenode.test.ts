import { describe, expect, it } from 'vitest';
import { containerLab } from '../guest/container-lab.ts';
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
    const { run } = haCluster([]);
    expect(run('PMX1', 'pvenode help').stdout.replace(/ +$/gm, '')).toBe(LISTING);
  });

  it('lists tasks with a one-word status, and shows their full logs', () => {
    const { run } = haCluster([100], []);
    run('PMX1', 'qm start 100; qm start 100');
    const rows = run(
      'PMX1',
      'pvenode task list --typefilter qmstart --noborder --noheader | cat',
    ).stdout.split('\n');
    const stamp = '\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d';
    expect(rows[0]).toMatch(new RegExp(`^UPID:PMX1:\\S+ qmstart 100 root@pam ${stamp} ${stamp} OK$`));
    expect(rows[1]).toMatch(/ ERROR$/);
    expect(run('PMX1', 'pvenode task list --errors --noborder --noheader').stdout).toMatch(/^UPID[^\n]*\n$/);
    expect(run('PMX1', 'pvenode task list --vmid 101').stdout).toBe('');
    const upid = /UPID\S+/.exec(rows[1] ?? '')?.[0];
    expect(run('PMX1', `pvenode task log ${upid}`).stdout).toBe('\nTASK ERROR: VM 100 already running\n');
    expect(run('PMX1', `pvenode task status ${upid} --output-format json`).stdout).toContain(
      '"exitstatus":"VM 100 already running"',
    );
    expect(run('PMX1', 'pvenode task log 100').stderr).toContain('upid: unable to parse worker upid\n');
  });

  it('lists a running task with --source active', () => {
    const { run, advance } = haCluster([100], []);
    run('PMX1', 'qm start 100');
    const line = 'qm shutdown 100 --timeout 5 & sleep 1; pvenode task list --source active --noborder | cat';
    expect(run('PMX1', line).stdout).toMatch(/ qmshutdown 100 root@pam \S+ \S+ +RUNNING\n/);
    advance(10_000);
    expect(run('PMX1', 'pvenode task list --source active').stdout).not.toContain('UPID');
  });

  it('starts the onboot guests and stops all guests, skipping HA resources', () => {
    const { run, advance } = haCluster([100, 101, 102], [102]);
    advance(SETTLED_MS);
    run('PMX1', 'qm set 100 --onboot 1').stdout;
    expect(run('PMX1', 'pvenode startall').stdout).toBe('Starting VM 100\n');
    expect(run('PMX1', 'pvenode startall --force 1').stdout).toBe('Starting VM 101\n');
    advance(SETTLED_MS);
    const stopped = run('PMX1', 'pvenode stopall --timeout 30');
    expect(stopped.stdout).toBe(
      'Stopping VM 101 (timeout = 30 seconds)\nStopping VM 100 (timeout = 30 seconds)\n',
    );
    expect(stopped.tookMs).toBeLessThan(12_000);
    expect(run('PMX1', 'qm status 100; qm status 101; qm status 102').stdout).toBe(
      'status: stopped\nstatus: stopped\nstatus: running\n',
    );
  });

  it('migrates all guests to another node', () => {
    const { run } = haCluster([100, 101], []);
    run('PMX1', 'qm start 100');
    expect(run('PMX1', 'pvenode migrateall PMX2').stdout).toBe(
      'Migrating VM 101\nMigrating VM 100\nAll jobs finished, used 2 workers in total.\n',
    );
    expect(run('PMX2', 'qm status 100; qm status 101').stdout).toBe('status: running\nstatus: stopped\n');
    expect(run('PMX1', 'pvenode migrateall PMX2').stderr).toBe('no migrations worker started...\n');
    expect(run('PMX1', 'pvenode migrateall PMX9').stderr).toBe("no such cluster node 'PMX9'\n");
  });

  it('starts, stops and migrates containers too, migrating in restart mode', () => {
    const lab = containerLab();
    lab.create('--hostname dns1 --onboot 1');
    lab.run('PMX1', 'qm create 100 --onboot 1 --startup order=2').text;
    lab.run('PMX1', 'pct set 101 --startup order=1').text;
    expect(lab.run('PMX1', 'pvenode startall').text).toBe('Starting CT 101\nStarting VM 100\n');
    expect(lab.run('PMX1', 'pvenode stopall').text).toBe(
      'Stopping VM 100 (timeout = 180 seconds)\nStopping CT 101 (timeout = 180 seconds)\n',
    );
    lab.run('PMX1', 'pct start 101; sleep 20').text;
    expect(lab.run('PMX1', 'pvenode migrateall PMX2').text).toContain('Migrating CT 101\nMigrating VM 100\n');
    expect(lab.run('PMX2', 'pct status 101; qm status 100').text).toBe('status: running\nstatus: stopped\n');
  });

  it('wakes a node whose MAC address is configured', () => {
    const { run, lose, world } = haCluster([]);
    const mac = world.hardware.hosts.PMX2?.nics[0]?.mac;
    lose('PMX2', 10_000);
    expect(run('PMX1', 'pvenode wakeonlan PMX1').stderr).toBe("'PMX1' is local node, cannot wake my self!\n");
    expect(run('PMX1', 'pvenode wakeonlan PMX2').stderr).toBe(
      "No wake on LAN MAC address defined for 'PMX2'!\n",
    );
    run('PMX1', `echo 'wakeonlan: ${mac}' > /etc/pve/nodes/PMX2/config`).stdout;
    expect(run('PMX1', 'pvenode wakeonlan PMX2').stdout).toBe(`Wake on LAN packet send for '${mac}'\n`);
    expect(world.hardware.hosts.PMX2?.power).toBe('on');
  });

  it('stores the options of a node in its config file', () => {
    const { run } = haCluster([]);
    run('PMX1', "pvenode config set --description 'Rack 3: left' --wakeonlan mac=BC:24:11:00:00:01");
    const text = '#Rack 3%3A left\nwakeonlan: mac=BC:24:11:00:00:01\n';
    expect(run('PMX1', 'pvenode config get').stdout).toBe(text);
    expect(run('PMX2', 'cat /etc/pve/nodes/PMX1/config').stdout).toBe(text);
    run('PMX1', 'pvenode config set --delete description --startall-onboot-delay 5');
    expect(run('PMX1', 'pvenode config get').stdout).toBe(
      'startall-onboot-delay: 5\nwakeonlan: mac=BC:24:11:00:00:01\n',
    );
    run('PMX1', "printf '#50%% full, 100%%ig, gr%%C3%%BCn %%FF\\n' > /etc/pve/nodes/PMX1/config");
    expect(run('PMX1', 'pvenode config get').stdout).toBe('#50% full, 100%ig, gr%C3%BCn %EF%BF%BD\n');
    expect(run('PMX1', 'pvenode config set --wakeonlan BD:24:11:00:00:01').stderr).toContain(
      'wakeonlan.mac: invalid format - value does not look like a valid unicast MAC address\n',
    );
  });
});
