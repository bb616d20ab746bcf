/** Stands in for the server from which widgets fetch their questions. */
import { localBank, retiredBank } from '#site/quizzes/bank.ts';
import { familyCases, pictureEntries } from '#site/quizzes/pictures.ts';
import { cardFaces } from '#site/quizzes/practice.ts';

function contentOf(file: string, lang) {
  if (file === 'pictures')
    return pictureEntries(lang).map((entry) => ({
      ...entry,
      place: { slug: entry.lesson, name: entry.lesson },
    }));
  if (file === 'cards') return cardFaces(lang);
  if (file === 'retired') return retiredBank(lang);
  // Selecting these cases plays the simulator for longer than a test waits. Without any, the examples are asked.
  if (file === 'output') return { 1: [], 2: [], 3: [] };
  return /^M\d/.test(file) ? localBank(lang, file) : familyCases(file);
}

export async function serveQuestions(url: string) {
  const [, folder, file] = /(\/en)?\/questions\/([\w-]+)\.json$/.exec(url);
  return { ok: true, json: async () => contentOf(file, folder ? 'en' : 'de') };
}
