/** Downloads the exercises and questions that an assignment names. */
import type { Assignment } from '#course/assignment/assignment.ts';
import { collectMaterial } from '#course/assignment/grade/collect.ts';
import type { GradingMaterial, PaperLab } from '#course/assignment/grade/material.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { pickRevision } from '#course/exercise/revision.ts';
import { moduleOfKey } from '#course/quiz/key.ts';
import type { Questions } from '#course/quiz/round.ts';
import type { Lang } from '#i18n/language.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { checkSentences } from '../../ui/text/check-sentences.ts';
import { loadExerciseModule } from '../../workbench/exercises.ts';
import { loadQuestions } from '../quiz/load-bank.ts';

/** Loads an exercise for grading. Returns undefined if it is unknown. */
async function loadExercise(id: string, lang: Lang, revision: number) {
  try {
    return await loadExerciseModule(id, lang, revision);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

async function loadPaperLab(id: string, lang: Lang, revision: number): Promise<PaperLab | undefined> {
  const url = `${pagePath(lang, '')}paper-labs.json`;
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`);
  const labs: readonly PaperLab[] = await response.json();
  return pickRevision(
    labs.filter((lab) => lab.id === id),
    revision,
  );
}

/** Loads the questions with these keys. Skips modules that this version of the course lacks; their files return 404. */
async function loadKnownQuestions(keys: readonly string[], lang: Lang): Promise<Questions> {
  const modules = [...new Set(keys.map(moduleOfKey))].filter((module) => /^M\d+$/.test(module));
  const banks = modules.map(async (module) => {
    const moduleKeys = keys.filter((key) => moduleOfKey(key) === module);
    try {
      return [...(await loadQuestions(lang, [module], moduleKeys))];
    } catch (error) {
      if (error instanceof Error && error.cause === 404) return [];
      throw error;
    }
  });
  return new Map((await Promise.all(banks)).flat());
}

export function downloadMaterial(
  assignment: Assignment,
  lang: Lang,
  tickets: readonly TicketEntry[],
): Promise<GradingMaterial> {
  return collectMaterial(assignment, {
    lang,
    tickets,
    sentences: checkSentences(lang),
    exercise: (id, revision) => loadExercise(id, lang, revision),
    paperLab: (id, revision) => loadPaperLab(id, lang, revision),
    questions: (keys) => loadKnownQuestions(keys, lang),
  });
}
