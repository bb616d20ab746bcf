import { describe, expect, it } from 'vitest';
import { type ContainerLab, containerLab } from './container-lab.ts';

const MINUTE_MS = 60_000;
/** Prints the timestamps before and after each gap in the heartbeat file. */
const PRINT_GAPS = `awk 'NR > 1 && $1 > last + 1 { print last, $1 } { last = $1 }' /root/heartbeat`;

function running(): ContainerLab {
  const lab = containerLab();
  lab.create('--hostname dns1 --start 1');
  lab.advance(5000);
  return lab;
}

describe('a running container', () => {
  it('has its own file system and hostname', () => {
    const lab = running();
    lab.run('PMX1', 'echo here > /root/who').text;
    lab.run('PMX1', "pct exec 101 -- bash -c 'echo inside > /root/who'").text;
    expect(lab.run('PMX1', 'cat /root/who /tank/subvol-101-disk-0/root/who').text).toBe('here\ninside\n');
    expect(lab.run('PMX1', 'pct exec 101 -- hostname').text).toBe('dns1\n');
    expect(lab.run('PMX1', 'pct exec 101 -- uptime').text).toMatch(/ up 0 min, {2}0 users,/);
    expect(lab.run('PMX1', 'pct exec 101 -- qm list').text).toContain('command not found');
  });

  it('offers a shell through pct enter until exit or until it is stopped', () => {
    const lab = running();
    expect(lab.run('PMX1', 'pct enter 101').prompt).toBe('root@dns1:~# ');
    lab.run('PMX1', 'cd /etc');
    expect(lab.run('PMX1', 'qm list').text).toBe('bash: qm: command not found\n');
    expect(lab.run('PMX1', 'exit')).toMatchObject({ text: 'exit\n', prompt: 'root@PMX1:~# ' });
    lab.run('PMX1', 'pct enter 101');
    lab.run('PMX2', 'ssh PMX1 pct stop 101');
    lab.advance(1000);
    expect(lab.run('PMX1', 'hostname')).toMatchObject({ text: 'PMX1\n', prompt: 'root@PMX1:~# ' });
    expect(lab.run('PMX1', 'pct enter 101').text).toBe("container '101' not running!\n");
  });

  it("inherits the caller's environment unless --keep-env is 0", () => {
    const lab = running();
    lab.run('PMX1', 'export COLOUR=red').text;
    const show = "bash -c 'echo $COLOUR $HOME'";
    expect(lab.run('PMX1', `pct exec 101 -- ${show}`).text).toBe('red /root\n');
    expect(lab.run('PMX1', `pct exec 101 --keep-env 0 -- ${show}`).text).toBe('/root\n');
    lab.run('PMX1', 'pct enter 101');
    expect(lab.run('PMX1', 'echo $COLOUR; exit').text).toContain('red\n');
    lab.run('PMX1', 'pct enter 101 --keep-env 0');
    expect(lab.run('PMX1', 'echo "<$COLOUR>"; exit').text).toContain('<>\n');
  });

  it('supports pct push and pct pull', () => {
    const lab = running();
    lab.run('PMX1', 'echo hello > note; pct push 101 note /srv/note --perms 600').text;
    expect(lab.run('PMX1', 'pct exec 101 -- stat -c %a /srv/note').text).toBe('600\n');
    expect(lab.run('PMX1', 'pct pull 101 /srv/note back; cat back').text).toBe('hello\n');
    expect(lab.run('PMX1', 'pct push 101 missing /srv/x').text).toBe(
      'failed to open missing: No such file or directory\n',
    );
    expect(lab.run('PMX1', 'pct stop 101; pct push 101 note /srv/x').text).toBe(
      'can only push files to a running CT\n',
    );
  });

  it('mounts extra volumes and host directories', () => {
    const lab = running();
    lab.run('PMX1', 'mkdir /srv/films; echo film > /srv/films/one').text;
    lab.run('PMX1', 'pct set 101 --mp0 vmdata:4,mp=/srv/data --mp1 /srv/films,mp=/films').text;
    expect(lab.run('PMX1', 'grep ^mp /etc/pve/lxc/101.conf').text).toBe(
      'mp0: vmdata:subvol-101-disk-1,mp=/srv/data,size=4G\nmp1: /srv/films,mp=/films\n',
    );
    lab.run('PMX1', "pct exec 101 -- bash -c 'echo kept > /srv/data/file'").text;
    expect(lab.run('PMX1', 'pct exec 101 -- cat /films/one; cat /tank/subvol-101-disk-1/file').text).toBe(
      'film\nkept\n',
    );
    expect(lab.run('PMX1', 'pct exec 101 -- ls /srv /').text).toContain('/srv:\ndata\n');
    expect(lab.run('PMX1', 'pct exec 101 -- df -h | tr -s " " | cut -d " " -f 1,2,6').text).toBe(
      'Filesystem Size Mounted\ntank/subvol-101-disk-0 8.0G /\n' +
        'tank/subvol-101-disk-1 4.0G /srv/data\n/dev/mapper/pve-root 32G /films\n',
    );
    expect(lab.run('PMX1', 'pct exec 101 -- df /srv/data/file').text).toContain('/srv/data\n');
    expect(lab.run('PMX1', 'pct snapshot 101 one').text).toBe('snapshot feature is not available\n');
    lab.run('PMX1', 'pct set 101 --delete mp0,mp1').text;
    expect(lab.run('PMX1', 'pct exec 101 -- ls /srv/data; pct config 101 | grep disk-1').text).toBe(
      'unused0: vmdata:subvol-101-disk-1\n',
    );
    lab.run('PMX1', 'pct set 101 --delete unused0').text;
    expect(lab.run('PMX1', 'zfs list -Ho name -r tank').text).toBe('tank\ntank/subvol-101-disk-0\n');
  });

  it('writes a heartbeat every second, which shows the gap after a failover', () => {
    const lab = running();
    lab.run(
      'PMX1',
      "pvesr create-local-job 101-0 PMX2 --schedule '*/1'; ha-manager add ct:101 --state started",
    ).text;
    lab.advance(2 * MINUTE_MS + 20_000);
    const lastSeen = Number(lab.run('PMX1', 'pct exec 101 -- tail -n 1 /root/heartbeat').text);
    expect(lastSeen).toBe(Number(lab.run('PMX1', 'date +%s').text));
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.advance(5 * MINUTE_MS);
    expect(lab.run('PMX2', 'pct status 101').text).toBe('status: running\n');
    const holes = lab.run('PMX2', `pct exec 101 -- ${PRINT_GAPS}`).text.trim().split('\n');
    expect(holes).toHaveLength(1);
    const [kept = 0, back = 0] = holes[0]?.split(' ').map(Number) ?? [];
    // Writes since the last replication are lost. Downtime covers fencing, recovery and the start on the other node.
    expect(lastSeen - kept).toBeGreaterThan(0);
    expect(lastSeen - kept).toBeLessThanOrEqual(60);
    const [answered] = lab.world.guests.answering['101']?.slice(-1) ?? [];
    const startedS = Math.floor((lab.world.kernel.startEpochMs + (answered?.sinceMs ?? 0)) / 1000);
    expect(back).toBe(startedS + 1);
    expect(back - lastSeen).toBeGreaterThan(120);
    // The lost data remains on the failed node's disks until the next replication.
    lab.run('PMX2', 'pvesr disable 101-0').text;
    lab.fault({ kind: 'power-on', host: 'PMX1' });
    lab.advance(3 * MINUTE_MS);
    lab.open('PMX1');
    expect(Number(lab.run('PMX1', 'tail -n 1 /tank/subvol-101-disk-0/root/heartbeat').text)).toBe(lastSeen);
  });
});
