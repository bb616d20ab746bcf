/** The lessons, labs, tickets and quizzes that an assignment can name. */

import type { Syllabus, TrainerSyllabus } from '#course/assignment/syllabus.ts';
import type { Lang } from '#i18n/language.ts';
import { BUILD_A_CLUSTER_ID, DUAL_NODE_ID } from '../exercises/catalog.ts';
import { labIds, loadExercise } from '../exercises/index.ts';
import { loadTickets } from '../exercises/tickets.ts';
import { LESSON_LABS, lessonLink, minutesOf } from '../labs/catalog.ts';
import { localBank } from '../quizzes/bank.ts';
import { partQuizzes } from '../quizzes/part-quizzes.ts';
import { PARTS, requiredWithLesson } from './course-map.ts';
import { lessonMinutes } from './course-minutes.ts';
import { lessonLinks } from './lesson-links.ts';
import { mergedLessons } from './merged-lessons.ts';

const LAB_ORDER = new Set([BUILD_A_CLUSTER_ID, ...LESSON_LABS.map(({ id }) => id), DUAL_NODE_ID, ...labIds]);

const plain = (text: string) => text.replaceAll('`', '');

async function labOf(id: string, lang: Lang) {
  const { title, start, revision } = await loadExercise(id, lang);
  const { label, isHowTo } = lessonLink(lang, id);
  const place = LESSON_LABS.find((lab) => lab.id === id)?.number ?? (isHowTo ? label : '');
  return { id, title: plain(title), revision, place, start, minutes: await minutesOf(id) };
}

export async function trainerSyllabus(lang: Lang): Promise<TrainerSyllabus> {
  return {
    parts: partQuizzes(lang).quizzes.flatMap(({ quiz, title, modules, lessons }) =>
      lessons ? { id: quiz, title, modules, lessons } : [],
    ),
    modules: PARTS.flatMap(({ modules }) => modules)
      .filter(({ id }) => localBank(lang, id).length > 0)
      .map(({ id, title }) => ({ id, title: title[lang] })),
    lessons: Object.entries(lessonLinks(lang)).map(([id, { href, label }]) => ({
      id,
      href,
      title: label,
      minutes: lessonMinutes(id),
    })),
    labs: await Promise.all([...LAB_ORDER].map((id) => labOf(id, lang))),
    tickets: (await loadTickets(lang)).map(({ summary: { id, position, drills, title }, compiled }) => ({
      id,
      position,
      drills,
      title: plain(title),
      revision: compiled.revision ?? 1,
      causes: (compiled.variants ?? []).map((cause) =>
        plain(compiled.texts.variants?.[cause.id]?.label ?? cause.id),
      ),
    })),
  };
}

export async function learnerSyllabus(lang: Lang): Promise<Syllabus> {
  const { parts, modules, lessons, labs, tickets } = await trainerSyllabus(lang);
  return {
    parts,
    modules,
    lessons: lessons.map(({ id, title, href }) => ({ id, title, href, required: requiredWithLesson(id) })),
    successors: Object.fromEntries(mergedLessons().map(({ id, successor }) => [id, successor.id])),
    labs: labs.map(({ id, title }) => ({ id, title })),
    tickets: tickets.map(({ id, title, position, drills }) => ({ id, title, position, drills })),
  };
}
