import { CASE_LEVELS } from '#course/quiz/pictures/family.ts';
import { familyCases } from '#site/quizzes/pictures.ts';

/** The cases that the bank has for a family, each with its level. */
export const bankCases = (id) =>
  CASE_LEVELS.flatMap((level) => familyCases(id)[level].map((facts) => ({ level, facts })));
