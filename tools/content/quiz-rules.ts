/**
 * Checks that the question bank is large enough, and that the length or number of options does not give answers away.
 * A template is a question with several variants.
 */
import { MODULE_QUIZ_SIZE } from '#course/quiz/draw.ts';
import type { BankQuestion } from '#course/quiz/local-bank.ts';
import type { LocalOption, LocalQuestion } from '#course/quiz/local-question.ts';

const QUESTIONS_MIN = 200;
const TEMPLATES_MIN = 40;
const LENGTH_SHARE_MAX = 0.35;
/** The maximum fraction of multiple-answer questions that may have the same number of right options. */
const RIGHT_COUNT_SHARE_MAX = 0.5;
/**
 * The minimum share of questions in which the longest (or shortest) option is right. If neither ever were, ruling
 * both out would double a guesser's chances.
 */
const LENGTH_SHARE_MIN = 0.15;
const EXPLANATION_WORDS_MIN = 6;

const optionsOf = (question: LocalQuestion): readonly LocalOption[] =>
  'options' in question ? question.options : [];

/**
 * Returns the fractions of single-choice questions in which the right option is the longest, and the shortest. Ties
 * count. The variants of a template are averaged, so that it counts as one question.
 */
export function lengthShares(bank: readonly BankQuestion[]) {
  const single = bank.filter(({ type }) => type === 'single' || type === 'read-output');
  const share = (extreme: (...lengths: number[]) => number) => {
    const isHit = (options: readonly LocalOption[]) =>
      options.some(
        ({ right, text }) => right && text.length === extreme(...options.map((one) => one.text.length)),
      );
    const hits = single.map(({ variants }) => variants.map(optionsOf).filter(isHit).length / variants.length);
    return hits.reduce((sum, one) => sum + one, 0) / Math.max(1, single.length);
  };
  return { longest: share(Math.max), shortest: share(Math.min) };
}

function explanationsOf(question: LocalQuestion): readonly string[] {
  switch (question.type) {
    case 'numeric':
      return [question.why, ...question.typical.map(({ why }) => why)];
    case 'order':
      return [question.why, ...question.items.map(({ why }) => why)];
    case 'match':
      return [question.why, ...question.pairs.map(({ why }) => why)];
    default:
      return question.options.map(({ why }) => why);
  }
}

export const percent = (share: number) => `${(100 * share).toFixed(0)} %`;

export const templatesIn = (bank: readonly BankQuestion[]) =>
  bank.filter(({ variants }) => variants.length > 1);

function countProblems(bank: readonly BankQuestion[]): readonly string[] {
  const minQuizOnlyQuestions = Math.ceil((MODULE_QUIZ_SIZE * 2) / 3);
  const modulesWithTooFew = [...Map.groupBy(bank, ({ module }) => module)].filter(
    ([, questions]) =>
      questions.length < MODULE_QUIZ_SIZE ||
      questions.filter(({ isInLesson }) => !isInLesson).length < minQuizOnlyQuestions,
  );
  return [
    ...(bank.length < QUESTIONS_MIN ? [`there are fewer than ${QUESTIONS_MIN} questions`] : []),
    ...(templatesIn(bank).length < TEMPLATES_MIN ? [`there are fewer than ${TEMPLATES_MIN} templates`] : []),
    ...modulesWithTooFew.map(
      ([module]) =>
        `${module} needs ${MODULE_QUIZ_SIZE} questions, ${minQuizOnlyQuestions} of them in no lesson`,
    ),
  ];
}

function guessingProblems(bank: readonly BankQuestion[]): readonly string[] {
  const multiple = bank.filter(({ type }) => type === 'multiple');
  const byCount = Map.groupBy(
    multiple,
    ({ variants }) => optionsOf(variants[0]).filter(({ right }) => right).length,
  );
  return [
    ...Object.entries(lengthShares(bank))
      .filter(([, share]) => share > LENGTH_SHARE_MAX || share < LENGTH_SHARE_MIN)
      .map(
        ([which, share]) =>
          `the ${which} option is right in ${percent(share)} of the single-choice questions (allowed: ${percent(LENGTH_SHARE_MIN)} to ${percent(LENGTH_SHARE_MAX)})`,
      ),
    ...[...byCount]
      .filter(([, same]) => same.length > RIGHT_COUNT_SHARE_MAX * multiple.length)
      .map(([count]) => `most multiple-answer questions have ${count} right options`),
  ];
}

function questionProblems({ id, variants }: BankQuestion): readonly string[] {
  const short = variants
    .flatMap(explanationsOf)
    .find((why) => why.split(/\s+/).length < EXPLANATION_WORDS_MIN);
  const variantTexts = variants.map((one) =>
    JSON.stringify([one.question, 'output' in one && one.output, optionsOf(one)]),
  );
  return [
    ...(short === undefined ? [] : [`${id}: “${short}” is too short to give a reason`]),
    ...(new Set(variantTexts).size < variants.length ? [`${id}: two variants read the same`] : []),
  ];
}

/** Returns an error message for each rule that one language's question bank violates. */
export function bankProblems(bank: readonly BankQuestion[]): readonly string[] {
  return [...countProblems(bank), ...guessingProblems(bank), ...bank.flatMap(questionProblems)];
}
