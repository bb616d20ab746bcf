/** The buttons of the current step. They stay in view below the guide's text. */

import { Hourglass, RotateCcw } from 'lucide-preact';
import type { Step } from '../../../course/exercise/exercise.ts';
import { loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import type { GuideProps } from './guide-props.ts';
import { HintButton } from './Hints.tsx';
import { labTexts } from './texts.ts';

/** Faults and waiting: what moves the cluster towards the goals. */
function GoalActions({ lang, guide, scene, step }: GuideProps & { readonly step: Step }) {
  const isRunning = scene.pace.value !== 'paused';
  const hasActed = step.buttons.length === 0 || guide.view.value.goals.some(({ isMet }) => isMet);
  const isWaitNext = step.clock === 'manual' && hasActed;
  return (
    <div class="button-row">
      {step.buttons.map(({ label, fault }) => (
        <button
          key={label}
          type="button"
          class={isWaitNext || guide.hasInjected(fault) ? 'button' : 'button button-primary'}
          onClick={() => scene.apply({ kind: 'hardware.fault', fault })}
        >
          {label}
        </button>
      ))}
      <button
        type="button"
        class={isWaitNext && !isRunning ? 'button button-primary' : 'button'}
        onClick={() => guide.clock.wait()}
      >
        <Hourglass />
        {labTexts(lang)(isRunning ? 'waiting' : 'wait')}
      </button>
    </div>
  );
}

export function Actions(props: GuideProps) {
  const { lang, guide } = props;
  const text = labTexts(lang);
  const { aside, hasFailed, stepIndex, isReached, hints } = guide.view.value;
  const step = guide.lab.steps[stepIndex];
  if (aside) {
    return (
      <>
        <p role="status">{text(hasFailed ? 'failed' : 'aside')}</p>
        <button type="button" class="button button-primary" onClick={() => guide.returnToMine()}>
          {text('mine')}
        </button>
      </>
    );
  }
  if (!step) return null;
  return (
    <>
      {isReached || guide.isPredicting ? null : <GoalActions {...props} step={step} />}
      <div class="button-row">
        <HintButton lang={lang} hints={step.hints} shown={hints} onShow={() => guide.showHint()} />
        <button type="button" class="button" onClick={() => loadAllPrograms().then(() => guide.solve())}>
          {text('solve')}
        </button>
        <button
          type="button"
          class="button lab-reset"
          aria-label={text('reset')}
          title={text('reset')}
          onClick={() => guide.resetStep()}
        >
          <RotateCcw />
        </button>
      </div>
    </>
  );
}
