/** The question bank as the pages use it: read and checked once while the site is built. */
import { readdirSync, readFileSync } from 'node:fs';
import { buildResult } from '#course/base/build-results.ts';
import { type BankEntry, variantOf } from '#course/quiz/bank.ts';
import { moduleOfKey } from '#course/quiz/key.ts';
import type { BankQuestion } from '#course/quiz/local-bank.ts';
import { localQuestion } from '#course/quiz/local-question.ts';
import type { Question } from '#course/quiz/question.ts';
import { TEMPLATES } from '#course/quiz/templates/index.ts';
import type { Lang } from '#i18n/language.ts';
import { checkQuizFiles } from './quiz-files.ts';

/**
 * The content folder. It is resolved from the project root, where every build and test starts, because bundling moves
 * this file.
 */
const CONTENT = `${process.cwd()}/content`;

function readBank(folder: string): ReadonlyMap<string, readonly BankEntry[]> {
  const { quizzes, problems } = checkQuizFiles(`${CONTENT}/${folder}`);
  if (problems.length > 0) throw new Error(`The question bank has problems:\n  ${problems.join('\n  ')}`);
  return new Map(quizzes.map(({ module, questions }) => [module, questions]));
}

/** Questions by module slug. If the bank has problems, the build fails and lists them all. */
export const BANK = readBank('quizzes');

const ENTRIES = [...BANK.values()].flat();

let retired: readonly BankEntry[] | undefined;

function retiredEntries(): readonly BankEntry[] {
  retired ??= [...readBank('quizzes/retired').values()].flat();
  return retired;
}

const computed = new Map<BankEntry, readonly [Question, ...Question[]]>();

/** Every variant of a question. A template is computed on first use. */
function variantsOf(entry: BankEntry): readonly [Question, ...Question[]] {
  const template = entry.template === undefined ? undefined : TEMPLATES[entry.template];
  if (entry.template !== undefined && !template)
    throw new Error(`${entry.id}: template: there is no template “${entry.template}”`);
  const variants =
    computed.get(entry) ??
    buildResult<readonly [Question, ...Question[]]>(['question', entry], () => [
      variantOf(entry, template, 0),
      ...Array.from({ length: (template?.variants ?? 1) - 1 }, (_, at) => variantOf(entry, template, at + 1)),
    ]);
  computed.set(entry, variants);
  return variants;
}

/**
 * The first variant of the question with that id.
 * @throws Error with a sentence for the author when there is none.
 */
export function questionOf(id: string): Question {
  const entry = ENTRIES.find((one) => one.id === id);
  if (!entry) throw new Error(`<Check id="${id}" />: no such question in content/quizzes/.`);
  return variantsOf(entry)[0];
}

/** The ids of the questions that lessons ask with `<Check>`. */
export const QUESTIONS_IN_LESSONS: ReadonlySet<string> = new Set(
  readdirSync(`${CONTENT}/docs`, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.mdx'))
    .flatMap((name) => [...readFileSync(`${CONTENT}/docs/${name}`, 'utf8').matchAll(/<Check id="([^"]+)"/g)])
    .flatMap(([, id]) => id ?? []),
);

function toLocal(entry: BankEntry, lang: Lang): BankQuestion {
  const { id, level, topics } = entry;
  const [first, ...others] = variantsOf(entry);
  return {
    id,
    module: moduleOfKey(id),
    type: first.type,
    level,
    topics,
    isInLesson: QUESTIONS_IN_LESSONS.has(id),
    variants: [localQuestion(first, lang), ...others.map((variant) => localQuestion(variant, lang))],
  };
}

/** The current questions in one language: of one module (`M4`), or of all. */
export function localBank(lang: Lang, module?: string): readonly BankQuestion[] {
  return ENTRIES.filter(({ id }) => module === undefined || moduleOfKey(id) === module).map((entry) =>
    toLocal(entry, lang),
  );
}

/** Returns the retired revisions of questions. Quizzes never ask them, but they are needed to display stored answers. */
export function retiredBank(lang: Lang): readonly BankQuestion[] {
  return retiredEntries().map((entry) => toLocal(entry, lang));
}
