/** Reads a guide's page, exercise and recorded outcomes, and the matrix of clusters. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExerciseCode } from '#course/exercise/exercise.ts';
import { readYaml } from '#course/exercise/read.ts';
import { placeholdersIn } from '#course/how-to/fill-command.ts';
import { actionsOf, type Guide, guideOfLab } from '#course/how-to/guide.ts';
import { isGuestWord } from '#course/how-to/names.ts';
import { withVerify } from '#course/how-to/outline.ts';
import type { Outcome, RunContext } from '#course/how-to/run-variant.ts';
import { matrixSchema, pageSchema, questionsSchema, type WordedQuestion } from '#course/how-to/schema.ts';
import { type Lang, languageFolder } from '#i18n/language.ts';
import { checkSentences } from '#widgets/ui/text/check-sentences.ts';
import { contentFile } from '../build/content-file.ts';
import { loadCode } from '../exercises/code.ts';
import { LABS_FOLDER, readExercise } from '../exercises/files.ts';
import { type GuidePage, readPage } from './read-page.ts';
import { withVerifyText } from './verify.ts';

export const GUIDES_FOLDER = join(LABS_FOLDER, 'how-to');

export const pageFile = (id: string, lang: Lang): string =>
  `content/docs/${languageFolder(lang)}how-to/${id}.mdx`;

export const outcomesFile = (id: string): string => join(GUIDES_FOLDER, id, 'outcomes.json');

export interface LoadedGuide extends Guide, GuidePage {
  readonly questions: readonly WordedQuestion[];
}

const QUESTIONS_FILE = join(GUIDES_FOLDER, 'questions.yaml');
const readQuestions = contentFile(QUESTIONS_FILE, (text) => questionsSchema.parse(readYaml(text).data));

/** @throws RangeError when there is no such question. */
export function questionOf(id: string): WordedQuestion {
  const question = readQuestions()[id];
  if (!question) throw new RangeError(`${QUESTIONS_FILE} has no question '${id}'.`);
  return { ...question, id };
}

/** The page's commands, with their placeholders. */
export const templatesOf = (guide: Guide & GuidePage): readonly string[] =>
  withVerify(guide.shown)
    .flatMap((one) => (one.kind === 'play' ? actionsOf(guide, one.step, one.prefixes) : []))
    .flatMap(({ command }) => command?.text ?? []);

const guides = new Map<string, LoadedGuide>();

const readVerify = contentFile(join(GUIDES_FOLDER, 'verify.yaml'), (text) =>
  pageSchema.parse(readYaml(text).data),
);

/** Adds the commands and signs of the shared verification to those of a page that has it. */
function withVerifyScript<Page extends Guide>(page: Page): Page {
  if (!page.instructions.some(({ kind }) => kind === 'verify')) return page;
  const [own, { steps = [], signs }] = [page.guide, readVerify()];
  return {
    ...page,
    guide: { ...own, steps: [...(own.steps ?? []), ...steps], signs: { ...own.signs, ...signs } },
  };
}

function readGuide(id: string, lang: Lang): LoadedGuide {
  const { file, template } = readExercise(join(GUIDES_FOLDER, id));
  const mdx = withVerifyText(readFileSync(pageFile(id, lang), 'utf8'), lang);
  const page = withVerifyScript({ ...readPage(mdx), ...(template ?? guideOfLab(file)) });
  const needsType = templatesOf(page).flatMap(placeholdersIn).some(isGuestWord);
  const asked = new Set([...page.asked, ...(needsType ? ['type'] : [])]);
  return { ...page, questions: [...asked].map(questionOf) };
}

export function loadGuide(id: string, lang: Lang = 'en'): LoadedGuide {
  const guide = guides.get(`${lang}/${id}`) ?? readGuide(id, lang);
  guides.set(`${lang}/${id}`, guide);
  return guide;
}

/** Imports every guide's `checks.ts`, because a run may follow a link to any other guide. */
export async function loadGuideCode(): Promise<ReadonlyMap<string, ExerciseCode>> {
  const ids = globSync('*/checks.ts', { cwd: GUIDES_FOLDER }).map(dirname);
  return new Map(await Promise.all(ids.map(async (id) => [id, await loadCode(`how-to/${id}`)] as const)));
}

const readMatrix = contentFile(join(GUIDES_FOLDER, 'matrix.yaml'), (text) =>
  matrixSchema.parse(readYaml(text).data),
);

export function runContext(): RunContext {
  return {
    matrix: readMatrix(),
    loadGuide,
    wording: { lang: 'en', sentences: checkSentences('en') },
  };
}

/** How each variant ended when the matrix was last played. Empty if it never was. */
export function readOutcomes(id: string): Readonly<Record<string, Outcome>> {
  return existsSync(outcomesFile(id)) ? JSON.parse(readFileSync(outcomesFile(id), 'utf8')) : {};
}
