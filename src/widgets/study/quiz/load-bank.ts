/**
 * Downloads the question bank: one file per module and language, and one with retired revisions of questions, to
 * which saved results may still refer.
 */
import { moduleOfKey } from '../../../course/quiz/key.ts';
import { type BankQuestion, byKey } from '../../../course/quiz/local-bank.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import type { Lang } from '../../../i18n/language.ts';
import { pagePath } from '../../ui/frame/page-path.ts';

const cache = new Map<string, Promise<readonly BankQuestion[]>>();

async function download(url: string): Promise<readonly BankQuestion[]> {
  try {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`, { cause: response.status });
    return await response.json();
  } catch (error) {
    cache.delete(url);
    throw error;
  }
}

function loadFile(lang: Lang, name: string): Promise<readonly BankQuestion[]> {
  const url = `${pagePath(lang, 'questions')}${name}.json`;
  const file = cache.get(url) ?? download(url);
  cache.set(url, file);
  return file;
}

/**
 * Loads the current questions of the given modules, such as `M4`. Rejects if a download fails; the next call tries
 * again.
 */
export async function loadBank(lang: Lang, modules: readonly string[]): Promise<readonly BankQuestion[]> {
  return (await Promise.all(modules.map((module) => loadFile(lang, module)))).flat();
}

/** Loads the questions with these keys, including retired ones. Unknown keys are ignored. */
export async function loadQuestions(
  lang: Lang,
  modules: readonly string[],
  keys: readonly string[],
): Promise<ReadonlyMap<string, LocalQuestion>> {
  const needed = modules.filter((module) => keys.some((key) => moduleOfKey(key) === module));
  const current = byKey(await loadBank(lang, needed));
  if (keys.every((key) => current.has(key))) return current;
  return new Map([...byKey(await loadFile(lang, 'retired')), ...current]);
}
