/** Lists the requirements of an expansion game level and marks those that are met. */
import type { JSX } from 'preact';
import type { Requirement } from '../../../../course/models/expansion/goal.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { StatusIcon } from '../../../ui/drawings/StatusIcon.tsx';
import { requirementText } from './feedback.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly requirements: readonly Requirement[];
}

export function GoalList({ lang, requirements }: Props): JSX.Element {
  const text = gameTexts(lang);
  return (
    <ul class="plain-list game-goal" aria-label={text('goal')}>
      {requirements.map((requirement) => (
        <li key={requirement.kind}>
          <StatusIcon tone={requirement.isMet ? 'healthy' : 'unknown'} /> {requirementText(lang, requirement)}
          <span class="sr-only"> ({text(requirement.isMet ? 'goal.met' : 'goal.open')})</span>
        </li>
      ))}
    </ul>
  );
}
