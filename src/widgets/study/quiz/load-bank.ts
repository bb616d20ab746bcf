/**
 * Downloads the question bank: one file per module and language, and one with retired revisions of questions, to
 * which saved results may still refer. Picture questions have one file that lists them, and one with each family's cases.
 */
import { idOfKey, isPictureKey, moduleOfKey } from '#course/quiz/key.ts';
import { type BankQuestion, byKey } from '#course/quiz/local-bank.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import {
  type FamilyCases,
  familyOfKey,
  type PictureEntry,
  pictureQuestion,
} from '#course/quiz/pictures/entry.ts';
import type { FamilyId } from '#course/quiz/pictures/family.ts';
import type { Questions } from '#course/quiz/round.ts';
import type { Lang } from '#i18n/language.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { loadDrawing } from '../pictures/load-drawing.ts';

const cache = new Map<string, Promise<unknown>>();

async function download(url: string): Promise<unknown> {
  try {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`, { cause: response.status });
    return await response.json();
  } catch (error) {
    cache.delete(url);
    throw error;
  }
}

export function loadFile<Content = readonly BankQuestion[]>(lang: Lang, name: string): Promise<Content> {
  const url = `${pagePath(lang, 'questions')}${name}.json`;
  const file = cache.get(url) ?? download(url);
  cache.set(url, file);
  return file as Promise<Content>;
}

/**
 * Loads the current questions of the given modules, such as `M4`. Rejects if a download fails; the next call tries
 * again.
 */
export async function loadBank(lang: Lang, modules: readonly string[]): Promise<readonly BankQuestion[]> {
  return (await Promise.all(modules.map((module) => loadFile(lang, module)))).flat();
}

export const loadPictureEntries = (lang: Lang): Promise<readonly PictureEntry[]> =>
  loadFile(lang, 'pictures');

export const loadCases = (lang: Lang, family: FamilyId): Promise<FamilyCases> => loadFile(lang, family);

async function loadPicture(lang: Lang, key: string): Promise<LocalQuestion | undefined> {
  const family = familyOfKey(key);
  if (!family) return undefined;
  const [entries, drawing] = await Promise.all([loadPictureEntries(lang), loadDrawing(family)]);
  const entry = entries.find((one) => one.id === idOfKey(key) && one.family === family);
  const question = entry && pictureQuestion(key, entry, drawing.family, lang);
  const other = entries.find(({ id }) => id === question?.explainedWith);
  return question && other?.place ? { ...question, place: other.place, anchor: other.anchor } : question;
}

async function loadTextQuestions(
  lang: Lang,
  modules: readonly string[],
  keys: readonly string[],
): Promise<Questions> {
  const needed = modules.filter((module) => keys.some((key) => moduleOfKey(key) === module));
  const current = byKey(await loadBank(lang, needed));
  if (keys.every((key) => current.has(key))) return current;
  return new Map([...byKey(await loadFile(lang, 'retired')), ...current]);
}

/** Loads the questions with these keys, including retired ones and pictures. Unknown and damaged keys are ignored. */
export async function loadQuestions(
  lang: Lang,
  modules: readonly string[],
  keys: readonly string[],
): Promise<Questions> {
  const [texts, ...pictures] = await Promise.all([
    loadTextQuestions(
      lang,
      modules,
      keys.filter((key) => !isPictureKey(key)),
    ),
    ...keys.filter(isPictureKey).map((key) => loadPicture(lang, key)),
  ]);
  return new Map([...texts, ...pictures.flatMap((one) => (one ? [[one.id, one] as const] : []))]);
}
