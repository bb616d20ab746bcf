/**
 * Tests backup retention with `pvesm prune-backups`, and with `vzdump` using its own or the storage's retention
 * options.
 */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

const DUMP = '/var/lib/vz/dump';

/** Creates empty backups of VM 100 with these timestamps. Pruning reads only the file name. */
function withBackups(...timestamps: readonly string[]): Shell {
  const lab = openShell('trio');
  const files = timestamps.map((moment) => `vzdump-qemu-100-${moment}_00_00`);
  lab.run(
    'PMX1',
    `mkdir -p ${DUMP}; cd ${DUMP}; touch ${files.map((name) => `${name}.vma ${name}.log`).join(' ')}`,
  );
  return lab;
}

/** Returns the day, hour and prune mark of each backup in a dry run, such as `02-09 keep`. */
function pruneMarks(lab: Shell, options: string): string[] {
  const { text } = lab.run('PMX1', `pvesm prune-backups local --dry-run 1 ${options}`);
  return [...text.matchAll(/-\d{4}_\d\d_(\d\d-\d\d)\S+ +qemu\/100 +(\w+)/g)].map(
    ([, at, mark]) => `${at} ${mark}`,
  );
}

describe('pvesm prune-backups', () => {
  it('keeps the newest backup of each period, applying each rule to what the shorter periods left', () => {
    const lab = withBackups(
      '2025_12_30-09',
      '2025_12_30-12',
      '2026_01_02-12',
      '2026_01_05-12',
      '2026_01_06-12',
    );
    expect(pruneMarks(lab, '--keep-last 2')).toEqual([
      '30-09 remove',
      '30-12 remove',
      '02-12 remove',
      '05-12 keep',
      '06-12 keep',
    ]);
    expect(pruneMarks(lab, '--keep-daily 4')).toEqual([
      '30-09 remove',
      '30-12 keep',
      '02-12 keep',
      '05-12 keep',
      '06-12 keep',
    ]);
    // 5 January is a Monday. The earlier backups fall in one week, although the year changes.
    const weekly = ['30-09 remove', '30-12 remove', '02-12 keep', '05-12 remove', '06-12 keep'];
    expect(pruneMarks(lab, '--keep-weekly 5')).toEqual(weekly);
    expect(pruneMarks(lab, '--keep-last 1 --keep-weekly 1')).toEqual(weekly);
    expect(pruneMarks(lab, '--keep-yearly 2')).toEqual(
      weekly.map((entry) => entry.replace(/^30-12.*/, '30-12 keep').replace(/^02-12.*/, '02-12 remove')),
    );
    expect(pruneMarks(lab, '--keep-all 1')).toHaveLength(5);
    expect(pruneMarks(lab, '--keep-last 1 --type lxc')).toEqual([]);
  });

  it('deletes a backup and its log when run without --dry-run', () => {
    const lab = withBackups('2026_01_05-12', '2026_01_06-12');
    const [oldest] = /local:backup\S+/.exec(lab.run('PMX1', 'pvesm list local --content backup').text) ?? [];
    expect(lab.run('PMX1', 'pvesm prune-backups local --keep-last 1 --vmid 100')).toMatchObject({
      text: `removing backup '${oldest}'\n`,
      exitCode: 0,
    });
    expect(lab.run('PMX1', `ls ${DUMP} | wc -l`).text).toBe('2\n');
    expect(lab.run('PMX1', 'pvenode task list --typefilter prunebackups | grep -c 100@local').text).toBe(
      '1\n',
    );
  });

  it('reports missing and invalid options', () => {
    const lab = openShell('trio');
    const prune = (options: string) => lab.run('PMX1', `pvesm prune-backups ${options}`).text;
    expect(prune('local')).toBe("no prune-backups options configured for storage 'local'\n");
    expect(prune('local --keep-last 1 --dry-run')).toBe('No backups found\n');
    expect(prune('local --keep-last 1 --keep-all 1')).toContain(
      'prune-backups: invalid format - keep-all cannot be set together with other options.\n',
    );
    expect(prune('local --keep-last x')).toContain("keep-last: type check ('integer') failed - got 'x'\n");
    expect(lab.run('PMX1', 'vzdump 100 --prune-backups keep-lst=1').text).toContain(
      'prune-backups: invalid format - format error\nprune-backups.keep-lst: property is not defined in schema and the schema does not allow additional properties\n',
    );
  });
});

describe('vzdump', () => {
  it("prunes by the storage's retention, or refuses another backup with --remove 0", () => {
    const lab = withBackups('2026_01_05-12', '2026_01_06-12');
    lab.run('PMX1', 'qm create 100 --name web1 --scsi0 local:1');
    lab.run('PMX1', 'pvesm set local --prune-backups keep-last=2');
    expect(lab.run('PMX1', 'vzdump 100 --remove 0').text).toContain(
      'ERROR: Backup of VM 100 failed - There is a max backup limit of 2 enforced by the target storage',
    );
    expect(lab.run('PMX1', 'vzdump 100 --remove 0 --prune-backups keep-last=3').text).not.toMatch(
      /prune (?!.*keep)|failed/,
    );
    expect(lab.run('PMX1', 'vzdump 100').text).toMatch(
      /retention: keep-last=2\n(?:INFO: removing backup '\S+'\n){2}INFO: pruned 2 backup\(s\) not covered by keep-retention policy\n/,
    );
    expect(lab.run('PMX1', 'vzdump 100 --prune-backups keep-last=9').text).toContain(
      'INFO: pruned 0 backup(s)\n',
    );
  });
});
