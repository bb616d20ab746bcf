import { expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

const MOUNTED = "zfs mount | grep -o '^tank/[a-z/]*' | tr '\\n' ' '";

function poolWithKey(): Shell {
  const on = openShell('pair');
  on.run('PMX1', 'echo -n correct-horse > /root/key; zpool create tank sda');
  on.run(
    'PMX1',
    'zfs create -o encryption=on -o keyformat=passphrase -o keylocation=file:///root/key tank/enc',
  );
  on.run('PMX1', 'zfs create -o encryption=off tank/enc/plain; zpool export tank');
  return on;
}

it('an import does not mount the children of a dataset whose key is missing, but zfs mount -a does', () => {
  const on = poolWithKey();
  expect(on.run('PMX1', `zpool import tank; ${MOUNTED}`).text).toBe('');
  expect(on.run('PMX1', `zfs mount -a; ${MOUNTED}`).text).toBe('tank/enc/plain ');
  expect(on.run('PMX1', `zfs mount -l tank/enc; ${MOUNTED}`).text).toBe('tank/enc tank/enc/plain ');
});

it('zpool import -l loads the keys first, and says how many', () => {
  const on = poolWithKey();
  const answer = on.run('PMX1', `zpool import -l tank`);
  expect(answer).toMatchObject({ text: '1 / 1 keys successfully loaded\n', exitCode: 0 });
  expect(on.run('PMX1', MOUNTED).text).toBe('tank/enc tank/enc/plain ');
});

it('zpool import -l still imports the pool when a key is wrong', () => {
  const on = poolWithKey();
  const answer = on.run('PMX1', 'echo -n wrong-horse > /root/key; zpool import -l tank');
  expect(answer.exitCode).toBe(1);
  expect(answer.text).toContain("Key load error: Incorrect key provided for 'tank/enc'.\n");
  expect(answer.text).toContain('0 / 1 keys successfully loaded\n');
  expect(on.run('PMX1', 'zfs get -H -o value keystatus tank/enc').text).toBe('unavailable\n');
});
