/** Builds the practice page's data: the flash cards, and the index of questions and cards by lesson. */
import type { Catalog } from '#course/practice/catalog.ts';
import { type BankQuestion, byKey } from '#course/quiz/local-bank.ts';
import type { Lang } from '#i18n/language.ts';
import type { CardFace } from '#widgets/study/cards/faces.ts';
import { COURSE } from '../course/course-map.ts';
import { currentLessonId } from '../course/merged-lessons.ts';
import { glossaryCards } from '../glossary/cards.ts';
import { GLOSSARY } from '../glossary/catalogue.ts';
import { localBank, retiredBank } from './bank.ts';
import { factCards } from './fact-cards.ts';
import { pictureEntries } from './pictures.ts';

export const cardFaces = (lang: Lang): readonly CardFace[] => [
  ...glossaryCards(GLOSSARY, lang),
  ...factCards(lang),
];

const keysOn = (bank: readonly BankQuestion[], lesson: string): string[] =>
  [...byKey(bank).values()].flatMap((question) =>
    currentLessonId(question.lesson) === lesson ? question.id : [],
  );

export function practiceCatalog(lang: Lang): Catalog {
  const [bank, retired, cards] = [localBank(lang), retiredBank(lang), cardFaces(lang)];
  const lessons = COURSE.flatMap((module) =>
    module.lessons.map(({ id }) => ({
      id,
      module: module.id,
      questions: keysOn(bank, id),
      retired: keysOn(retired, id),
      cards: cards.flatMap((card) => (card.lesson.id === id ? card.id : [])),
    })),
  );
  return { pictures: pictureEntries(lang), lessons };
}
