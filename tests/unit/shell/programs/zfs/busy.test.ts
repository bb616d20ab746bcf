import { expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

it.each([
  ['a shell', "sh -c 'cd /tank/vms; exec sleep 4' &"],
  ['a subshell', '(cd /tank/vms; sleep 4) &'],
  ['a shell of a script', 'bash -c "cd /tank/vms; sleep 4 & sleep 0.1" > /dev/null;'],
])(
  'a pool cannot be exported while %s in the background has its working directory there',
  (_who, command) => {
    const on = openShell('pair');
    on.run('PMX1', 'zpool create tank sda; zfs create tank/vms');
    const busy = on.run('PMX1', `${command} sleep 0.5; zpool export tank`);
    expect(busy).toMatchObject({ exitCode: 1 });
    expect(busy.text).toContain("cannot unmount '/tank/vms': pool or dataset is busy\n");
    expect(on.run('PMX1', 'sleep 4; zpool export tank').exitCode).toBe(0);
  },
);
