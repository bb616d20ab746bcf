import { RotateCcw } from 'lucide-preact';
import type { GuideProps } from './guide-props.ts';
import { labTexts } from './texts.ts';

/** Advice may refer to this button, so it shows its name while there is any. */
export function ResetButton({ lang, guide }: Pick<GuideProps, 'lang' | 'guide'>) {
  const label = labTexts(lang)('reset');
  return (
    <button
      type="button"
      class="button lab-reset"
      aria-label={label}
      title={label}
      onClick={() => guide.resetStep()}
    >
      <RotateCcw />
      {guide.view.value.warnings.length > 0 ? label : null}
    </button>
  );
}
