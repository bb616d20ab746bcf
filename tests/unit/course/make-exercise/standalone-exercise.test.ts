import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { runAsync, runSync } from '#course/base/task.ts';
import { otherJobs } from '#course/drill/other-jobs.ts';
import {
  bindStandalone,
  readStandaloneExercise,
  standaloneIncident,
} from '#course/make-exercise/standalone-exercise.ts';
import { formatFault } from '#course/script/directives.ts';
import { specOf } from '#shell/on-demand.ts';
import { readExercise } from '#site/exercises/files.ts';
import { foreignTexts } from '#widgets/activities/shared-exercise/foreign-texts.ts';
import { exerciseProblemText } from '#widgets/activities/shared-exercise/link-and-messages.ts';
import { trySetup } from '#widgets/activities/shared-exercise/try-setup.ts';
import { checkSentences } from '#widgets/ui/text/check-sentences.ts';
import { buildCluster } from '#widgets/workbench/scene/cluster-scene.ts';
import { SHARED_DRILL, SHARED_PAPER_LAB } from '../exercise/shared-files.ts';

const JSON_TEXT = JSON.stringify(parse(SHARED_DRILL), undefined, '\t');
const changed = (from: string, to: string) => SHARED_DRILL.replace(from, to);
const bound = (text: string, lang = 'en') =>
  bindStandalone(readStandaloneExercise(text).file, lang, checkSentences(lang));

describe('reading a shared exercise', () => {
  it('gives the same for YAML and JSON', () => {
    expect(readStandaloneExercise(SHARED_DRILL).file.id).toBe('dark-node');
    expect(readStandaloneExercise(JSON_TEXT)).toEqual(readStandaloneExercise(SHARED_DRILL));
  });

  it.each(['\r\n', '\r', '\r\r\n'])('reads the line ending %j', (ending) => {
    expect(readStandaloneExercise(SHARED_DRILL.replaceAll('\n', ending))).toEqual(
      readStandaloneExercise(SHARED_DRILL),
    );
  });

  it.each([
    ['endless line breaks', `${SHARED_DRILL}${'\r'.repeat(900_000)}#`, { cause: 'syntax' }],
    ['an empty file', ' \n', { problem: 'empty' }],
    ['a large file', `${SHARED_DRILL}#${'x'.repeat(1e6)}`, { problem: 'too-large' }],
    ['other YAML', 'services:\n  web: {}', { problem: 'foreign' }],
    ['a page', '<html>: [', { problem: 'foreign' }],
    ['a deck', '{"format":"quorate-deck","version":2}', { problem: 'other-kind', found: 'deck' }],
    ['a newer file', changed('version: 1', 'version: 2\nextra: 1'), { problem: 'newer' }],
    ['cut JSON', JSON_TEXT.slice(0, 200), { problem: 'damaged' }],
    ['broken YAML', changed('kind: drill', 'kind: [drill'), { cause: 'syntax' }],
    ['a wrong field', changed('kind: drill', 'kind: quiz'), { cause: 'field', field: 'kind', line: 4 }],
    ['a missing text', changed('        title: Restore the quorum\n', ''), { cause: 'rule', line: 11 }],
    ['a demo', changed('kind: drill', 'kind: demo'), { problem: 'demo' }],
    ['a reserved host', changed('@ advance 30s', '@ kill-guest __proto__ toString'), { cause: 'script' }],
    ['an endless solution', changed('@ fault power-on PMX2', '@ advance 25h'), { field: 'steps.0.solution' }],
    [
      'an endless setup of a step',
      changed('kind: drill', 'kind: lab').replace(
        'solution:',
        `setup: "${'@ advance 1h\\n'.repeat(25)}"\n    $&`,
      ),
      { cause: 'script', field: 'steps.0.setup' },
    ],
    [
      'endless line breaks in a script',
      changed('|\n      @ fault power-on PMX2', `"${'\\r'.repeat(190_000)}x"`),
      { cause: 'script' },
    ],
    ['code', changed('quorate: PMX1', 'own: mine'), { cause: 'rule' }],
    ['a wrong script', changed('@ advance 30s', 'wait a little'), { cause: 'script', line: 9 }],
  ])('names the cause for %s', (_, text, problem) => {
    const read = readStandaloneExercise(text);
    expect(read).toMatchObject(problem);
    expect(exerciseProblemText('de', read)).toMatch(/^(Die|Das|Diese?) [^{}]+$|Details \(englisch\)/);
  });

  it('plays the same case of a ticket in every language', () => {
    const { file } = readStandaloneExercise(JSON.stringify(readExercise('labs/drills/reboot').file));
    const [de, en] = ['de', 'en'].map((lang) => standaloneIncident(file, lang, checkSentences(lang)));
    expect(de.start).toEqual(en.start);
    expect(de.cause.id).toBe(en.cause.id);
    expect(bindStandalone(file, 'en', {}).start).toEqual(en.start);
  });

  it('identifies texts that fall back to another language', () => {
    const { file } = readStandaloneExercise(SHARED_PAPER_LAB);
    expect(bound(SHARED_PAPER_LAB, 'de')).toMatchObject({
      title: 'Stimmen zählen',
      steps: [{ title: 'Find the majority' }],
    });
    expect(foreignTexts(file, 'de').get('Findthemajority')).toBe('en');
    expect(foreignTexts(file, 'de').has('Stimmenzählen')).toBe(false);
    expect(foreignTexts(file, 'en').has('Findthemajority')).toBe(false);
  });
});

describe('the setup of a shared exercise', () => {
  it.each([
    ['@ advance 30s', undefined],
    ['PMX1# qm start 999', 'command'],
    ['@ advance 20h\n    @ advance 20h', 'too-long'],
  ])('with %j', async (line, cause) => {
    const text = changed('@ advance 30s', line).replace('cluster: pair', 'cluster: empty-pair');
    expect((await runAsync(trySetup(buildCluster(bound(text).start), () => 0)))?.cause).toBe(cause);
  });

  it('is aborted when it takes too long', () => {
    let nowMs = 0;
    function* endless() {
      for (; ; nowMs += 1000) yield 0;
    }
    expect(runSync(trySetup(endless(), () => nowMs))?.cause).toBe('too-slow');
  });
});

describe('the additional hardware jobs that a drill offers', () => {
  const jobsFor = (fault: string) =>
    otherJobs(bound(changed('power-on PMX2', fault)), specOf('pair')).map(formatFault);

  it('are the same for every common repair, so they do not reveal the solution', () => {
    for (const fault of ['heal', 'switch-on lan', 'reset PMX2', 'latency corosync0 0']) {
      expect(jobsFor(fault)).toContain(fault);
      expect(jobsFor(fault)).toEqual(jobsFor('power-on PMX2'));
    }
  });

  it('do not reveal which disk an unusual repair is for', () => {
    expect(jobsFor('disk-slow PMX1 sda 0')).toContain('disk-slow PMX1 sda 0');
    expect(jobsFor('disk-slow PMX1 sda 0')).toEqual(jobsFor('disk-slow PMX2 sdc 0'));
  });
});
