/** Moves in the pool tool: in the puzzles, in the reader's own pool, in a plan and for a removal. */
import { fireEvent } from '@testing-library/preact/pure';
import { expect, it } from 'vitest';
import { applyMove } from '#course/models/expand-pool/apply.ts';
import { initialPool, LEVELS } from '#course/models/expand-pool/levels.ts';
import { formatMove } from '#course/models/expand-pool/move.ts';
import { solve } from '#course/models/expand-pool/solver.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import ExpansionGame from '#widgets/explorables/zfs/expand-pool/ExpansionGame.tsx';
import FromAToB from '#widgets/explorables/zfs/expand-pool/FromAToB.tsx';
import RemoveCheck from '#widgets/explorables/zfs/expand-pool/RemoveCheck.tsx';
import { press } from '../../../../support/dom.ts';
import { button, choose, expectShown, list, open, reload, shown, slide, tick } from '../../widget-page.ts';
import { commands, preparePage } from './tool-page.ts';

preparePage();

const openGame = (settings: string) => open(<ExpansionGame lang="en" />, `#?expansion-game=${settings}`);
const expectNoWayOn = () => expect(() => button(/^(Copy$|Continue with)/)).toThrow('is not among');

/** The names of the buttons that make a move: what is moved, and where to. */
function buttonsOf(pool, move): string[] {
  if (move.verb === 'add') return move.disks.flatMap((disk) => [disk, 'add']);
  if (move.verb === 'replace') return [move.disk, move.target];
  if (move.verb !== 'attach') return [move.target, 'detach / remove'];
  const vdev = pool.vdevs.find(({ disks }) => disks.some(({ name }) => name === move.target));
  return [move.disk, `attach to ${vdev ? vdevName(vdev) : move.target}`];
}

it('leads through all puzzles, each of which can be solved', () => {
  openGame('level:protect');
  for (const [id, level] of Object.entries(LEVELS)) {
    expect(list('Puzzle').value).toBe(id);
    let pool = initialPool(level);
    for (const move of solve(level, '2.4', pool)) {
      for (const name of buttonsOf(pool, move)) press(new RegExp(`^${RegExp.escape(name)}`));
      if (move.verb === 'add') choose('vdev type', move.type);
      expect(commands().replace(' -w', '')).toContain(formatMove(move));
      press('Run');
      pool = applyMove(pool, move, { ...level, version: '2.4' }).pool;
    }
    expect(shown('.pool-feedback')).toContain('Solved in the fewest moves');
    press(shown().includes('Next puzzle') ? 'Next puzzle' : 'Back to your pool');
  }
});

it('opens the chosen puzzle, and says when its goal is out of reach', () => {
  openGame('level:widen,moves:add.-f.tank.sdd');
  expectShown('out of reach');
  choose('Puzzle', 'protect');
  expectShown('All your data is on one disk');
});

it('takes a pool from its sentence, and widens it', () => {
  openGame('level:free');
  const type = list('Type');
  fireEvent.change(type, {
    target: { value: [...type.options].find(({ text }) => text === 'a RAIDZ2').value },
  });
  choose(/^Disks$/, '6');
  expect(shown('.pool-facts')).toMatch(/15\.8 TB.*Any 2 disks/);
  press(/^Add one disk/);
  expect(commands()).toBe(
    'zpool set feature@raidz_expansion=enabled tank && zpool attach -w tank raidz2-0 sdg',
  );
  press('Continue with this pool');
  expect(shown('.pool-sentence')).toMatch(/after the changes: RAIDZ2.*7/);
  press('Undo');
  expect(shown('.pool-facts')).toContain('15.8 TB');
  expect(commands()).toBe('');
});

it('refuses to widen a RAIDZ with the version of the talk', () => {
  openGame('level:free');
  tick('Use the older OpenZFS');
  press(/^sdd/);
  press('attach to raidz1-0');
  expect(shown('samp')).toContain('can only attach to mirrors and top-level disks');
  expectNoWayOn();
});

it('loses the pool with a disk that was forced in, but not with one of the RAIDZ', () => {
  openGame('level:free');
  press(/^sdd/);
  press('add as a new vdev');
  tick('Force (-f)');
  press('Continue with this pool');
  reload();
  press('Break a disk');
  expect(shown('.pool-feedback')).toContain('sdd fails, and the whole pool is lost');
  press(/^sdd/);
  press(/^sda/);
  expect(shown('.pool-feedback')).toContain('sda fails, and all data can still be read');
  press('Undo');
  expect(shown('.pool-facts')).toMatch(/7\.85 TB.*Any one disk/);
});

it.each([
  ['wanted:raidz1.5.hdd4,zfs:2.1', 'at least OpenZFS 2.3'],
  ['start:mirror.2.hdd4,free:2.hdd8,wanted:mirror.2.hdd8,zfs:2.4', 'zpool online -e tank sdd'],
  ['start:mirror.2.hdd4,wanted:mirror.2.hdd4,free:', 'nothing to do'],
  ['wanted:raidz3.2.hdd4', 'raidz3 needs'],
])('answers the plan %s with "%s"', (settings, answer) => {
  open(<FromAToB lang="en" puzzle="parity" />, `#?from-a-to-b=${settings}`);
  expectShown(answer);
});

it('moves to a new pool when the wanted layout cannot be reached', () => {
  open(<FromAToB lang="en" puzzle="grow" />);
  const labels = [...document.querySelectorAll('label')];
  for (const [name, value] of [
    ['vdevs', '1'],
    ['Type', 'raidz2'],
    ['Disks per vdev', '6'],
  ]) {
    const { htmlFor } = labels.findLast(({ textContent }) => textContent === name);
    fireEvent.change(document.getElementById(htmlFor), { target: { value } });
  }
  expectShown('Move to a new pool instead');
  expect(commands()).toMatch(/^zpool create -o ashift=12 tank2 raidz2( \w+){6}/);
});

it.each([
  ['trouble:missing-disk,vdev:mirror-0', 'removal may already be in progress'],
  ['rows:', 'cannot be read'],
])('answers the removal %s with "%s"', (settings, answer) => {
  open(<RemoveCheck lang="en" />, `#?remove-check=${settings}`);
  expectShown(answer);
});

it('lets the reader guess and find the limit of a removal', () => {
  open(<RemoveCheck lang="en" />);
  expect(commands()).toBe('zpool remove -w tank mirror-1');
  expect(decodeURIComponent(document.querySelector('a[href*="/terminal/"]').href)).toMatch(/mirror.*mirror/);
  press('About 50 %');
  slide('Usage', 'max');
  expect(shown('samp')).toBe('cannot remove mirror-1: out of space');
  expectShown('You guessed right.');
  expectNoWayOn();
});
