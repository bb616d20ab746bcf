/** `TEST_EXERCISES` leaves out only the exercises that the listed folders cannot affect. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  affected,
  foldersOfDrill,
  foldersOfExercise,
  foldersOfGuide,
} from '../support/selected-exercises.ts';

const LABS = ['LAB-02', 'first-hour', 'unlock-guest'];

it.each([
  ['lose-quorum', ['LAB-02']],
  ['first-hour, how-to/unlock-guest,', ['first-hour', 'unlock-guest']],
  ['drills/space', []],
  [undefined, LABS],
  ['', LABS],
  ['lose-quorum,released', LABS],
])('%j selects the labs %j', (list, ids) => {
  expect(affected(LABS, foldersOfExercise, list)).toEqual(ids);
});

it('selects each drill of a listed ticket, and any whose folder is not known', () => {
  expect(
    affected(['vm-start-1', 'vm-start-2', 'space-1', 'own-1'], foldersOfDrill, 'drills/vm-start'),
  ).toEqual(['vm-start-1', 'vm-start-2', 'own-1']);
});

it('selects the guides that follow a link or lead on to a listed one', () => {
  const guides = ['node-down', 'start-from-replica', 'unlock-guest'];
  expect(affected(guides, foldersOfGuide, 'how-to/start-from-replica')).toEqual(guides.slice(0, 2));
});

it('can rely on checks that import nothing from another exercise', () => {
  const foreign = globSync('labs/**/checks.ts').filter((file) =>
    /from '(\.\.\/)+(?!\.\.\/|src\/)/.test(readFileSync(file, 'utf8')),
  );
  expect(foreign).toEqual([]);
});
