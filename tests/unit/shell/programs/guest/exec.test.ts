import { describe, expect, it } from 'vitest';
import { ContainerLab } from './container-lab.ts';

const MINUTE_MS = 60_000;
/** Prints the timestamps before and after each gap in the heartbeat file. */
const PRINT_GAPS = `awk 'NR > 1 && $1 > last + 1 { print last, $1 } { last = $1 }' /root/heartbeat`;

function running(): ContainerLab {
  const lab = new ContainerLab();
  lab.create('--hostname dns1 --start 1');
  lab.advance(5000);
  return lab;
}

describe('a running container', () => {
  it('has its own file system and hostname', () => {
    const lab = running();
    lab.outputOf('echo here > /root/who');
    lab.outputOf("pct exec 101 -- bash -c 'echo inside > /root/who'");
    expect(lab.outputOf('cat /root/who /tank/subvol-101-disk-0/root/who')).toBe('here\ninside\n');
    expect(lab.outputOf('pct exec 101 -- hostname')).toBe('dns1\n');
    expect(lab.outputOf('pct exec 101 -- uptime')).toMatch(/ up 0 min, {2}0 users,/);
    expect(lab.outputOf('pct exec 101 -- qm list')).toContain('command not found');
  });

  it('offers a shell through pct enter until exit or until it is stopped', () => {
    const lab = running();
    expect(lab.run('PMX1', 'pct enter 101').prompt).toBe('root@dns1:~# ');
    lab.run('PMX1', 'cd /etc');
    expect(lab.outputOf('qm list')).toBe('bash: qm: command not found\n');
    expect(lab.run('PMX1', 'exit')).toMatchObject({ text: 'exit\n', prompt: 'root@PMX1:~# ' });
    lab.run('PMX1', 'pct enter 101');
    lab.run('PMX2', 'ssh PMX1 pct stop 101');
    lab.advance(1000);
    expect(lab.run('PMX1', 'hostname')).toMatchObject({ text: 'PMX1\n', prompt: 'root@PMX1:~# ' });
    expect(lab.outputOf('pct enter 101')).toBe("container '101' not running!\n");
  });

  it("inherits the caller's environment unless --keep-env is 0", () => {
    const lab = running();
    lab.outputOf('export COLOUR=red');
    const show = "bash -c 'echo $COLOUR $HOME'";
    expect(lab.outputOf(`pct exec 101 -- ${show}`)).toBe('red /root\n');
    expect(lab.outputOf(`pct exec 101 --keep-env 0 -- ${show}`)).toBe('/root\n');
    lab.run('PMX1', 'pct enter 101');
    expect(lab.outputOf('echo $COLOUR; exit')).toContain('red\n');
    lab.run('PMX1', 'pct enter 101 --keep-env 0');
    expect(lab.outputOf('echo "<$COLOUR>"; exit')).toContain('<>\n');
  });

  it('supports pct push and pct pull', () => {
    const lab = running();
    lab.outputOf('echo hello > note; pct push 101 note /srv/note --perms 600');
    expect(lab.outputOf('pct exec 101 -- stat -c %a /srv/note')).toBe('600\n');
    expect(lab.outputOf('pct pull 101 /srv/note back; cat back')).toBe('hello\n');
    expect(lab.outputOf('pct push 101 missing /srv/x')).toBe(
      'failed to open missing: No such file or directory\n',
    );
    expect(lab.outputOf('pct stop 101; pct push 101 note /srv/x')).toBe(
      'can only push files to a running CT\n',
    );
  });

  it('mounts extra volumes and host directories', () => {
    const lab = running();
    lab.outputOf('mkdir /srv/films; echo film > /srv/films/one');
    lab.outputOf('pct set 101 --mp0 vmdata:4,mp=/srv/data --mp1 /srv/films,mp=/films');
    expect(lab.outputOf('grep ^mp /etc/pve/lxc/101.conf')).toBe(
      'mp0: vmdata:subvol-101-disk-1,mp=/srv/data,size=4G\nmp1: /srv/films,mp=/films\n',
    );
    lab.outputOf("pct exec 101 -- bash -c 'echo kept > /srv/data/file'");
    expect(lab.outputOf('pct exec 101 -- cat /films/one; cat /tank/subvol-101-disk-1/file')).toBe(
      'film\nkept\n',
    );
    expect(lab.outputOf('pct exec 101 -- ls /srv /')).toContain('/srv:\ndata\n');
    expect(lab.outputOf('pct exec 101 -- df -h | tr -s " " | cut -d " " -f 1,2,6')).toBe(
      'Filesystem Size Mounted\ntank/subvol-101-disk-0 8.0G /\n' +
        'tank/subvol-101-disk-1 4.0G /srv/data\n/dev/mapper/pve-root 32G /films\n',
    );
    expect(lab.outputOf('pct exec 101 -- df /srv/data/file')).toContain('/srv/data\n');
    expect(lab.outputOf('pct snapshot 101 one')).toBe('snapshot feature is not available\n');
    lab.outputOf('pct set 101 --delete mp0,mp1');
    expect(lab.outputOf('pct exec 101 -- ls /srv/data; pct config 101 | grep disk-1')).toBe(
      'unused0: vmdata:subvol-101-disk-1\n',
    );
    lab.outputOf('pct set 101 --delete unused0');
    expect(lab.outputOf('zfs list -Ho name -r tank')).toBe('tank\ntank/subvol-101-disk-0\n');
  });

  it('writes a heartbeat every second, which shows the gap after a failover', () => {
    const lab = running();
    lab.outputOf("pvesr create-local-job 101-0 PMX2 --schedule '*/1'; ha-manager add ct:101 --state started");
    lab.advance(2 * MINUTE_MS + 20_000);
    const lastSeen = Number(lab.outputOf('pct exec 101 -- tail -n 1 /root/heartbeat'));
    expect(lastSeen).toBe(Number(lab.outputOf('date +%s')));
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.advance(5 * MINUTE_MS);
    expect(lab.outputOf('pct status 101', 'PMX2')).toBe('status: running\n');
    const holes = lab.outputOf(`pct exec 101 -- ${PRINT_GAPS}`, 'PMX2').trim().split('\n');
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
    lab.outputOf('pvesr disable 101-0', 'PMX2');
    lab.fault({ kind: 'power-on', host: 'PMX1' });
    lab.advance(3 * MINUTE_MS);
    lab.open('PMX1');
    expect(Number(lab.outputOf('tail -n 1 /tank/subvol-101-disk-0/root/heartbeat'))).toBe(lastSeen);
  });
});
