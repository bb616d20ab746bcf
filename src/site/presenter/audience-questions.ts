/**
 * Prepares the webinar's audience questions in one language at build time. A picture question takes its right answer
 * from the question bank. The one without a picture, "the bet" on a power cut's downtime, takes it from the simulator.
 */
import type { PictureQuestion } from '#course/quiz/local-question.ts';
import { caseKey } from '#course/quiz/pictures/entry.ts';
import { answerOf } from '#course/quiz/pictures/family.ts';
import type { Lang } from '#i18n/language.ts';
import { downtimeAnswers } from '#widgets/study/bet/downtime-ranges.ts';
import { optionLetter } from '#widgets/study/pictures/LetteredAnswers.tsx';
import { loadDrawing } from '#widgets/study/pictures/load-drawing.ts';
import { builtPictureQuestion, pictureEntries } from '../quizzes/pictures.ts';
import { demoPowerCut } from '../worlds/bet-rows.ts';
import { audienceTexts, QUESTIONS_FILE, readQuestions, type WrittenQuestion } from './question-file.ts';

function pictureOf({ id, picture, facts }: WrittenQuestion, lang: Lang): PictureQuestion {
  const entry = pictureEntries(lang).find((one) => one.id === picture);
  const question = entry && builtPictureQuestion(facts ? caseKey(entry, facts) : entry.id, lang);
  if (!question) throw new Error(`${QUESTIONS_FILE}: The bank has no picture for '${id}'.`);
  return question;
}

function pictureAnswers(written: WrittenQuestion, lang: Lang) {
  const picture = pictureOf(written, lang);
  const { id, answers = [], explanation } = written;
  const [right, another] = answers.flatMap(({ options }, at) =>
    options.join(' ') === answerOf(picture) ? optionLetter(at) : [],
  );
  if (!right || another)
    throw new Error(`${QUESTIONS_FILE}: '${id}' needs one answer with the options '${answerOf(picture)}'.`);
  return {
    picture,
    answers: answers.map((answer) => answer[lang]),
    right,
    explanation: explanation?.[lang] ?? `${picture.result} ${picture.cause}`,
  };
}

/** A question has the same number on its slide and on the audience's page. */
const numberOf = (written: WrittenQuestion) => readQuestions().findIndex(({ id }) => id === written.id) + 1;

/** Also loads the picture's scene, so that the build can draw it. */
export async function audienceQuestion(id: string, lang: Lang) {
  const written = readQuestions().find((one) => one.id === id);
  if (!written) throw new Error(`${QUESTIONS_FILE}: There is no question '${id}'.`);
  const { step, situation, question, explanation } = written;
  const asked = { id, number: numberOf(written), step, situation: situation?.[lang], prompt: question[lang] };
  if (!written.picture) {
    const bet = downtimeAnswers((await demoPowerCut()).downtimeMs, lang);
    return { ...asked, ...bet, picture: undefined, explanation: explanation?.[lang] ?? '' };
  }
  const answered = pictureAnswers(written, lang);
  await loadDrawing(answered.picture.family);
  return { ...asked, ...answered };
}

type AudienceQuestion = Awaited<ReturnType<typeof audienceQuestion>>;

export const audienceQuestions = (lang: Lang): Promise<AudienceQuestion[]> =>
  Promise.all(readQuestions().map(({ id }) => audienceQuestion(id, lang)));

/** The question and its answers on a line each, for a poll or a chat. */
export function pollText({ situation = '', prompt, answers }: AudienceQuestion): string {
  const lettered = answers.map((answer, at) => `${optionLetter(at)}: ${answer}`);
  return [`${situation} ${prompt}`.trim(), ...lettered].join('\n');
}

/** The question that the live demo asks before the step `step`. `right` is a letter. */
export function demoQuestion(lang: Lang) {
  const written = readQuestions().find(({ step }) => step);
  if (!written?.step) throw new Error(`${QUESTIONS_FILE}: No question names a step of the demo.`);
  const { answers, right, explanation } = pictureAnswers(written, lang);
  const hint = audienceTexts(lang)('hint', { number: numberOf(written) });
  return { step: written.step, prompt: written.question[lang], answers, right, explanation, hint };
}
