import { describe, expect, it } from 'vitest';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { COURSE } from '#site/course/course-map.ts';
import { moduleOutline } from '#site/course/progress-outline.ts';
import { improvedResultValues } from '#site/lms/result.ts';
import { namedModules, scormPackage } from '#tools/package/scorm.ts';

const STATUS = 'cmi.core.lesson_status';
const SCORE = 'cmi.core.score.raw';
const MODULE = { slug: 'zfs', lessons: [{ id: 'L5.1', labs: [{ id: 'a' }, { id: 'b' }] }] };

const withLabs = (record, ids) =>
  ids.reduce((all, id) => withEntry(all, 'labs', id, { finishedAt: 1, hints: 0, solutions: 0 }, 1), record);
const withQuiz = (record, right, slug = 'zfs') => withEntry(record, 'scores', slug, { right, total: 10 }, 1);
const work = (right, labs) => withLabs(withQuiz(EMPTY_PROGRESS, right), labs);

function reported(record, { module = MODULE, completion = 'exam', held = {} } = {}) {
  const course = { completion, lessons: [module.lessons], module };
  const values = { ...held, ...improvedResultValues(record, course, (element) => held[element] ?? '') };
  return [values[STATUS], values[SCORE]];
}

describe("a module's result", () => {
  it.each([
    [0, [], 'incomplete', undefined],
    [0, ['a'], 'incomplete', '25'],
    [8, [], 'incomplete', '40'],
    [10, ['a'], 'incomplete', '69'],
    [6, ['a', 'b'], 'incomplete', '69'],
    [7, ['a', 'b'], 'passed', '85'],
    [10, ['a', 'b'], 'passed', '100'],
  ])('with %i right answers and the labs %j is %s with %s', (right, labs, status, score) => {
    expect(reported(work(right, labs))).toEqual([status, score]);
  });

  it('ignores the exam and other modules', () => {
    const exam = withEntry(EMPTY_PROGRESS, 'grades', '1', { finishedAt: 1, percent: 95, isPassed: true }, 1);
    expect(reported(withLabs(withQuiz(exam, 10, 'raid'), ['c']))).toEqual(['incomplete', undefined]);
  });

  it('is the quiz alone in a module without labs', () => {
    const module = { slug: 'zfs', lessons: [{ id: 'L5.1', labs: [] }] };
    expect(reported(work(6, []), { module })).toEqual(['incomplete', '60']);
    expect(reported(work(8, []), { module })).toEqual(['passed', '80']);
  });

  it('never gets worse', () => {
    const held = { [STATUS]: 'passed', [SCORE]: '95' };
    for (const record of [EMPTY_PROGRESS, work(10, ['a']), work(7, ['a', 'b'])])
      expect(reported(record, { held })).toEqual(['passed', '95']);
  });

  it("is completed by reading only with the 'reading' completion rule", () => {
    const read = withEntry(EMPTY_PROGRESS, 'lessons', 'L5.1', true, 1);
    expect(reported(read)).toEqual(['incomplete', undefined]);
    expect(reported(read, { completion: 'reading' })).toEqual(['completed', undefined]);
  });

  it('survives in the suspend data when the whole course is done', () => {
    const modules = COURSE.map(moduleOutline);
    const help = {
      finishedAt: 1_800_000_000_000,
      hints: 10,
      solutions: 10,
      undos: 10,
      resets: 10,
      retries: 10,
    };
    let record = EMPTY_PROGRESS;
    for (const { slug, lessons } of modules) {
      record = withQuiz(record, 10, slug);
      for (const { id, labs } of lessons) {
        record = withEntry(record, 'lessons', id, true, 1);
        for (const lab of labs) record = withEntry(record, 'labs', lab.id, help, 1);
      }
    }
    const restored = withSummary(EMPTY_PROGRESS, summarize(record));
    for (const module of modules) expect(reported(restored, { module })).toEqual(['passed', '100']);
  });
});

describe("a module's package", () => {
  it('is selected by module id, number or slug', () => {
    const ids = (...names) => namedModules(names).map(({ id }) => id);
    expect(ids('M7', 'm07', '0', ' zfs, 10')).toEqual(['M0', 'M5', 'M7', 'M10']);
    expect(() => ids('M12')).toThrow("--module must be M0 to M11, not 'M12'.");
  });

  it('has its own identifier and title, and opens at the module', () => {
    const [module] = namedModules(['M7']);
    const site = new Map([['en/dual-node/index.html', Buffer.from('')]]);
    const files = scormPackage(site, { id: 'ops', completion: 'exam', lang: 'en', module });
    const manifest = String(files.get('imsmanifest.xml'));
    expect(manifest).toContain('identifier="ops-en-M7"');
    expect(manifest).toContain('<title>Quorate, module 7: ZFS dual-node cluster</title>');
    const launch = String(files.get('launch.html'));
    expect(launch).toContain('data-home="en/dual-node/index.html"');
    expect(launch).toContain('data-package-id="ops-en"');
    expect(launch).toContain('LAB-08');
    expect(site.size).toBe(1);
  });

  it.each([
    ['en', 'marks it as completed', /\bexam\b/],
    ['de', 'gilt es als abgeschlossen', /Prüfung/],
  ] as const)('says whether reading completes it, and warns of no exam: %s', (lang, readingRule, exam) => {
    const [module] = namedModules(['M0']);
    const launch = (completion: 'exam' | 'reading') =>
      String(scormPackage(new Map(), { id: 'ops', completion, lang, module }).get('launch.html'));
    expect(launch('reading')).toContain(readingRule);
    expect(launch('exam')).not.toContain(readingRule);
    expect(launch('reading').match(/id="noCredit".*/)?.[0]).not.toMatch(exam);
  });
});
