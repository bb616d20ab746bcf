/** The props that widgets get from the course's files during the build. A `widget.yaml` names one of these functions as `props`. */
import type { AstroGlobal } from 'astro';
import type { FunctionComponent } from 'preact';
import { textsIn } from '#course/exercise/compile.ts';
import { architectures } from '#course/three-architectures/architectures.ts';
import type { Lang } from '#i18n/language.ts';
import { tasksOf } from '#my-cluster/lab-check/result.ts';
import type CreateAssignment from '#widgets/activities/assignment/create/CreateAssignment.tsx';
import type Assignments from '#widgets/activities/assignment/learner/Assignments.tsx';
import type Drill from '#widgets/activities/drill/Drill.tsx';
import type DrillList from '#widgets/activities/drill/DrillList.tsx';
import type Exam from '#widgets/activities/exam/Exam.tsx';
import type LabCheck from '#widgets/activities/lab-check/LabCheck.tsx';
import type Results from '#widgets/activities/results/Results.tsx';
import type FailoverExplorer from '#widgets/explorables/cluster/failover/FailoverExplorer.tsx';
import type Bet from '#widgets/study/bet/Bet.tsx';
import type Placement from '#widgets/study/placement/Placement.tsx';
import type Backup from '#widgets/study/progress/Backup.tsx';
import type OwnResults from '#widgets/study/progress/OwnResults.tsx';
import type Progress from '#widgets/study/progress/Progress.tsx';
import { COURSE, lessonSlug, PARTS, PLACEMENT_QUESTIONS } from '../course/course-map.ts';
import { COURSE_HOURS } from '../course/course-minutes.ts';
import { coursePath } from '../course/course-path.ts';
import { lessonOf } from '../course/lesson-schema.ts';
import { hasPage } from '../course/pages.ts';
import { courseOutline } from '../course/progress-outline.ts';
import { readingLinks } from '../course/reading-links.ts';
import { learnerSyllabus, trainerSyllabus } from '../course/syllabus.ts';
import { DUAL_NODE_ID } from '../exercises/catalog.ts';
import { compileSource, readExercise } from '../exercises/files.ts';
import { CATALOG, loadExercise } from '../exercises/index.ts';
import { loadTickets, ticketSummaries } from '../exercises/tickets.ts';
import { BOOT_SECONDS, HA_TIMEOUTS } from '../figures/worked/failover-plan.ts';
import { LESSON_LABS, labPath } from '../labs/catalog.ts';
import { stepPaths } from '../labs/step-paths.ts';
import { pagePath } from '../lang.ts';
import { localBank } from '../quizzes/bank.ts';
import { placementModules } from '../quizzes/placement.ts';
import { workshopSlots, workshopTasks } from '../workshop/plan.ts';
import { workshopTexts } from '../workshop/texts.ts';
import { betAnswer, faultResult } from '../worlds/fault-runs.ts';

/** Computes all props of a component but those that its tag gives. */
type Prepare<Component> =
  Component extends FunctionComponent<infer Props>
    ? (lang: Lang, page: AstroGlobal) => Promise<Omit<Props, 'lang' | 'preset'>>
    : never;

/** The support tickets that introduce the incident drills, without their texts. */
export const untitledTickets = async (lang: Lang) =>
  (await ticketSummaries(lang)).map(({ id, position, drills }) => ({ id, position, drills }));

export const drill: Prepare<typeof Drill> = async (lang) => ({
  tickets: await untitledTickets(lang),
  lessons: await readingLinks(lang),
});

export const drillList: Prepare<typeof DrillList> = async (lang) => ({
  tickets: await ticketSummaries(lang),
});

export const trainerResults: Prepare<typeof Results> = async (lang) => ({
  tickets: await untitledTickets(lang),
});

export const assignments: Prepare<typeof Assignments> = async (lang) => ({
  tickets: await untitledTickets(lang),
  syllabus: await learnerSyllabus(lang),
});

/** `presets` are prefilled assignments, which a link ending in `#?composer=preset:NAME` opens. */
export const createAssignment: Prepare<typeof CreateAssignment> = async (lang) => ({
  presets: {
    workshop: { title: workshopTexts(lang)('assignment'), tasks: workshopTasks(await workshopSlots(lang)) },
  },
  syllabus: await trainerSyllabus(lang),
});

export const progress: Prepare<typeof Progress> = async (lang) => ({
  course: await courseOutline(lang, hasPage),
});

export const backup: Prepare<typeof Backup> = async (lang) => ({
  tickets: await untitledTickets(lang),
  modules: COURSE.map(({ lessons }) => lessons.map(({ id, added }) => ({ id, added }))).filter((lessons) =>
    lessons.some(({ added }) => added),
  ),
});

export const placement: Prepare<typeof Placement> = async (lang) => ({
  course: await courseOutline(lang, hasPage),
  modules: placementModules(COURSE, PLACEMENT_QUESTIONS, localBank(lang)),
});

export const failoverExplorer: Prepare<typeof FailoverExplorer> = async () => ({
  timeouts: HA_TIMEOUTS,
  bootS: BOOT_SECONDS,
});

/** In a lesson, the reader's prediction of downtime and data loss is compared with these results at once. */
export const bet: Prepare<typeof Bet> = async (lang, { locals }) =>
  lessonOf(locals.starlightRoute.entry.data)
    ? { answers: Object.fromEntries(architectures.map((each) => [each, betAnswer(each, lang)])) }
    : {};

export const exam: Prepare<typeof Exam> = async (lang) => {
  const { file } = readExercise('labs/exam');
  const texts = textsIn(file, lang).steps;
  const tasks = file.steps.map(({ id }) => ({
    id,
    title: texts?.[id]?.title ?? id,
    task: texts?.[id]?.task ?? id,
  }));
  const tickets = (await loadTickets(lang))
    .filter(({ compiled }) => Object.keys(compiled.texts.wrongCauses ?? {}).length > 0)
    .map(({ summary: { id, position, drills, title } }) => ({ id, position, drills, title }));
  const parts = PARTS.map((part) => ({
    title: part.title[lang],
    modules: part.modules.map(({ id }) => id),
  }));
  const lessons = await readingLinks(lang);
  return { course: { parts, path: coursePath(lang, hasPage), tasks, tickets, lessons, hours: COURSE_HOURS } };
};

export const labCheck: Prepare<typeof LabCheck> = async (lang) => {
  const source = CATALOG.find(({ id }) => id === DUAL_NODE_ID)?.source;
  if (!source) throw new Error(`There is no exercise '${DUAL_NODE_ID}' in labs/.`);
  const lab = await loadExercise(DUAL_NODE_ID, lang);
  return { tasks: tasksOf(lab), paths: await stepPaths(lab, lang), exercise: compileSource(source, lang) };
};

/** Each safeguard with the lesson that explains it, and the lesson that has its lab. */
const SAFEGUARDS = [
  ['quorum', 'L1.3', 'L1.3'],
  ['fencing', 'L7.4', 'L7.4'],
  ['replication', 'L7.2', 'L7.2'],
  ['checksums', 'L5.1', 'L5.1'],
  ['backup', 'L0.1', 'L3.2'],
] as const;

function labOfLesson(id: string) {
  const found = LESSON_LABS.find(({ lesson }) => lesson.id === id);
  if (!found) throw new Error(`Lesson ${id} has no lab.`);
  return found;
}

/** The learner's results are compared with the power cut F4, in which the node that loses power is the HA master. */
export const ownResults: Prepare<typeof OwnResults> = async (lang) => {
  const run = faultResult('F4', 'dual-node', lang);
  if (!run) throw new Error('The power cut F4 has no result for the dual node.');
  const tools = SAFEGUARDS.map(([name, id, labLesson]) => {
    const { module, lesson } = labOfLesson(id);
    const lab = labOfLesson(labLesson).id;
    return {
      name,
      lesson: id,
      lessonPath: pagePath(lang, lessonSlug(module, lesson)),
      lab,
      labPath: labPath(lang, lab),
    };
  });
  return { tools, reference: { downtimeS: run.downtimeS, lostS: run.lostRecords } };
};
