import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

function listed(columns: string): readonly string[] {
  const on = openShell('pair');
  on.run('PMX1', 'zpool create data sda; zfs snapshot data@a');
  return on.run('PMX1', `zfs list -o ${columns} data`).text.split('\n');
}

describe('the columns of zfs list', () => {
  it.each(['creation', 'snapshots_changed'])('align the date %s to the left', (name) => {
    expect(listed(`${name},name`)[0]).toMatch(new RegExp(`^${name.toUpperCase()} {3,}NAME$`));
  });

  it('align other numbers to the right', () => {
    expect(listed('guid,name')[0]).toMatch(/^ +GUID {2}NAME$/);
  });

  it('align the values of written@ to the right', () => {
    expect(listed('written@a,name').slice(0, 2)).toEqual([
      'WRITTEN@A  NAME',
      expect.stringMatching(/^ +\S+ {2}data$/),
    ]);
  });
});
