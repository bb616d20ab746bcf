/** Back, Next and numbered buttons for moving through a fixed sequence of steps. */
import { ChevronLeft, ChevronRight } from 'lucide-preact';
import { useLang } from '../frame/lang.ts';
import { Button } from './Button.tsx';
import './steps.css';
import { stepTexts } from './step-texts.ts';

interface Props {
  /** A short name for each step. */
  readonly labels: readonly string[];
  /** The current step, as an index into `labels`. */
  readonly at: number;
  readonly onChange: (at: number) => void;
}

export function Stepper({ labels, at, onChange }: Props) {
  const text = stepTexts(useLang());
  const exists = (step: number) => step >= 0 && step < labels.length;
  // Uses `aria-disabled`, so that Back and Next keep the focus at the first and last step.
  const moveTo = (step: number) => ({
    'aria-disabled': !exists(step),
    onClick: () => exists(step) && onChange(step),
  });
  return (
    <fieldset class="stepper" aria-label={text('steps')}>
      <Button {...moveTo(at - 1)}>
        <ChevronLeft size={16} aria-hidden="true" />
        {text('back')}
      </Button>
      <Button isPrimary {...moveTo(at + 1)}>
        {text('next')}
        <ChevronRight size={16} aria-hidden="true" />
      </Button>
      <span class="stepper-steps" data-steps>
        {labels.map((label, step) => (
          <button
            key={step}
            type="button"
            title={label}
            aria-label={text('step', { step: step + 1, label })}
            aria-current={step === at ? 'step' : undefined}
            onClick={() => onChange(step)}
          >
            {step + 1}
          </button>
        ))}
      </span>
      <b class="stepper-label">
        <span class="sr-only">{text('position', { step: at + 1, count: labels.length })}: </span>
        {labels[at]}
      </b>
    </fieldset>
  );
}
