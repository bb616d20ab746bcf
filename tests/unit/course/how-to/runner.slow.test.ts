import { describe, expect, it } from 'vitest';
import { guideOfLab } from '#course/how-to/guide.ts';
import { isReadOnly } from '#course/how-to/read-only.ts';
import { Reader } from '#course/how-to/reader.ts';
import { beginJourney, runVariant } from '#course/how-to/run-variant.ts';
import { readReleased } from '#site/exercises/revisions.ts';
import { runContext } from '#site/how-to/files.ts';
import { readPage } from '#site/how-to/read-page.ts';
import { lintGuide } from '#tools/exercise/lint-guide.ts';
import { guideIds, playMatrix } from '#tools/exercise/matrix.ts';
import { guideWith, STEPS, STOP } from './sample-guide.ts';

const run = (parts: string[], variant = {}, other = ['tag']) =>
  runVariant(
    guideWith(...parts),
    { id: 'no-ha', ...variant },
    { ...runContext(), loadGuide: () => guideWith(...other) },
  );

describe('a run', () => {
  it.each(['no-ha', 'container'])('reaches the goal on %s', (id) => {
    expect(run(['look', 'tag'], { id })).toEqual({ answers: {}, decisive: new Set(), problems: [] });
  });

  it('ends at a check whose sign is in the output', () => {
    expect(run(['look', STOP, 'halt'])).toEqual({
      stoppedBy: 'running',
      answers: {},
      decisive: new Set(),
      problems: [],
    });
    expect(run(['look', STOP, 'tag'], { setup: STEPS.halt })).toEqual({
      answers: {},
      decisive: new Set(),
      problems: [],
    });
  });

  it.each([
    [['look'], /Timed out.*tags: done/],
    [['typo', 'tag'], /no such pool/],
    [['tag', 'halt'], /Harm 'outage'/],
    [['tag', 'look', STOP], /only after 'qm set/],
    [[STOP, 'look'], /has not shown a command/],
  ])('fails for the page %j', (parts, problem) => {
    expect(run(parts).problems).toEqual([expect.stringMatching(problem)]);
  });

  it('fails if the form would refuse a name', () => {
    expect(run(['tag'], { values: { guest: 7 } }).problems).toEqual([
      "The field 'guest' refuses '7' (guest).",
    ]);
  });

  it('records a harm that the guide announces', () => {
    expect(run(['tag', 'halt'], { unavoidable: ['outage', 'fenced'] })).toEqual({
      answers: {},
      decisive: new Set(),
      costs: ['outage'],
      problems: [],
    });
  });

  it('judges the guide that a link leads to', () => {
    const follow = (other: string[]) =>
      run(['look', STOP], { follow: [{ guide: 'other' }] }, other).problems.join();
    expect(follow(['tag'])).toBe('');
    expect(follow(['tag', 'halt'])).toContain("Harm 'outage'");
    expect(follow(['look', STOP])).toContain('dead end');
  });
});

it('reports a branch and a link that no variant takes', () => {
  const guide = guideWith('look', '<If is="!running">Wait.</If>', 'tag', '[Next](/how-to/other/)');
  expect(playMatrix(guide).problems).toEqual([
    'Line 3: no variant gets here.',
    "Line 7: no variant follows the link to 'other'.",
  ]);
});

it('refuses a check without a link', () => {
  expect(() => readPage('<Stop if="running" answer="No">Stop here.</Stop>')).toThrow('needs a link');
});

it.each([
  ['literal', "the example's '100'"],
  ['Run `qm migrate --online`.', 'stands only in prose'],
  ['<If is="raining">Wait.</If>', 'neither a sign nor an answer'],
  ['tag', 'its earlier output'],
  ['halt', 'The languages differ'],
])('lints a page with %s', (part, problem) => {
  expect(lintGuide({ de: guideWith('tag'), en: guideWith('tag', part) }).join()).toContain(problem);
});

it.each([
  ['zpool status tank | grep part3', true],
  ['zpool add -n tank sdc', true],
  ['zpool add tank sdc', false],
  ['cat a > b', false],
  ['cat a | grep b > c', false],
  ['ls | xargs rm', false],
  ['ls && reboot', false],
  ['ls $(reboot)', false],
])('takes %s for read-only: %s', (line, expected) => {
  expect(isReadOnly(line)).toBe(expected);
});

const firstRevisions = readReleased()
  .map(({ file }) => file)
  .filter(({ id, revision = 1 }) => revision === 1 && guideIds().includes(id));

it.each(firstRevisions)('plays $id as a guide without names and variants', (file) => {
  const guide = guideOfLab(file);
  expect(new Reader(beginJourney(guide, { id: 'example' }, runContext()), guide, {}).read()).toBe('done');
});
