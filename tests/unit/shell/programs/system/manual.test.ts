/** Checks statements in the manual pages against what the programs do. */
import { describe, expect, it } from 'vitest';
import { manualPages } from '#shell/manual/pages.ts';
import { topicPages } from '#shell/manual/topics.ts';
import { openShell, type Shell } from '../../../support/shell.ts';

const pages = Object.entries({ ...manualPages, ...topicPages });

/** Returns a manual page as one line, so that a sentence can be found wherever it wraps. */
function read(on: Shell, name: string): string {
  return on.run('PMX1', `man -P cat ${name}`).text.replace(/\s+/g, ' ');
}

describe('every manual page', () => {
  const on = openShell('pair');

  it('refers only to pages that exist, in the right section', () => {
    for (const reference of new Set(pages.flatMap(([, page]) => page.seeAlso ?? []))) {
      const line = reference.replace(/^(.+)\((\d)\)$/, 'man -P cat $2 $1');
      expect(on.run('PMX1', line).exitCode, reference).toBe(0);
    }
  });

  it('explains options and examples in sentences', () => {
    const texts = pages.flatMap(([, page]) => [...(page.options ?? []), ...(page.examples ?? [])]);
    expect(texts.filter(([, text]) => !/^\S+ .*\.$/.test(text))).toEqual([]);
  });
});

describe('statements in manual pages', () => {
  it('zpool-attach and zpool-remove show commands that can be typed', () => {
    const on = openShell('pair');
    expect(read(on, 'zpool-attach')).toContain('SYNOPSIS zpool attach [');
    expect(read(on, 'zpool-remove')).toContain('SYNOPSIS zpool remove [');
  });

  it('grep -c counts lines, not matches', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'echo a a | grep -c a').text).toBe('1\n');
    expect(read(on, 'grep')).toContain('number of matching lines');
  });

  it('mkfs.ext4 asks only if the device has a file system', () => {
    const on = openShell('pair');
    expect(read(on, 'mkfs.ext4')).toContain('if the device already contains a file system');
    expect(on.run('PMX1', 'mkfs.ext4 -q /dev/sdb').mode).toBe('prompt');
    expect(on.run('PMX1', 'mkfs.ext4 -q /dev/sdb').mode).toBe('question');
  });

  it('the example of awk prints user names', () => {
    const [line = ''] = manualPages.awk?.examples?.[0] ?? [];
    expect(openShell('pair-qdevice').run('PMX1', line).text).toMatch(/^root\ndaemon\n/);
  });

  it('pve-cluster restarts after KILL, but not after TERM', () => {
    const on = openShell('pair');
    expect(read(on, 'pkill')).toContain('restarts some services, such as pve-cluster');
    const stateAfter = (signal: string) =>
      on.run('PMX1', `pkill -${signal} -x pmxcfs; sleep 5; systemctl is-active pve-cluster`).text;
    expect([stateAfter('KILL'), stateAfter('TERM')]).toEqual(['active\n', 'inactive\n']);
  });

  it('halt switches the host off', () => {
    const on = openShell('pair');
    expect(read(on, 'halt')).toContain('In the simulator, halt switches the host off');
    on.run('PMX2', 'halt');
    on.advance(20_000);
    expect(on.world.hardware.hosts.PMX2?.power).toBe('off');
  });

  it('help lists every program only with --all', () => {
    const on = openShell('pair');
    expect(read(on, 'help')).toContain('--all List every program');
    expect(on.run('PMX1', 'help').text).not.toContain('awk');
    expect(on.run('PMX1', 'help --all').text).toContain('awk');
  });

  it('update-initramfs does not claim that a node with a ZFS root uses LVM', () => {
    const on = openShell('pair-zfs-root');
    expect(on.run('PMX1', 'findmnt -n /').text).toContain('zfs');
    expect(read(on, 'update-initramfs')).not.toContain('root file system is on LVM');
  });

  it('has the facts that the lab on checking claims looks up', () => {
    const on = openShell('pair');
    expect(topicPages['zpool-attach']?.description[1]).toContain('from OpenZFS 2.3 on');
    expect(read(on, 'corosync-qdevice')).toMatch(/ffsplit.*lowest node ID.*tie_breaker/);
  });
});

describe('--help of a GNU program', () => {
  it('states the purpose and shows which options take a value', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'awk --help').text).toContain(
      'Process text field by field.\n\nOptions:\n  -F VALUE\n  -f, --file=VALUE\n',
    );
    expect(on.run('PMX1', 'cp --help').text).toContain('  -p, --preserve[=VALUE]\n');
    expect(on.run('PMX1', 'clear --help').text).toBe(
      'Usage: clear\nClear the screen.\n\nSee also: man clear\n',
    );
  });
});
