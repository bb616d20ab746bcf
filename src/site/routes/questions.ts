/** `/questions/M4.json`, `/en/questions/retired.json`: the files that `load-bank.ts` downloads. */
import type { APIRoute } from 'astro';
import { FAMILY_IDS } from '#course/quiz/pictures/family.ts';
import { COURSE } from '../course/course-map.ts';
import { ROUTE_LOCALES, toLang } from '../lang.ts';
import { localBank, retiredBank } from '../quizzes/bank.ts';
import { withLessonSection } from '../quizzes/lesson-sections.ts';
import { familyCases, pictureEntries } from '../quizzes/pictures.ts';
import { cardFaces } from '../quizzes/practice.ts';

export function getStaticPaths() {
  const files = [...COURSE.map(({ id }) => id), 'retired', 'cards', 'pictures', ...FAMILY_IDS];
  return ROUTE_LOCALES.flatMap(({ locale }) => files.map((file) => ({ params: { locale, file } })));
}

export const GET: APIRoute = async ({ params: { locale = '', file } }) => {
  const lang = toLang(locale);
  const family = FAMILY_IDS.find((id) => id === file);
  if (family) return Response.json(familyCases(family));
  if (file === 'cards') return Response.json(cardFaces(lang));
  if (file === 'pictures')
    return Response.json(
      await Promise.all(pictureEntries(lang).map((entry) => withLessonSection(entry, lang))),
    );
  const questions = (file === 'retired' ? retiredBank(lang) : localBank(lang, file)).map(
    async (question) => ({
      ...question,
      variants: await Promise.all(question.variants.map((variant) => withLessonSection(variant, lang))),
    }),
  );
  return Response.json(await Promise.all(questions));
};
