/** The stories (causal explanations) of a storm, an hour of random faults, must be consistent. */
import { describe, expect, it } from 'vitest';
import { obstacleText, type StoryFormatOptions, stepText, waitText } from '#simulator/story/format.ts';
import { guestLabel, outagesOf } from '#simulator/story/outages.ts';
import type { StoryStep } from '#simulator/story/step.ts';
import { storiesOf } from '#simulator/story/stories.ts';
import { makeStorm, playStorm } from '#tools/storm/storm.ts';
import { testSeed } from '../../../seed.ts';

/** A sentence that starts with a letter or a path, ends with a full stop, and has no missing value. */
const SENTENCE = /^[\p{L}/](?:(?!undefined|NaN|null|\[object| {2}| [,.]).)*\.$/u;

describe.each([3, 12, 27].map((usual) => testSeed(usual)))('the stories of storm %i', (seed) => {
  const { world } = playStorm(makeStorm(seed));
  const stories = storiesOf(world);
  const steps = stories.flatMap((story) => [...story.faults, ...story.steps]);

  it('have no step before its cause, and no wait longer than the elapsed time', () => {
    expect(steps.length).toBeGreaterThan(10);
    const isLate = ({ because, atMs }: StoryStep) => because !== undefined && because.atMs > atMs;
    expect(steps.filter(isLate)).toEqual([]);
    const isTooLong = ({ because, atMs, waitedFor }: StoryStep) =>
      waitedFor !== undefined && (waitedFor.sinceMs ?? because?.atMs ?? atMs) + waitedFor.ms > atMs;
    expect(steps.filter(isTooLong)).toEqual([]);
  });

  it.each(['de', 'en'] as const)('are rendered as complete sentences (%s)', (lang) => {
    const reader: StoryFormatOptions = {
      lang,
      clock: (atMs) => `${atMs}`,
      guest: (vmid) => guestLabel(world, vmid),
    };
    const waits = steps.flatMap(({ waitedFor }) => (waitedFor ? [waitText(waitedFor, reader)] : []));
    const outages = stories.flatMap((story) => outagesOf(world, story));
    const obstacles = outages.flatMap(({ obstacle }) => (obstacle ? [obstacleText(obstacle, reader)] : []));
    const sentences = [...steps.map((step) => stepText(step, reader)), ...waits, ...obstacles];
    expect(sentences.filter((sentence) => !SENTENCE.test(sentence))).toEqual([]);
  });
});
