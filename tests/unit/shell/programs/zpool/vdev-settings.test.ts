import { expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

function pool(): Shell {
  const on = openShell('pair');
  on.run('PMX1', 'zpool create tank mirror sda sdb');
  return on;
}

const rows = (on: Shell, what: string) =>
  on.run('PMX1', `zpool get -H -o property,value,source ${what}`).text.split('\n').filter(Boolean);

it('a vdev property applies only to its vdev and survives an export', () => {
  const on = pool();
  expect(on.run('PMX1', "zpool set comment='bay 4' tank sda")).toMatchObject({ text: '', exitCode: 0 });
  expect(rows(on, 'comment,io_n,failfast tank sda')).toEqual([
    'comment\tbay 4\tlocal',
    'io_n\t-\tdefault',
    'failfast\ton\tdefault',
  ]);
  expect(rows(on, 'comment tank sdb')).toEqual(['comment\t-\tdefault']);
  on.run('PMX1', 'zpool export tank; zpool import tank');
  expect(rows(on, 'comment tank sda')).toEqual(['comment\tbay 4\tlocal']);
});

it.each([
  ['size=3', "'size' is readonly"],
  ['nosuch=3', "invalid property: 'nosuch'"],
  ['failfast=3', "'failfast' must be one of 'on | off'"],
  ['io_n=many', "bad numeric value 'many'"],
])('zpool set %s for a vdev is refused', (word, reason) => {
  const [property = ''] = word.split('=');
  expect(pool().run('PMX1', `zpool set ${word} tank sda`)).toMatchObject({
    text: `cannot set property ${property} for sda on tank: ${reason}\n`,
    exitCode: 1,
  });
});
