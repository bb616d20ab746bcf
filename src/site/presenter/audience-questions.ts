/** The webinar's questions in one language. The bank and the simulator decide which answers are right. */
import type { PictureQuestion } from '../../course/quiz/local-question.ts';
import { caseKey } from '../../course/quiz/pictures/entry.ts';
import { answerOf } from '../../course/quiz/pictures/family.ts';
import type { Lang } from '../../i18n/language.ts';
import { downtimeAnswers } from '../../widgets/study/bet/downtime-ranges.ts';
import { optionLetter } from '../../widgets/study/pictures/LetteredAnswers.tsx';
import { builtPictureQuestion, pictureEntries } from '../quizzes/pictures.ts';
import { demoPowerCut } from '../worlds/bet-rows.ts';
import { QUESTIONS_FILE, readQuestions, type WrittenQuestion } from './question-file.ts';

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

export async function audienceQuestions(lang: Lang) {
  const bet = downtimeAnswers((await demoPowerCut()).downtimeMs, lang);
  return readQuestions().map((written) => ({
    id: written.id,
    slide: written.slide,
    step: written.step,
    situation: written.situation?.[lang],
    prompt: written.question[lang],
    ...(written.picture
      ? pictureAnswers(written, lang)
      : { ...bet, picture: undefined, explanation: written.explanation?.[lang] ?? '' }),
  }));
}

/** The question that the live demo asks before the step `step`. `right` is a letter. */
export function demoQuestion(lang: Lang) {
  const written = readQuestions().find(({ step }) => step);
  if (!written?.step) throw new Error(`${QUESTIONS_FILE}: No question names a step of the demo.`);
  const { answers, right, explanation } = pictureAnswers(written, lang);
  return { step: written.step, prompt: written.question[lang], answers, right, explanation };
}
