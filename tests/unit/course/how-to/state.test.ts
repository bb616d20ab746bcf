import { describe, expect, it } from 'vitest';
import { probesOf, stepsOf, withVerify } from '#course/how-to/outline.ts';
import { isSettled } from '#course/how-to/questions.ts';
import { guideState, nextPart } from '#course/how-to/state.ts';
import { answerSets, stepsAfter } from '#site/how-to/cases.ts';
import { ALL_ANSWERS, SAMPLE, setupOf } from './sample-page.ts';

const page = setupOf('sample');
const parts = withVerify(page.instructions);
const keyOf = (name: string) => parts.find((one) => (one.verdict ?? one.condition) === name).key;

function shown(progress: Record<string, string>, outline = page) {
  const state = guideState(outline, progress);
  const idsOf = (items, wanted: string) =>
    items.filter(({ key }) => state.parts.get(key) === wanted).map(({ key }) => key.replace(/^\w+:/, ''));
  const given = withVerify(outline.instructions).filter(
    (one) => (one.kind === 'stop' || 'verdict' in one) && state.parts.get(one.key) === 'confirmed',
  );
  return {
    ...state,
    verdicts: given.map((one) => one.verdict ?? one.condition),
    checks: idsOf(probesOf(outline), 'open'),
    steps: idsOf(stepsOf(outline), 'open'),
  };
}

describe('a verdict', () => {
  it.each([
    [{}, 'with', ['disarm', 'lower', 'start', 'vote']],
    [{ qdevice: 'no', release: '8' }, 'without', ['lower', 'start']],
  ])('follows from the answers %j, with the steps of its case', (answers, verdict, steps) => {
    expect(shown({ ...ALL_ANSWERS, ...answers })).toMatchObject({
      verdicts: [verdict],
      steps,
      isPending: false,
    });
  });

  it.each(Object.keys(ALL_ANSWERS))('waits for the check %s', (key) => {
    for (const answer of ['', 'no such answer'])
      expect(shown({ ...ALL_ANSWERS, [key]: answer })).toMatchObject({ verdicts: [], isPending: true });
  });

  it('neither waits for a check of another case nor uses its answer', () => {
    for (const qdevice of ['', 'yes', 'broken']) {
      const state = shown({ ...ALL_ANSWERS, size: '3', qdevice });
      expect(state).toMatchObject({ verdicts: ['without'], endsAt: undefined });
      expect([state.parts.get('qdevice'), state.facts.has('qdevice')]).toEqual(['ruled-out', false]);
    }
  });

  it('is ruled out only by an answer', () => {
    expect(shown({}).parts.get(keyOf('with'))).toBe('waiting');
    expect(shown({ size: '3' }).parts.get(keyOf('with'))).toBe('ruled-out');
  });
});

it('hides nothing without answers', () => {
  expect(shown({})).toMatchObject({
    checks: ['silent', 'off', 'size', 'qdevice', 'release', 'copy', 'votes'],
    steps: ['disarm', 'lower', 'start', 'vote'],
  });
});

describe('a Stop', () => {
  it('ends the guide, whatever is answered below it', () => {
    const state = shown({ ...ALL_ANSWERS, 'check:off': 'running' });
    expect(state).toMatchObject({ verdicts: ['running'], checks: [], steps: [], isPending: false });
    expect([state.endsAt, state.parts.get('check:off')]).toEqual([keyOf('running'), 'stopped']);
  });

  it('is no answer to another check', () => {
    expect(shown({ 'check:silent': 'running' })).toMatchObject({ verdicts: [], endsAt: undefined });
  });

  it('is shown even in a branch that an answer rules out', () => {
    const mdx = `<Ask question="qdevice" />\n\n<Ask id="a" title="…" pass="…" />\n\n<If is="qdevice">\n\n<Stop if="x" answer="…">[a](/b)</Stop>\n\n</If>`;
    const state = shown({ qdevice: 'no', 'check:a': 'x' }, setupOf('sample', mdx));
    expect([...state.parts.values()]).toEqual(['done', 'stopped', 'confirmed', 'confirmed']);
  });
});

it('resumes at a later step, and asks only what the remaining steps depend on', () => {
  expect(shown({ 'check:silent': 'begun' })).toMatchObject({
    verdicts: ['begun'],
    checks: ['size', 'qdevice', 'votes'],
    steps: ['start', 'vote'],
    isPending: false,
  });
  expect(shown({ ...ALL_ANSWERS, 'check:silent': 'begun' }).verdicts).toEqual(['begun']);
});

it('resumes only when the checks above are answered', () => {
  const later = setupOf(
    'sample',
    SAMPLE.replace('## Checks', '## Checks\n\n<Ask id="first" title="…" pass="…" />'),
  );
  expect(shown({ 'check:silent': 'begun' }, later)).toMatchObject({ verdicts: [], isPending: true });
  expect(shown({ 'check:silent': 'begun', 'check:first': 'pass' }, later).verdicts).toEqual(['begun']);
});

it.each(['in-group', '!in-group', 'qdevice|repaired'])(
  'does not settle the branch %s by a fact that no check asks for, so its label stays',
  (condition) => {
    expect(isSettled(condition, new Map(), ['qdevice'])).toBe(false);
  },
);

it('tells a done step from one that the answers leave empty, and a settled branch from a confirmed one', () => {
  const { parts: states } = shown({ ...ALL_ANSWERS, 'step:lower': 'done' });
  expect(
    ['step:lower', keyOf('can-disarm'), keyOf('qdevice repaired')].map((key) => states.get(key)),
  ).toEqual(['done', 'confirmed', 'settled']);
  expect(shown({}).parts.get(keyOf('qdevice repaired'))).toBe('open');
  expect(shown({ qdevice: 'no' }).parts.get('step:vote')).toBe('skipped');
});

describe('the final check', () => {
  it('asks one question at a time, and passes only as a whole', () => {
    expect(shown({}).parts.get('check:links')).toBe('waiting');
    expect(shown({ 'check:votes': 'pass' }).parts.get('check:links')).toBe('open');
    expect(shown({ 'check:links': 'pass' }).verdicts).toEqual([]);
    expect(shown({ 'check:votes': 'pass', 'check:links': 'pass' })).toMatchObject({
      verdicts: [''],
      isPending: true,
    });
  });

  it('does not end the guide with a finding', () => {
    expect(shown({ 'check:votes': 'vote-missing', 'check:links': 'pass' })).toMatchObject({
      verdicts: ['vote-missing'],
      endsAt: undefined,
    });
  });
});

it('leads on to the next open check, the verdict and the next open step', () => {
  const next = (progress, key?: string) => nextPart(page, guideState(page, progress), key);
  expect(next({ 'check:silent': 'pass' })).toBe('check:off');
  expect(next(ALL_ANSWERS)).toBe(keyOf('with'));
  expect(next({ ...ALL_ANSWERS, 'step:disarm': 'done' })).toBe('step:lower');
  expect(next({ size: '3' }, 'size')).toBe('release');
  expect(next(ALL_ANSWERS, 'check:copy')).toBe(keyOf('with'));
  expect(next({ ...ALL_ANSWERS, 'step:start': 'done' }, 'step:lower')).toBe('step:vote');
});

it('names on paper the steps that a verdict or a Resume leads to', () => {
  expect(answerSets(page)).toHaveLength(12);
  expect(['with', 'begun'].map((name) => stepsAfter(page, keyOf(name)))).toEqual([
    [1, 2, 3, 4],
    [3, 4],
  ]);
});
