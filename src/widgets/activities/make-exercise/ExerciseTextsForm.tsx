/** The form for an exercise's title, and for the task, goals and hints of each step. */
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import type { WrittenCheck } from '#course/exercise/check.ts';
import { goalKey } from '#course/make-exercise/goal-key.ts';
import type { FormTexts, StepFormTexts } from '#course/make-exercise/write-file.ts';
import { useLang } from '../../ui/frame/lang.ts';
import '../../ui/controls/fields.css';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { makeExerciseTexts } from './texts.ts';

const TITLE_MAX = 120;
const TEXT_MAX = 10_000;
const HINTS_MAX = 20;

/** A goal that the trainer can reword, with its generated sentence. */
export interface FormGoal {
  readonly check: WrittenCheck;
  readonly sentence: string;
}

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** The number of rows of a text area. Without it, the field is a single-line input. */
  readonly rows?: number;
  readonly hint?: ComponentChildren;
  /** The validation error that blocks submission. */
  readonly refusal?: string | false;
}

function Field({ label, value, onChange, rows, hint, refusal }: FieldProps) {
  const id = useId();
  const shared = {
    id,
    value,
    class: 'input',
    'aria-describedby': hint ? `${id}-hint` : undefined,
    ref: (field: HTMLInputElement | HTMLTextAreaElement | null) => field?.setCustomValidity(refusal || ''),
    onInput: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      onChange(currentTarget.value),
  };
  return (
    <div class="field">
      <label class="field-label" for={id}>
        {label}
      </label>
      {rows ? (
        <textarea {...shared} rows={rows} maxLength={TEXT_MAX} />
      ) : (
        <input {...shared} maxLength={TITLE_MAX} />
      )}
      {hint ? (
        <p class="field-hint" id={`${id}-hint`}>
          {hint}
        </p>
      ) : null}
    </div>
  );
}

interface StepProps {
  readonly step: StepFormTexts;
  readonly goals: readonly FormGoal[];
  readonly hasTitle: boolean;
  readonly isFirst: boolean;
  readonly onChange: (step: StepFormTexts) => void;
}

function StepFields({ step, goals, hasTitle, isFirst, onChange }: StepProps) {
  const text = makeExerciseTexts(useLang());
  const field = (name: 'title' | 'task' | 'hints') => ({
    value: step[name],
    onChange: (value: string) => onChange({ ...step, [name]: value }),
  });
  const hints = step.hints.split('\n').filter((line) => line.trim() !== '');
  return (
    <>
      {hasTitle ? (
        <Field
          {...field('title')}
          label={text('words.stepTitle')}
          refusal={step.title.trim() === '' && text('words.noStepTitle')}
        />
      ) : null}
      <Field
        {...field('task')}
        label={text('words.task')}
        rows={3}
        hint={isFirst ? text('words.taskHint') : undefined}
        refusal={step.task.trim() === '' && text('words.noTask')}
      />
      {goals.map(({ check, sentence }, index) => (
        <Field
          key={index}
          label={text('words.goal', { number: index + 1 })}
          hint={<InlineMarkdown text={text('words.goalHint', { sentence })} />}
          rows={2}
          value={step.goals?.[goalKey(check)] ?? ''}
          onChange={(value) => onChange({ ...step, goals: { ...step.goals, [goalKey(check)]: value } })}
        />
      ))}
      <Field
        {...field('hints')}
        label={text('words.hints')}
        rows={2}
        refusal={hints.length > HINTS_MAX && text('words.manyHints', { limit: HINTS_MAX })}
      />
    </>
  );
}

interface Props {
  readonly words: FormTexts;
  /** The goals of each step. */
  readonly goals: readonly (readonly FormGoal[])[];
  readonly onChange: (words: FormTexts) => void;
  readonly onSubmit: () => void;
  /** Further fields, and the buttons. */
  readonly children: ComponentChildren;
}

export function ExerciseTextsForm({ words, goals, onChange, onSubmit, children }: Props) {
  const text = makeExerciseTexts(useLang());
  const hasSeveralSteps = words.steps.length > 1;
  return (
    <form
      class="maker-stack"
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      <Field
        label={text('words.title')}
        value={words.title}
        onChange={(title) => onChange({ ...words, title })}
        refusal={words.title.trim() === '' && text('words.noTitle')}
      />
      {words.steps.map((step, index) => (
        <fieldset key={index} class="choice maker-stack">
          <legend class={hasSeveralSteps ? 'maker-step' : 'sr-only'}>
            {text('step', { number: index + 1 })}
          </legend>
          <StepFields
            step={step}
            goals={goals[index] ?? []}
            hasTitle={hasSeveralSteps}
            isFirst={index === 0}
            onChange={(changed) => onChange({ ...words, steps: words.steps.with(index, changed) })}
          />
        </fieldset>
      ))}
      {children}
    </form>
  );
}
