import { describe, expect, it } from 'vitest';
import { fieldPlaces } from '#course/how-to/field-places.ts';
import { sharedKeyOf } from '#course/how-to/names.ts';
import { factsFrom, isConfirmed, isRuledOut } from '#course/how-to/questions.ts';
import { withPlayedLines } from '#site/build/played-lines.ts';
import { questionOf } from '#site/how-to/files.ts';
import { lintGuide } from '#tools/exercise/lint-guide.ts';
import { playMistakes, playVariant } from '#tools/exercise/matrix.ts';
import { guideWith, STOP } from './sample-guide.ts';

const ASK = '<Ask question="qdevice" />';
const branch = (is: string, ...parts: string[]) => [`<If is="${is}">`, ...parts, '</If>'];

describe('an answer', () => {
  const questions = ['release', 'qdevice'].map(questionOf);

  it.each([
    [{}, 'qdevice', false, false],
    [{}, '!qdevice', false, false],
    [{ qdevice: 'perhaps' }, 'qdevice', false, false],
    [{ qdevice: 'no' }, 'qdevice blocked', true, false],
    [{ qdevice: 'yes' }, 'qdevice blocked', false, false],
    [{ release: '9.0' }, '!can-disarm !has-groups', false, true],
    [{ release: '8' }, 'can-disarm', true, false],
    [{ release: '8' }, 'can-disarm | qdevice', false, false],
    [{ release: '8', qdevice: 'yes' }, 'can-disarm | qdevice', false, true],
    [{ release: '8', qdevice: 'no' }, 'can-disarm | qdevice', true, false],
  ])('%j rules out or confirms "%s": %s, %s', (answers, condition, isOut, isIn) => {
    const facts = factsFrom(questions, answers);
    expect([isRuledOut(condition, facts), isConfirmed(condition, facts)]).toEqual([isOut, isIn]);
  });

  it.each([
    ['pair-qdevice', { release: '9.2', size: '2', qdevice: 'yes', ceph: 'no', type: 'vm' }],
    ['trio-one-replica', { size: '3', qdevice: 'no' }],
    ['release-8-4', { release: '8' }],
    ['container', { type: 'ct' }],
  ])('is read from the cluster %s', (cluster, answers) => {
    const guide = guideWith(
      ...['release', 'size', 'qdevice', 'ceph', 'type'].map((id) => `<Ask question="${id}" />`),
      'tag',
    );
    expect(playVariant(guide, cluster).answers).toMatchObject(answers);
  });
});

describe('the matrix', () => {
  function mistakesIn(variant: string, ...parts: string[]) {
    const guide = guideWith(ASK, ...parts);
    const result = playVariant(guide, variant);
    expect(result.problems).toEqual([]);
    return playMistakes(guide, variant, result);
  }

  it('skips what the true answer hides', () => {
    const guide = guideWith(ASK, ...branch('qdevice', 'tag'));
    expect(playVariant(guide, 'no-ha').problems).toEqual([]);
    expect(playVariant(guide, 'pair').problems).toEqual([expect.stringContaining('Timed out')]);
  });

  it('reports the harm of a wrong answer', () => {
    expect(mistakesIn('no-ha', 'tag', ...branch('!qdevice', 'halt'))).toEqual([
      expect.stringContaining("no-ha/qdevice=no: Harm 'outage'"),
    ]);
  });

  it('lets the reader correct an answer that the output contradicts', () => {
    const confirm = ['config', '<Confirm fact="qdevice" shows="device" />'];
    expect(mistakesIn('no-ha', ...confirm, 'tag', ...branch('!qdevice', 'halt'))).toEqual([]);
    const guide = guideWith(ASK, 'look', confirm[1], 'tag');
    expect(playVariant(guide, 'no-ha').problems).toEqual([expect.stringContaining('does not tell whether')]);
  });

  it('accepts a wrong answer that only leads to an error or a missed goal', () => {
    expect(mistakesIn('no-ha', ...branch('!qdevice', 'typo'), 'tag')).toEqual([]);
    expect(mistakesIn('no-ha', ...branch('qdevice', 'tag'))).toEqual([]);
  });

  it('reports the harm when a wrong answer hides a check', () => {
    expect(mistakesIn('no-ha', ...branch('qdevice', 'look', STOP), 'halt')).toEqual([
      expect.stringContaining("qdevice=no: Harm 'outage'"),
    ]);
  });

  it('reports a check whose output a wrong answer changes', () => {
    const guide = guideWith('<Ask question="type" />', 'search', STOP.replace('running', 'found'), 'note');
    expect(playMistakes(guide, 'container', playVariant(guide, 'container'))).toEqual([
      "container/type=vm: The reader gets past the check 'found'.",
    ]);
  });

  it('lints a set of answers without a verdict or with two, and a verdict without a claim', () => {
    const verdict = (id: string, is: string) => `<Verdict id="${id}" if="${is}" only="…" title="…" />`;
    const guide = guideWith('<Ask question="qdevice" />', verdict('a', 'qdevice'), verdict('b', 'qdevice'));
    const problems = lintGuide({ de: guide, en: guide }).join('\n');
    expect(problems).toContain('2 verdicts follow the answers {"qdevice":"yes"}');
    expect(problems).toContain('0 verdicts follow the answers {"qdevice":"no"}');
    expect(problems).toContain("'verdicts.a' has no goals");
  });

  it('lints a check whose command an answer can hide', () => {
    const guide = guideWith(ASK, ...branch('qdevice', 'look'), STOP);
    expect(lintGuide({ de: guide, en: guide }).join()).toContain("no command shows 'running' whatever");
  });
});

describe('a name', () => {
  function fieldsOf(...parts: string[]) {
    const guide = guideWith(...parts);
    return [...fieldPlaces(guide, guide.shown).values()].map(String);
  }

  it('is entered at the first command that needs it, and not for its host', () => {
    expect(fieldsOf('typo', 'look', 'tag')).toEqual(['', 'type,guest', '']);
  });

  it('is asked for again after a branch, and in its loop', () => {
    expect(fieldsOf('typo', ...branch('qdevice', 'look', 'tag'), 'halt')).toEqual([
      '',
      'type,guest',
      '',
      'type,guest',
    ]);
    expect(fieldsOf('look', '<ForEach name="guest" in="running">', 'tag', '</ForEach>')).toEqual([
      'type,guest',
      'guest',
    ]);
  });

  it('is asked for again after the button for the next guest, and beside a name that must match it', () => {
    expect(fieldsOf('look', '<NextGuest />', 'tag')).toEqual(['type,guest', 'type,guest']);
    const guide = guideWith('look', '### Later', '<Played step="job" />');
    guide.lab.steps.push({ id: 'job', solution: '{node}# pvesr disable {job}' });
    guide.guide.names.job = { kind: 'job', example: '100-0', ofGuest: true };
    expect([...fieldPlaces(guide, guide.shown).values()].at(-1)).toEqual(['guest', 'job']);
  });

  it('is the type that is asked for again where a reader can resume', () => {
    const later = ['### Later {/* id: later */}', 'tag'];
    const resume = '<Resume if="running" answer="…" at="later" title="…" />';
    expect(fieldsOf('look', ...later)).toEqual(['type,guest', '']);
    expect(fieldsOf('look', resume, ...later)).toEqual(['type,guest', 'type']);
  });

  it('carries over by kind and meaning, but a disk only on request', () => {
    expect(sharedKeyOf('dead', { kind: 'node', role: 'failed' })).toBe(
      sharedKeyOf('failed', { kind: 'node' }),
    );
    expect(sharedKeyOf('new', { kind: 'pool' })).not.toBe(sharedKeyOf('new', { kind: 'node' }));
    expect(sharedKeyOf('node', { kind: 'node', role: false })).toBeUndefined();
    expect(sharedKeyOf('new', { kind: 'disk' })).toBeUndefined();
  });

  it('finds its place by the line that the build adds', () => {
    expect(withPlayedLines('a\r\n  <Played step="x" />\r\n<PlayedPage />')).toBe(
      'a\r\n  <Played line={2} step="x" />\r\n<PlayedPage />',
    );
  });
});
