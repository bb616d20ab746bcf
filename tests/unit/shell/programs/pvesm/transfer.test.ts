/** Tests transferring volumes through a file or a pipe with `pvesm export` and `pvesm import`. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const POOL = 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B';

function lab() {
  const console = openShell('pair');
  console.run('PMX2', POOL);
  console.run('PMX1', [
    POOL,
    'pvesm add zfspool tank --pool tank',
    'pvesm alloc tank 100 "" 1G',
    'echo hello > /dev/zvol/tank/vm-100-disk-0',
    'zfs snapshot tank/vm-100-disk-0@one',
  ]);
  return (line: string, host = 'PMX1') => console.run(host, line);
}

describe('pvesm export', () => {
  it('writes a snapshot to a file, from which import creates a volume', () => {
    const run = lab();
    expect(run('pvesm export tank:vm-100-disk-0 zfs disk --snapshot one').text).toMatch(/^full send of /);
    expect(run('pvesm import tank:vm-101-disk-0 zfs disk').text).toBe(
      "successfully imported 'tank:vm-101-disk-0'\n",
    );
    expect(run('head -c 5 /dev/zvol/tank/vm-101-disk-0').text).toBe('hello');
    expect(run('pvesm import tank:vm-101-disk-0 zfs disk').text).toBe(
      "volume 'tank/vm-101-disk-0' already exists\n",
    );
  });

  it('sends an incremental stream to another node', () => {
    const run = lab();
    const send = (options: string) =>
      run(
        `pvesm export tank:vm-100-disk-0 zfs - --snapshot ${options} | ssh PMX2 pvesm import tank:vm-100-disk-0 zfs -`,
      );
    expect(send('one').exitCode).toBe(0);
    run('echo later > /dev/zvol/tank/vm-100-disk-0; zfs snapshot tank/vm-100-disk-0@two');
    expect(send('two --base one').text).toContain("volume 'tank/vm-100-disk-0' already exists");
    const rest = `pvesm export tank:vm-100-disk-0 zfs - --snapshot two --base one`;
    run(`${rest} | ssh PMX2 pvesm import tank:vm-100-disk-0 zfs - --base one`);
    expect(run('head -c 5 /dev/zvol/tank/vm-100-disk-0', 'PMX2').text).toBe('later');
  });

  it('requires a snapshot', () => {
    expect(lab()('pvesm export tank:vm-100-disk-0 zfs disk')).toMatchObject({
      text: 'zfspool storage can only export snapshots\n',
      exitCode: 255,
    });
  });
});
