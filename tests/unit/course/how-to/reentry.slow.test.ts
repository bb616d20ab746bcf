/** The matrix's tests of a guide that is entered again, and of answers that come from another guide. */
import { describe, expect, it } from 'vitest';
import { loadGuide, loadGuideCode, runContext } from '#site/how-to/files.ts';
import { playCarried } from '#tools/exercise/carried-answers.ts';
import { lintGuide } from '#tools/exercise/lint-guide.ts';
import { playVariant } from '#tools/exercise/matrix.ts';
import { playReentries } from '#tools/exercise/reentry.ts';
import { guideWith } from './sample-guide.ts';

const VARIANT = { id: 'no-ha' };
const step = (id: string, played = id) => [`### ${id} {/* id: ${id} */}`, played];
const check = (attributes = '') => [
  `<Ask id="look" title="…" pass="…" ${attributes}>`,
  'search',
  'look',
  '</Ask>',
];
const stop = (condition: string) => `<Stop if="${condition}" answer="…">[Go on](/en/how-to/other/)</Stop>`;
const resume = (at: string) => `<Resume if="done-note running" answer="…" at="${at}" title="…" />`;

describe('entering again', () => {
  const problemsOf = (...parts: string[]) => playReentries(guideWith(...parts), VARIANT, runContext());
  const STEPS = [...step('note'), ...step('tag'), ...step('end', 'look')];

  it('reports a check that stops the reader while steps remain, unless a Resume leads on', () => {
    expect(problemsOf(...check(), stop('done-note'), ...STEPS)).toEqual([
      "no-ha/after:note: The check 'done-note' stops the reader, who does not get step:tag.",
    ]);
    expect(problemsOf(...check(), resume('tag'), stop('done-note'), ...STEPS)).toEqual([]);
  });

  it('reports a Resume that skips a remaining step', () => {
    expect(problemsOf(...check(), resume('end'), ...STEPS)).toEqual([
      expect.stringMatching(/after:note: Timed out/),
    ]);
  });

  it('lints a Resume that the page could not tell from a Stop', () => {
    const guide = guideWith(...check(), resume('tag'), stop('done-note running'), ...STEPS);
    expect(lintGuide({ de: guide, en: guide }).join()).toContain(
      "two answers are stored as 'done-note running'",
    );
  });

  it('reports a step that does harm when it is repeated', () => {
    const note = [...step('note'), '<If is="done-note">', 'halt', '</If>'];
    expect(problemsOf(...note, ...step('tag')).join()).toContain("repeats all steps shown: Harm 'outage'");
  });

  it('fails for "After a failover" without its answers for a returning reader', async () => {
    const guide = loadGuide('after-failover');
    const strip = (block) =>
      block
        .filter((one) => !one.resumesAt)
        .map((one) => (one.body ? { ...one, body: strip(one.body) } : one));
    const context = { ...runContext(), codeByGuide: await loadGuideCode() };
    const example = guide.variants.find(({ id }) => id === 'example') ?? { id: 'example' };
    const problems = playReentries({ ...guide, instructions: strip(guide.instructions) }, example, context);
    expect(problems.join('\n')).toMatch(/The check 'not-moved' stops the reader/);
  });
});

describe('an answer from another guide that is no longer true', () => {
  const FROM = 'from="node-down/member=no"';
  function problemsOf(...parts: string[]) {
    const guide = guideWith(...check(FROM), stop('running'), ...parts, 'tag', 'halt');
    return playCarried(guide, VARIANT, runContext(), playVariant(guide, VARIANT.id));
  }

  it('is reported if it leads to harm, and not if a later check stops the reader', () => {
    expect(problemsOf()).toEqual([expect.stringMatching(/from another guide: Harm 'outage'/)]);
    expect(problemsOf('<Ask id="again" title="…" pass="…" />', stop('found'))).toEqual([]);
  });

  it.each([
    [`${FROM} guards="tag"`, 'takes no answer from another guide'],
    ['from="node-down/member=perhaps"', "no answer to 'node-down/member' fits"],
    ['guards="nothing"', "there is no 'step:nothing'"],
    ['about="guest moon"', "there is no name 'moon'"],
  ])('lints %s', (attributes, problem) => {
    const guide = guideWith(...check(attributes), ...step('tag'));
    expect(lintGuide({ de: guide, en: guide }).join()).toContain(problem);
  });
});
