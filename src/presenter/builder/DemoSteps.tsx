/** Edits the steps of a recorded demo and checks that they still play as recorded. */
import { X } from 'lucide-preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { commandOf, type RecordedStep, WAIT_MS_MAX } from '#course/demo/recording.ts';
import type { ChangedStep, ReplayedStep } from '#course/demo/verify-recording.ts';
import { describeChangedSteps } from '../custom/changed-text.ts';
import type { SlideOf } from '../custom/deck.ts';
import { TaskStatus } from '../custom/TaskStatus.tsx';
import { useDemoTask } from '../custom/useDemoTask.ts';
import { HighlightSelect } from '../demo/HighlightSelect.tsx';
import { LayoutSelect } from '../demo/LayoutSelect.tsx';
import { demoStepTexts } from '../demo/texts.ts';
import type { Props } from './context.ts';
import './demo-steps.css';
import { withSlide } from './edit.ts';
import { IconButton, TextInput, TimeInput } from './fields.tsx';

interface StepProps extends Props {
  readonly step: RecordedStep;
  readonly number: number;
  /** The step's output lines; undefined while the demo is being replayed. */
  readonly lines: readonly string[] | undefined;
  readonly onEdit: (changes: Partial<RecordedStep>) => void;
  readonly onRemove: (() => void) | undefined;
}

function Step({ editing: { lang, text }, step, number, lines, onEdit, onRemove }: StepProps) {
  const command = commandOf(step);
  const name = text('demo.stepName', { number, title: step.title });
  return (
    <fieldset class="builder-step">
      <legend>
        <b>{text('demo.step', { number })}</b>{' '}
        {command ? <code>{`${command.on}# ${command.line}`}</code> : text('demo.fault')}{' '}
        {step.exitCode ? (
          <span class="field-note">▲ {text('demo.failed', { code: step.exitCode })}</span>
        ) : null}
      </legend>
      <TextInput
        label={text('title')}
        value={step.title}
        maxLength={80}
        onChange={(title) => onEdit({ title })}
      />
      <TextInput
        label={text('demo.caption')}
        value={step.caption}
        maxLength={200}
        onChange={(caption) => onEdit({ caption })}
      />
      <TimeInput
        label={text('demo.wait')}
        seconds={Math.ceil(step.waitMs / 1000)}
        maxSeconds={WAIT_MS_MAX / 1000}
        onChange={(seconds) => onEdit({ waitMs: seconds * 1000 })}
      />
      <IconButton label={text('remove', { title: name })} isDisabled={!onRemove} onClick={() => onRemove?.()}>
        <X />
      </IconButton>
      <div class="builder-outcome">
        <TextInput
          label={demoStepTexts(lang)('result')}
          value={step.result ?? ''}
          maxLength={200}
          onChange={(result) => onEdit({ result: result || undefined })}
        />
        {command || step.highlight ? (
          <HighlightSelect
            lines={lines}
            value={step.highlight}
            onChange={(highlight) => onEdit({ highlight })}
          />
        ) : null}
        <LayoutSelect value={step.layout} onChange={(layout) => onEdit({ layout })} />
      </div>
    </fieldset>
  );
}

/** Replays the demo whenever its steps or waits change, to offer the lines that each step really prints. */
function useOutput({ lang }: Props['editing'], slide: SlideOf<'demo'>) {
  const task = useDemoTask();
  const [replayed, setReplayed] = useState<readonly ReplayedStep[]>();
  useLayoutEffect(() => {
    setReplayed(undefined);
    task.run(({ replayDemo }) => replayDemo(slide, lang), setReplayed);
  }, [slide.id, JSON.stringify(slide.steps.map(({ id, waitMs }) => [id, waitMs]))]);
  return (index: number) => (replayed || task.error ? (replayed?.[index]?.lines ?? []) : undefined);
}

export function DemoSteps({ editing, slide }: Props & { readonly slide: SlideOf<'demo'> }) {
  const { lang, text, change } = editing;
  const { steps } = slide;
  const task = useDemoTask();
  const linesOf = useOutput(editing, slide);
  const [changed, setChanged] = useState<readonly ChangedStep[]>();
  const played = JSON.stringify(
    steps.map(({ id, waitMs, state, exitCode, highlight }) => [id, waitMs, state, exitCode, highlight]),
  );
  useLayoutEffect(() => {
    setChanged(undefined);
    task.cancel();
  }, [played]);
  const setSteps = (next: RecordedStep[], group?: string) =>
    change((deck) => withSlide(deck, { ...slide, steps: next }), group);
  const accept = () =>
    setSteps(
      steps.map((step, at) => {
        const { outcome, isHighlightLost } = changed?.find(({ index }) => index === at) ?? {};
        return { ...step, ...outcome, highlight: isHighlightLost ? undefined : step.highlight };
      }),
    );
  return (
    <>
      <div class="builder-check">
        <button
          type="button"
          class="button"
          onClick={() => task.run(({ verifyDemo }) => verifyDemo(slide, lang), setChanged)}
        >
          {text('demo.check')}
        </button>
        <TaskStatus text={text} task={task}>
          {changed
            ? describeChangedSteps(lang, steps, changed) || text('demo.unchanged')
            : text('demo.checkHint')}
        </TaskStatus>
        {changed?.length && changed.every(({ outcome }) => outcome) ? (
          <button type="button" class="button" onClick={accept}>
            {text('demo.accept')}
          </button>
        ) : null}
      </div>
      {steps.map((step, index) => (
        <Step
          key={step.id}
          editing={editing}
          step={step}
          number={index + 1}
          lines={linesOf(index)}
          onEdit={(changes) => setSteps(steps.with(index, { ...step, ...changes }), `${slide.id} ${step.id}`)}
          onRemove={steps.length > 1 ? () => setSteps(steps.toSpliced(index, 1)) : undefined}
        />
      ))}
    </>
  );
}
