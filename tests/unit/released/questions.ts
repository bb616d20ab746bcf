/** Stands in for the server from which widgets fetch their questions. */
import { localBank, retiredBank } from '../../../src/site/quizzes/bank.ts';

export async function serveQuestions(url: string) {
  const [, folder, file] = /^(\/en)?\/questions\/(\w+)\.json$/.exec(url);
  const lang = folder ? 'en' : 'de';
  return { ok: true, json: async () => (file === 'retired' ? retiredBank(lang) : localBank(lang, file)) };
}

/** Computing the questions can take longer than the one second that `waitFor` allows by default. */
export const LOADING = { timeout: 15_000 };
