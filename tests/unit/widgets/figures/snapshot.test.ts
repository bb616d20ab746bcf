import { expect, it } from 'vitest';
import { FIGURES } from '../../../../src/widgets/figures/snapshot/SnapshotFigures.tsx';
import { frameOf, restAfter, textsIn } from './frames.ts';

const shownAfter = (figure, ...actions) => textsIn(frameOf(figure, restAfter(figure, ...actions)));
const count = (texts, text) => texts.filter((one) => one === text).length;

it.each([
  [['B'], 4, true, true],
  [['B', 'finish'], 3, false, true],
  // The unfinished block is left over in free space.
  [['B', 'cut'], 3, true, true],
])(
  'after %j, %i blocks are in use; the old one exists: %s, the new one: %s',
  (actions, used, hasOld, hasNew) => {
    const texts = shownAfter(FIGURES.write, ...actions);
    expect(texts).toContain(`Pool: ${used} blocks in use`);
    // The list always has its entry B.
    expect([count(texts, 'B') - 1, count(texts, 'B′')]).toEqual([Number(hasOld), Number(hasNew)]);
  },
);

it.each([
  [[], '0 extra blocks', 3],
  [['C'], '1 extra block', 4],
  [['C', 'A', 'B'], '3 extra blocks', 6],
])('after changes to %j, a snapshot holds %s', (changes, extra, used) => {
  expect(shownAfter(FIGURES.snapshot, 'snapshot', ...changes)).toEqual(
    expect.arrayContaining([`Snapshot: ${extra}`, `Pool: ${used} blocks in use`]),
  );
});

it.each([
  [['send'], '3 blocks'],
  [['send', 'B', 'send'], '1 block'],
  [['send', 'A', 'C', 'send'], '2 blocks'],
  [['send', 'A', 'send', 'C', 'send'], '1 block'],
])('after %j, the last transfer has carried %s, and PMX2 is up to date', (actions, sent) => {
  expect(shownAfter(FIGURES.send, ...actions)).toEqual(expect.arrayContaining([sent, 'up to date']));
});

it('a changed block stands beside the old one that the snapshot keeps, and reaches PMX2 only when sent', () => {
  const [behind, sent] = [
    shownAfter(FIGURES.send, 'send', 'B'),
    shownAfter(FIGURES.send, 'send', 'B', 'send'),
  ];
  expect([count(behind, 'B'), count(behind, 'B′'), behind.includes('behind')]).toEqual([2, 1, true]);
  expect([count(sent, 'B'), count(sent, 'B′')]).toEqual([2, 2]);
});
