/** The one thing to do next. */
import { ArrowRight } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { nextStep } from '../../../course/progress.ts';
import type { LearnerRecord } from '../../../course/record/record.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { nextLink, type TitledModule } from './outline.ts';
import './recommendation.css';
import { progressTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly modules: readonly TitledModule[];
  readonly record: LearnerRecord;
  readonly children?: ComponentChildren;
}

export function Recommendation({ lang, modules, record, children }: Props) {
  const link = nextLink(lang, modules, nextStep(record, modules, Date.now()));
  return (
    <div class="next-step not-content" data-pagefind-ignore>
      <p>
        <span class="next-step-label">{progressTexts(lang)('next')}</span>
        <a class="next-step-link" href={link?.href}>
          {link?.label} <ArrowRight />
        </a>
      </p>
      {children}
    </div>
  );
}
