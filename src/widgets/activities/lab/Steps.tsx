/** Shows one step of a lab at a time: its task, then its result until the learner continues. */
import { ArrowRight, Check } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Step } from '#course/exercise/exercise.ts';
import type { Lang } from '#i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import { StepMenu } from '../../workbench/task-pane/StepMenu.tsx';
import { TaskPaneFrame } from '../../workbench/task-pane/TaskPaneFrame.tsx';
import type { StepLessons, TaskPaneScreen } from './task-pane-props.ts';
import './lab.css';
import { announced } from '../../ui/announce/announced.ts';
import { labTexts } from './texts.ts';

type StepTexts = Pick<Step, 'id' | 'chapter' | 'title' | 'idea' | 'lesson' | 'task' | 'done'>;

interface Props {
  readonly steps: readonly StepTexts[];
  readonly lessons?: StepLessons;
  readonly intro: string;
  /** Shown above the introduction until the first step is done. */
  readonly preface?: ComponentChildren;
  /** Whether later steps repeat the introduction expanded or collapsed. The first step always shows it. */
  readonly laterIntro?: 'open' | 'folded' | undefined;
  /** The number of finished steps. */
  readonly stepIndex: number;
  /** The step that the learner has opened. If it is finished, its result is shown. */
  readonly openIndex: number;
  readonly onNext: () => void;
  /** The content of the open step, or the ending after the last one. */
  readonly screen: TaskPaneScreen | undefined;
  /** Returns the content shown before and after the explanation of a finished step. */
  readonly resultOf: (index: number) => {
    readonly before?: ComponentChildren;
    readonly after: ComponentChildren;
    /** Set while the work may still fail for harm. The result then claims only that the goals are met. */
    readonly isProvisional?: boolean;
  };
}

function Result({
  lessons,
  resultOf,
  step,
  index,
}: Props & { readonly step: StepTexts; readonly index: number }) {
  const text = labTexts(useLang());
  const { before, after, isProvisional } = resultOf(index);
  const link = lessons?.[step.lesson ?? ''];
  return (
    <>
      {before}
      <div class="guide-result" data-provisional={isProvisional || undefined}>
        <p class="guide-done">
          {isProvisional ? null : <Check />}
          {text(isProvisional ? 'goalsMet' : 'done')}
        </p>
        {step.done ? <Paragraph text={step.done} /> : null}
      </div>
      {after}
      {link ? (
        <p class="guide-note">
          {text('more')} <a href={link.href}>{link.label}</a>
        </p>
      ) : null}
    </>
  );
}

function progressLabel(lang: Lang, { steps }: Props, index: number): string {
  const text = labTexts(lang);
  if (index >= steps.length) return text('allDone');
  const chapter = steps.slice(0, index + 1).findLast((step) => step.chapter)?.chapter;
  return [text('progress', { step: index + 1, steps: steps.length }), chapter].filter(Boolean).join(' · ');
}

export function Steps(props: Props) {
  const lang = useLang();
  const { steps, intro, laterIntro, stepIndex, openIndex, onNext, screen } = props;
  const text = labTexts(lang);
  const [chosen, setChosen] = useState<number>();
  useLayoutEffect(() => setChosen(undefined), [stepIndex, openIndex]);
  const index = Math.min(chosen ?? openIndex, openIndex);
  const step = steps[index];
  const isEarlier = index < openIndex;
  const isDone = index < stepIndex;
  const hasTask = step && (isEarlier || !isDone);
  const next = isEarlier ? (
    <Button key="back" isPrimary onClick={() => setChosen(undefined)}>
      {text(openIndex < steps.length ? 'backToStep' : 'backToEnd', { step: openIndex + 1 })}
    </Button>
  ) : (
    // This button appears where Check was, so ignore the second click of a double click.
    <Button key="next" isPrimary class="lab-next" onClick={({ detail }) => detail <= 1 && onNext()}>
      {text('next')}
      <ArrowRight />
    </Button>
  );
  const title = step?.title ?? screen?.title ?? text('complete');
  const items = steps.map(({ title, chapter }, at) => ({
    title,
    chapter,
    isDone: at < stepIndex && at <= openIndex,
    isLocked: at > openIndex,
  }));
  return (
    <TaskPaneFrame
      class="lab"
      stepKey={`${index} ${title}`}
      isDone={isDone}
      title={title}
      position={
        <StepMenu label={progressLabel(lang, props, index)} steps={items} shown={index} onShow={setChosen} />
      }
      actions={isDone ? next : screen?.actions}
    >
      {stepIndex === 0 ? props.preface : null}
      {hasTask && intro && index === 0 ? <Paragraph class="lab-intro" text={intro} /> : null}
      {hasTask && step.idea ? <Paragraph class="lab-idea" text={step.idea} /> : null}
      {step && isEarlier ? <Paragraph class="guide-task" text={step.task} /> : null}
      <div class="lab-stack" {...announced}>
        {step && isDone ? <Result key={index} {...props} step={step} index={index} /> : null}
        {step && isDone && !isEarlier ? <p class="sr-only">{text('wayToNext')}</p> : null}
      </div>
      {/* Stays mounted but hidden while an earlier step is viewed, so that a half-entered answer is kept. */}
      <div class="lab-stack" hidden={isDone}>
        {screen?.content}
      </div>
      {hasTask && intro && index > 0 && laterIntro ? (
        <details class="guide-note" open={laterIntro === 'open'}>
          <summary>{text('scenario')}</summary>
          <Paragraph text={intro} />
        </details>
      ) : null}
    </TaskPaneFrame>
  );
}
