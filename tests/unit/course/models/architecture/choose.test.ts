import { expect, it } from 'vitest';
import { assess, intervalFor, recommend } from '../../../../../src/course/models/architecture/choose.ts';
import { architectures } from '../../../../../src/course/worlds/architectures.ts';
import { mttrValues } from '../../../../../src/site/figures/worked/mttr-values.ts';
import { stagesValues } from '../../../../../src/site/figures/worked/stages-values.ts';
import { CASES } from '../../../../../src/widgets/explorables/availability/architecture-chooser/settings.ts';
import { describeChoice } from '../../../../../src/widgets/explorables/availability/architecture-chooser/texts.ts';

const assessed = (name: keyof typeof CASES) => architectures.map((one) => assess(one, CASES[name]));

it.each([
  ['practice', 'single-node'],
  ['factory', 'dual-node'],
  ['shop', 'ceph'],
  ['office', 'dual-node'],
  ['dataCentre', 'ceph'],
  ['wish', undefined],
  ['between', undefined],
] as const)('%s gets %s', (name, architecture) => {
  expect(recommend(assessed(name))?.architecture).toBe(architecture);
});

it('explains why the other architectures do not fit', () => {
  expect(assessed('factory').map(({ obstacles }) => obstacles)).toEqual([
    ['rto', 'rpo'],
    [],
    ['servers', 'gigabits', 'skill'],
  ]);
  expect(describeChoice('en', CASES.between, assessed('between'))).toContain('needs Ceph skills');
  expect(describeChoice('en', CASES.wish, assessed('wish'))).toContain('application itself');
});

it('uses the figures of the lessons', () => {
  const dual = assess('dual-node', CASES.factory);
  expect([intervalFor(15), intervalFor(10)]).toEqual([10, 5]);
  expect(dual.downtimeMinutes).toBeCloseTo(mttrValues['planned.minutes'].value);
  const transferMinutes = stagesValues['loss.fifteen.worst'].value - 15;
  expect(dual.lossMinutes).toBeCloseTo(10 + transferMinutes);
  expect([dual.usableBytes, assess('ceph', CASES.shop).usableBytes]).toEqual([7.68e12, 15.36e12]);
});
