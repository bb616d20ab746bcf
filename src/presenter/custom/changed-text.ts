import { hasRecordedState, type RecordedStep } from '#course/demo/recording.ts';
import type { ChangedStep } from '#course/demo/verify-recording.ts';
import type { Lang } from '#i18n/language.ts';
import { demoStepTexts } from '../demo/texts.ts';
import { deckTexts } from './texts.ts';

/**
 * Describes how a demo's replay differs from its recording: one sentence for each changed outcome, and for each
 * highlighted line that is no longer printed.
 */
export function describeChangedSteps(
  lang: Lang,
  steps: readonly RecordedStep[],
  changed: readonly ChangedStep[],
): string {
  const text = deckTexts(lang);
  return changed
    .flatMap(({ index, outcome, isHighlightLost }) => {
      const { title = '', exitCode, highlight = '' } = steps[index] ?? {};
      const step = text('demo.stepName', { number: index + 1, title });
      if (!outcome) return text('demo.unplayable', { step });
      const lost = isHighlightLost ? [demoStepTexts(lang)('highlightLost', { step, line: highlight })] : [];
      if (outcome.exitCode !== exitCode)
        return [
          text('demo.otherExit', { step, now: outcome.exitCode ?? '–', before: exitCode ?? '–' }),
          ...lost,
        ];
      return hasRecordedState(steps[index] ?? {}, outcome)
        ? lost
        : [text('demo.otherState', { step }), ...lost];
    })
    .join(' ');
}
