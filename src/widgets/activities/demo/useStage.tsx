/** Assembles the live demo's stage, the simplified view that replaces the workbench's panes while the script runs. */
import type { ComponentChildren } from 'preact';
import { useCallback } from 'preact/hooks';
import type { DemoLayout } from '#course/demo/plan.ts';
import { LetteredAnswers } from '../../study/pictures/LetteredAnswers.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { ClusterPicture } from '../../workbench/picture/ClusterPicture.tsx';
import type { ClusterView } from '../../workbench/picture/view.ts';
import type { WorkbenchProps } from '../../workbench/props.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { DemoQuestion } from './Caption.tsx';
import type { ControlProps } from './controls.ts';
import { isOffScript, layoutOf, shownIndex, showsResult } from './model.ts';
import { OutageResult } from './OutageResult.tsx';
import { StagePicture } from './StagePicture.tsx';
import type { ShopView } from './shop-view.ts';
import { withoutPastDowntime } from './slide-picture.ts';
import { demoTexts } from './texts.ts';

interface Options extends ControlProps {
  readonly scene: ClusterScene;
  readonly isOpen: boolean;
  /** A recorded demo may have any cluster, so it keeps the workbench's picture. */
  readonly isRecorded: boolean;
  readonly preview: ShopView | undefined;
  /** The layout that a deck has chosen for the step on the screen. */
  readonly layout: DemoLayout | undefined;
  readonly question: DemoQuestion | undefined;
  readonly overlay: ComponentChildren;
}

/** When the step on the screen began, in virtual time. */
export function stepStartMsOf({ play, playback }: ControlProps): number {
  return playback?.shown.memory.marks[shownIndex(play)]?.atMs ?? Number.POSITIVE_INFINITY;
}

export function useStage(options: Options): Pick<WorkbenchProps, 'stage' | 'adaptPicture'> {
  const lang = useLang();
  const { play, playback, scene, question, isRecorded } = options;
  const stepStartMs = stepStartMsOf(options);
  const isOnScript = !isOffScript(play);
  const adaptPicture = useCallback(
    (view: ClusterView) => withoutPastDowntime(view, stepStartMs, isOnScript),
    [stepStartMs, isOnScript],
  );
  if (!isOnScript) return { adaptPicture };
  const step = playback?.selection.steps[shownIndex(play)];
  const layout = question ? 'picture' : layoutOf(step, play, options.layout);
  if (isRecorded) {
    const picture = <ClusterPicture scene={scene} canFault={false} adapt={adaptPicture} />;
    return {
      adaptPicture,
      stage: { layout, picture: <div class="wb-view">{picture}</div>, isStacked: true },
    };
  }
  const powerCut = step?.showsOutage && showsResult(play) ? play.powerCut : undefined;
  const shellNote = play.shellReason && playback?.screen.clicks.value?.shellNote(play.shellReason, lang);
  const isAsking = play.phase === 'ready';
  const picture = (
    <StagePicture
      isTimePassing={play.phase === 'running'}
      {...options}
      stepStartMs={stepStartMs}
      hasResults={powerCut !== undefined}
    >
      {options.overlay}
      {powerCut && <OutageResult powerCut={powerCut} />}
      {question && (
        <div class="demo-answers">
          <LetteredAnswers answers={question.answers} right={isAsking ? undefined : question.right} />
          <p>{isAsking ? question.hint : null}</p>
        </div>
      )}
      {shellNote && layout === 'both' && (
        <p class="demo-shell-note">{demoTexts(lang)('inTerminal', { reason: shellNote })}</p>
      )}
    </StagePicture>
  );
  return { adaptPicture, stage: { layout, picture } };
}
