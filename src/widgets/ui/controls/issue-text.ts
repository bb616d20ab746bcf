/** Localised validation messages for input fields. */

import type { Issue } from '#availability/issue.ts';
import { PERCENT } from '#availability/notation/units.ts';
import type { Lang } from '#i18n/language.ts';
import { unitQuestion } from './reading-note.ts';
import { sharedTexts } from './texts.ts';

/** A field's notation for use in messages: a formatter for its limits, and an example of valid input. */
export interface FieldNotation {
  readonly limit: (value: number) => string;
  readonly example: string;
  /** Where a percentage belongs, if another field takes it. */
  readonly percentAdvice?: string | undefined;
}

/** One sentence that says what is wrong and what would be right. */
export function issueText(issue: Issue, lang: Lang, notation: FieldNotation): string {
  const text = sharedTexts(lang);
  switch (issue.code) {
    case 'not-a-number':
    case 'broken-grouping':
    case 'ambiguous-clock':
    case 'not-service-hours':
    case 'not-a-time-span':
      return text(`issue.${issue.code}`, { text: issue.text, example: notation.example });
    case 'unknown-unit':
    case 'other-unit':
      if (notation.percentAdvice && PERCENT.test(issue.unit)) return notation.percentAdvice;
      return text(`issue.${issue.code}`, { unit: issue.unit });
    case 'ambiguous-unit':
      return unitQuestion(lang, 'h');
    case 'too-small':
      return text(issue.inclusive ? 'issue.too-small' : 'issue.too-small-exclusive', {
        limit: notation.limit(issue.minimum),
      });
    case 'too-large':
      return text(issue.inclusive ? 'issue.too-large' : 'issue.too-large-exclusive', {
        limit: notation.limit(issue.maximum),
      });
    case 'mttr-not-below-mtbf':
      return text('issue.mttr-not-below-mtbf', { limit: notation.limit(issue.mtbfHours) });
    case 'required-above-count':
      return text('issue.required-above-count', { count: issue.count });
    case 'too-many-blocks':
      return text('issue.too-many-blocks', { limit: issue.maximum });
    case 'ambiguous-days':
    case 'empty':
    case 'empty-text':
    case 'not-finite':
    case 'not-whole':
    case 'group-without-members':
      return text(`issue.${issue.code}`);
  }
}
