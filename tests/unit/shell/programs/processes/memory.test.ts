import { describe, expect, it } from 'vitest';
import { nodeStatus } from '#shell/api/node-status.ts';
import { openShell, type Shell } from '../../../support/shell.ts';

const LIMIT = '/sys/module/zfs/parameters/zfs_arc_max';
const MIB = 2 ** 20;

/** Creates a pool on PMX1 and writes `files` (name to size in MiB) to it. */
function withFiles(files: Readonly<Record<string, number>>, scenario = 'pair'): Shell {
  const on = openShell(scenario);
  on.run('PMX1', 'zpool create tank mirror nvme-A nvme-B');
  for (const [name, mib] of Object.entries(files)) {
    on.run('PMX1', `dd if=/dev/urandom of=/tank/${name} bs=1M count=${mib}`);
  }
  return on;
}

function restart(on: Shell): void {
  on.run('PMX1', 'reboot');
  on.advance(200_000);
  on.open('PMX1');
}

/** MiB in use, as `free` counts them. */
function usedMib(on: Shell): number {
  return Number(on.run('PMX1', "free -m | awk '/^Mem/ { print $3 }'").text);
}

function arc(on: Shell, name: string): number {
  return Number(on.run('PMX1', `awk '$1 == "${name}" { print $3 }' /proc/spl/kstat/zfs/arcstats`).text);
}

describe('the ZFS ARC', () => {
  it('caches data on the first read, and is empty after a boot', () => {
    const on = withFiles({ film: 600 });
    restart(on);
    const before = usedMib(on);
    on.run('PMX1', 'cat /tank/film > /dev/null');
    expect(usedMib(on) - before).toBeGreaterThanOrEqual(600);
    expect(usedMib(on) - before).toBeLessThan(605);
    expect([arc(on, 'hits'), arc(on, 'misses')]).toEqual([0, 4800]);
    const after = usedMib(on);
    on.run('PMX1', 'cat /tank/film > /dev/null');
    expect(usedMib(on)).toBe(after);
    expect([arc(on, 'hits'), arc(on, 'misses')]).toEqual([4800, 4800]);
    on.run('PMX1', 'rm /tank/film; sync');
    expect(usedMib(on) - before).toBeLessThan(5);
  });

  it("grows to the installer's limit of 10% of memory, and applies a new limit at once", () => {
    const on = withFiles({ film: 2000 });
    const limit = Number(on.run('PMX1', `cat ${LIMIT}`).text);
    const total = Number(on.run('PMX1', "free -b | awk '/^Mem/ { print $2 }'").text);
    expect(Math.abs(limit - total / 10)).toBeLessThan(MIB);
    expect(on.run('PMX1', 'cat /etc/modprobe.d/zfs.conf').text).toBe(`options zfs zfs_arc_max=${limit}\n`);
    expect(arc(on, 'size')).toBe(limit);
    on.run('PMX1', `echo ${600 * MIB} > ${LIMIT}`);
    expect(arc(on, 'size')).toBe(600 * MIB);
  });

  it('ignores a zfs_arc_max below zfs_arc_min until that is lowered too', () => {
    const on = withFiles({ film: 800 });
    on.run('PMX1', `echo ${100 * MIB} > ${LIMIT}`);
    expect(arc(on, 'size')).toBeGreaterThan(800 * MIB);
    expect(on.run('PMX1', 'dmesg -t | tail -1').text).toBe(
      `WARNING: ignoring tunable zfs_arc_max (using ${arc(on, 'c_max')} instead)\n`,
    );
    on.run('PMX1', `echo ${50 * MIB} > /sys/module/zfs/parameters/zfs_arc_min; echo ${100 * MIB} > ${LIMIT}`);
    expect(arc(on, 'size')).toBe(100 * MIB);
  });

  it('applies the settings in /etc/modprobe.d at the next boot', () => {
    const on = openShell('pair');
    const before = arc(on, 'c_max');
    on.run('PMX1', `echo "options zfs zfs_arc_max=${300 * MIB}" > /etc/modprobe.d/zfs.conf`);
    expect(arc(on, 'c_max')).toBe(before);
    restart(on);
    expect(arc(on, 'c_max')).toBe(300 * MIB);
    expect(arc(on, 'c_min')).toBe(150 * MIB);
  });

  it.each([
    ['pair-7.3', 'half of it', (total: number) => total / 2],
    ['pair', 'all but 1 GiB', (total: number) => total - 2 ** 30],
  ])('has a default limit relative to memory on %s: %s', (scenario, _, most) => {
    const on = openShell(scenario);
    on.run('PMX1', 'rm -f /etc/modprobe.d/zfs.conf');
    restart(on);
    expect(arc(on, 'c_max')).toBe(Math.floor(most(arc(on, 'memory_all_bytes'))));
  });

  it('shrinks when guests need memory', () => {
    const on = openShell('pair');
    on.run('PMX1', `echo ${13 * 1024 * MIB} > ${LIMIT}`);
    on.run('PMX1', 'zpool create tank mirror nvme-A nvme-B');
    on.run('PMX1', 'dd if=/dev/urandom of=/tank/film bs=1M count=12000');
    const before = arc(on, 'size');
    for (const vmid of [100, 101]) on.run('PMX1', `qm create ${vmid} --memory 8192; qm start ${vmid}`);
    on.advance(60_000);
    expect(before - arc(on, 'size')).toBeGreaterThan(4096 * MIB);
    expect(on.run('PMX1', "free -m | awk '/^Mem/ { print ($7 > 0) }'").text).toBe('1\n');
  });

  it('is the same in every program and in the web interface', () => {
    const on = withFiles({ film: 700 });
    const used = usedMib(on);
    expect(Math.floor(nodeStatus(on.world, 'PMX1').memory.used / MIB)).toBe(used);
    const top = on.run('PMX1', 'top -b -n1 | grep "MiB Mem"').text;
    expect(Math.floor(Number(/([\d.]+) used/.exec(top)?.[1]))).toBe(used);
    const [total = 0, available = 0] = on
      .run('PMX1', "awk '/^Mem(Total|Avail)/ { print $2 }' /proc/meminfo")
      .text.trim()
      .split('\n')
      .map(Number);
    expect(Math.abs(total - available - used * 1024)).toBeLessThan(1024);
    const size = `${(arc(on, 'size') / MIB).toFixed(1)} MiB`;
    expect(on.run('PMX1', 'zarcsummary -s arc | grep "Current size"').text).toContain(size);
    expect(on.run('PMX1', 'zarcstat -f size').text).toBe(' size\n 701M\n');
  });

  it('zarcstat reports the reads since its previous line', () => {
    const on = withFiles({ film: 128 });
    restart(on);
    on.run('PMX1', '(sleep 1; cat /tank/film > /dev/null) &');
    const lines = on.run('PMX1', 'zarcstat -f read,miss,hit% 2 3').text.split('\n').slice(0, 4);
    expect(lines.map((line) => line.trim().split(/\s+/))).toEqual([
      ['read', 'miss', 'hit%'],
      ['0', '0', '0'],
      ['512', '512', '0'],
      ['0', '0', '0'],
    ]);
    expect(on.run('PMX1', 'zarcstat -f nosuch')).toMatchObject({ exitCode: 1 });
  });

  it('does not exist without ZFS', () => {
    const on = openShell('pair');
    expect(on.run('zeuge', 'cat /proc/spl/kstat/zfs/arcstats').exitCode).toBe(1);
    expect(on.run('zeuge', 'arc_summary').exitCode).not.toBe(0);
  });
});

describe('processors', () => {
  it('have the same count in every program', () => {
    const on = openShell('pair');
    const count = on.run('PMX1', 'nproc').text;
    expect(on.run('PMX1', 'grep -c ^processor /proc/cpuinfo').text).toBe(count);
    expect(on.run('PMX1', "lscpu | awk '/^CPU\\(s\\):/ { print $2 }'").text).toBe(count);
    const { cpuinfo } = nodeStatus(on.world, 'PMX1');
    expect(`${cpuinfo.cpus}\n`).toBe(count);
    expect(on.run('PMX1', 'lscpu').text).toContain(`\n  Model name:            ${cpuinfo.model}\n`);
  });
});
