/** The flash cards for commands and key figures, from `content/cards.yaml`. */
import { parseFrontmatter } from 'astro/markdown';
import { z } from 'astro/zod';
import { KEY_FIGURES } from '#course/cards/figures.ts';
import { fill } from '#course/quiz/template.ts';
import type { Lang } from '#i18n/language.ts';
import type { CardFace } from '#widgets/study/cards/faces.ts';
import { contentFile } from '../build/content-file.ts';
import { COURSE, lessonSlug } from '../course/course-map.ts';
import { currentLessonId } from '../course/merged-lessons.ts';
import { pagePath, siteTexts } from '../lang.ts';

const text = z.strictObject({ de: z.string(), en: z.string() });
const cards = z.array(
  z.strictObject({
    id: z.string(),
    kind: z.enum(['command', 'figure']),
    lesson: z.string().transform(currentLessonId),
    front: text,
    back: text,
  }),
);
const readCards = contentFile('content/cards.yaml', (yaml) =>
  cards.parse(fill(parseFrontmatter(`---\n${yaml}\n---\n`).frontmatter, KEY_FIGURES)),
);

/**
 * Reads the cards in one language.
 * @throws Error when a card has the wrong shape or names no lesson of the course.
 */
export function factCards(lang: Lang): readonly CardFace[] {
  return readCards().map(({ id, kind, lesson: lessonId, front, back }) => {
    const module = COURSE.find(({ lessons }) => lessons.some((one) => one.id === lessonId));
    const lesson = module?.lessons.find((one) => one.id === lessonId);
    if (!module || !lesson)
      throw new Error(`content/cards.yaml: ${id}: the course has no lesson ${lessonId}`);
    const name = siteTexts(lang)('lesson.named', { title: lesson.title[lang] });
    return {
      id: `${kind}/${id}`,
      term: front[lang],
      full: '',
      meaning: back[lang],
      lesson: { id: lesson.id, name, href: pagePath(lang, lessonSlug(module, lesson)) },
    };
  });
}
