/**
 * Describes the evidence, such as quiz and placement test results, from which the progress page rates the learner's
 * knowledge of a module.
 */
import { type Evidence, SOURCES, type Source } from '../../../course/advice/evidence.ts';
import { placementScore } from '../../../course/advice/placement.ts';
import { idOfKey } from '../../../course/quiz/key.ts';
import { type LearnerRecord, readEntry } from '../../../course/record/record.ts';
import type { Lang } from '../../../i18n/language.ts';
import type { TitledCourse, TitledModule } from './outline.ts';
import { progressTexts } from './texts.ts';

const FLAWS = ['helped', 'copied', 'wrongCause', 'harm'] as const;

function summariseEvidence(
  lang: Lang,
  source: Exclude<Source, 'score'>,
  evidence: readonly Evidence[],
): string {
  const text = progressTexts(lang);
  const done = evidence.filter(({ isDone }) => isDone).length;
  const flaws = FLAWS.flatMap((flaw) => {
    const count = evidence.filter((one) => one.flaws.includes(flaw)).length;
    return count > 0 ? [text(`flaw.${flaw}`, { count })] : [];
  });
  return [text(`basis.${source}`, { done, total: evidence.length }), ...flaws].join(', ');
}

/** Returns one phrase for each source of evidence that the learner has in the module. */
export function describeEvidence(
  lang: Lang,
  course: TitledCourse,
  record: LearnerRecord,
  module: TitledModule,
  evidence: readonly Evidence[],
): readonly string[] {
  const placementResult = readEntry(record, 'placement', 'result');
  return SOURCES.flatMap((source) => {
    const sourceEvidence = evidence.filter((one) => one.source === source);
    if (sourceEvidence.length === 0) return [];
    if (source === 'placement' && placementResult) {
      // Use the placement test's stored score, because `evidence` omits questions that the learner has answered again
      // since.
      const { right, total } = placementScore(
        module.lessons.map(({ id }) => id),
        placementResult,
        (key) => course.lessonOf.question[idOfKey(key)],
      );
      return [progressTexts(lang)('basis.placement', { done: right, total })];
    }
    if (source !== 'score') return [summariseEvidence(lang, source, sourceEvidence)];
    return [progressTexts(lang)('basis.score', { ...readEntry(record, 'scores', module.slug) })];
  });
}
