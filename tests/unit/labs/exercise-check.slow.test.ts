/** Plays every built-in exercise and ticket as `exercise check` does. */
import { describe, expect, it } from 'vitest';
import { checkExercise } from '#cli/exercise/check.ts';
import { CATALOG } from '#site/exercises/index.ts';
import { LOADED_TICKETS } from './drills/play.ts';

describe.each(CATALOG.filter(({ kind }) => kind !== 'drill'))('$id', ({ folder }) => {
  it('passes exercise check', async () => {
    expect(await checkExercise(`labs/${folder}`)).toEqual([]);
  });
});

describe.each(LOADED_TICKETS)('$path', ({ path }) => {
  it('passes exercise check', async () => {
    expect(await checkExercise(path)).toEqual([]);
  });
});
