import { expect, it } from 'vitest';
import { factsIn } from './altered-pastes.ts';
import { soundText } from './fields/sound-clusters.ts';

const withRemark = (remark: string) => soundText('pair', ['pve1 zpool status', 'pool: tank', `$&${remark}`]);

it('takes a pool’s name from its table if a remark of two lines follows the name', () => {
  expect(factsIn(withRemark('  disks are new\nand fast'))).toEqual(factsIn(withRemark('\nand fast')));
});
