/** Tiles with the learner's totals for each kind of activity that they have started. */

import { readAttempts } from '#course/exam/attempt.ts';
import { INCIDENTS_TO_PASS, scoreWritten } from '#course/exam/blueprint.ts';
import { passedIncidents } from '#course/exam/incidents.ts';
import { labStatus } from '#course/exercise/credit.ts';
import { waivedLessons } from '#course/progress/added-lessons.ts';
import { drillTally, SOLVED_KINDS } from '#course/progress/drills.ts';
import { mergedLessonsRead } from '#course/progress/merged-lessons.ts';
import { countIn } from '#course/progress/progress.ts';
import { readEntry, readSection, type SavedProgress } from '#course/progress/saved-progress.ts';
import type { Section } from '#course/progress/sections.ts';
import { bestExam } from '#course/progress/standing.ts';
import type { Lang } from '#i18n/language.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { TitledCourse } from './outline.ts';
import { progressTexts } from './texts.ts';

interface Props {
  readonly course: TitledCourse;
  readonly record: SavedProgress;
}

/**
 * Returns the exam's tile, with the best results of all attempts. A grade restored from a learning management system
 * (LMS) has no attempt. The build's tasks are left out, because starting it over discards them.
 */
function examTile(lang: Lang, { record }: Props) {
  const text = progressTexts(lang);
  const grade = bestExam(record);
  const attempts = readAttempts(record);
  const percents = [
    ...attempts.flatMap(({ questions, written }) =>
      written ? scoreWritten(questions, written.missed).percent : [],
    ),
    ...[...readSection(record, 'grades').values()].map(({ percent }) => percent),
  ];
  const percent = Math.floor(Math.max(...percents));
  const notes = [percents.length > 0 ? text('exam.percent', { percent }) : text('notTaken')];
  const done = Math.max(0, ...attempts.map((attempt) => passedIncidents(attempt).length));
  if (done > 0) notes.push(text('exam.incidents', { done, total: INCIDENTS_TO_PASS }));
  return { value: grade ? text(grade.isPassed ? 'passed' : 'failed') : '–', notes };
}

function drillTile(lang: Lang, { course, record }: Props) {
  const text = progressTexts(lang);
  const ids = course.drills;
  const tally = drillTally(record, ids);
  const notes = SOLVED_KINDS.filter((kind) => tally[kind] > 0).map((kind) =>
    text(`drills.${kind}`, { count: tally[kind] }),
  );
  return { value: tally.solved, notes: [text('of', { total: ids.length }), ...notes] };
}

/**
 * Returns the tile for the check of output pasted from the learner's own machines, or no tile if they have not run
 * that check.
 */
function hardwareTiles(lang: Lang, { record }: Props) {
  const text = progressTexts(lang);
  return [...readSection(record, 'pasted').values()].slice(0, 1).map(({ met, unmet, unseen, byHand }) => {
    const total = met.length + unmet.length + unseen.length;
    const notes = [text(met.length === total ? 'hardware.all' : 'hardware.goals', { total })];
    if (unseen.length > 0) notes.push(text('hardware.unseen', { count: unseen.length }));
    if (byHand.length > 0) notes.push(text('hardware.byHand', { count: byHand.length }));
    return { slug: 'how-to/build-cluster', name: 'hardware', value: met.length, notes } as const;
  });
}

/** Lessons of an earlier release that have since been merged still count as read, beside today's lessons. */
function lessonTile(lang: Lang, { course, record }: Props) {
  const text = progressTexts(lang);
  const lessons = course.modules.flatMap((module) => module.lessons);
  const done = lessons.filter(({ id }) => readEntry(record, 'lessons', id)).length;
  const total = lessons.length;
  const merged = mergedLessonsRead(record, lessons);
  const waived = course.modules.flatMap((module) => waivedLessons(record, module.lessons)).length;
  const notes = [merged > 0 ? text('withMerged', { done, total, merged }) : text('of', { total })];
  if (waived > 0) notes.push(text.plural('newLessons', waived));
  return { value: done + merged, notes };
}

export function Totals(props: Props) {
  const lang = useLang();
  const { course, record } = props;
  const text = progressTexts(lang);
  const labIds = course.modules.flatMap(({ lessons }) =>
    lessons.flatMap(({ labs }) => labs.map(({ id }) => id)),
  );
  const labs = countIn(record, 'labs', labIds);
  const guideLabs = countIn(record, 'labs', course.guideLabs);
  const lessons = lessonTile(lang, props);
  const buildACluster = labStatus(record, course.path.buildACluster.id);
  const shortCourseIds = course.path.steps.filter((step) => step.core).map(({ id }) => id);
  const core = countIn(record, 'lessons', shortCourseIds);
  const cards = [...readSection(record, 'cards').values()];
  const hasAny = (section: Section): boolean => readSection(record, section).size > 0;
  const isBegun = {
    buildACluster: buildACluster !== 'new',
    core: core.done > 0,
    lessons: lessons.value > core.done,
    labs: labs.done + guideLabs.done > 0,
    drills: hasAny('drills'),
    cards: cards.length > 0,
    exam: hasAny('exams') || hasAny('grades'),
    hardware: true,
  };
  const tiles = [
    {
      slug: course.path.buildACluster.slug,
      name: 'buildACluster',
      value: text(buildACluster === 'started' ? 'status.started' : 'status.finished'),
      notes:
        buildACluster === 'helped' || buildACluster === 'unaided' ? [text(`status.${buildACluster}`)] : [],
    },
    { slug: 'course', name: 'core', value: core.done, notes: [text('ofLessons', { total: core.total })] },
    { slug: 'course', name: 'lessons', ...lessons },
    {
      slug: 'labs',
      name: 'labs',
      value: labs.done,
      notes: [text('of', { total: labs.total }), text('guideLabs', { ...guideLabs })],
    },
    { slug: 'drills', name: 'drills', ...drillTile(lang, props) },
    {
      slug: 'practice',
      name: 'cards',
      value: cards.filter((card) => 'last_review' in card).length,
      notes: [text('learned', { learned: cards.length })],
    },
    { slug: 'exam/final', name: 'exam', ...examTile(lang, props) },
    ...hardwareTiles(lang, props),
  ] as const;
  return (
    <ul class="plain-list progress-totals">
      {tiles
        .filter(({ name }) => isBegun[name])
        .map(({ slug, name, value, notes }) => (
          <li key={name} data-total={name}>
            <a href={pagePath(lang, slug)}>{text(`total.${name}`)}</a> <strong>{value}</strong>{' '}
            {notes.map((note) => (
              <span key={note}>{note} </span>
            ))}
          </li>
        ))}
    </ul>
  );
}
