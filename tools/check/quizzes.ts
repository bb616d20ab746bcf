/** Checks the question bank's structure and size, and that answers cannot be guessed from the form of the options. */
import { LANGUAGES } from '#i18n/language.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { bankProblems, lengthShares, percent, templatesIn } from '../content/quiz-rules.ts';
import type { CheckResult } from './sizes.ts';

/** Returns a summary per language, and an error line for each problem. */
export function checkQuizzes(): CheckResult {
  const results = LANGUAGES.map((lang) => {
    const bank = localBank(lang);
    const { longest, shortest } = lengthShares(bank);
    return {
      summary: `${lang}: ${bank.length} questions, ${templatesIn(bank).length} templates; right is the longest option in ${percent(longest)}, the shortest in ${percent(shortest)}`,
      problems: bankProblems(bank).map((problem) => `${lang}: ${problem}`),
    };
  });
  const problems = results.flatMap((result) => result.problems);
  return { ok: problems.length === 0, lines: [...results.map(({ summary }) => summary), ...problems] };
}
