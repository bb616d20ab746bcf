/** Names the section of a lesson that teaches a question's answer. */

import { getEntry, render } from 'astro:content';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { type Lang, languageFolder } from '#i18n/language.ts';
import { LESSON_PAGES } from '../course/course-map.ts';
import { oldAnchorsOf, targetOf } from '../course/old-anchors.ts';

/**
 * Adds `place` to a question: the slug of its lesson and the title of the section.
 * @throws Error with a message for the author when the lesson has no such heading
 */
export async function withLessonSection<Question extends Pick<LocalQuestion, 'id' | 'lesson' | 'anchor'>>(
  question: Question,
  lang: Lang,
): Promise<Question> {
  const { id, anchor } = question;
  const found = LESSON_PAGES.find(({ lesson }) => lesson.id === question.lesson);
  const entry = found && (await getEntry('docs', languageFolder(lang) + found.slug));
  if (!found || !entry) return question;
  const { lesson, slug } = found;
  const target = targetOf(oldAnchorsOf(lang, slug), anchor.slice(1));
  const heading = (await render(entry)).headings.find(
    (one) => one.slug === (target ?? anchor.slice(1)),
  )?.text;
  if (anchor !== '' && heading === undefined && target === undefined)
    throw new Error(`${id} is to be read at ${slug}${anchor}, which does not exist.`);
  const title = lesson.title[lang];
  return { ...question, place: { slug, name: heading === undefined ? title : `${title} › ${heading}` } };
}
