/**
 * The live demo: a script that plays in the workbench with video-style controls. The viewer can interrupt it at any
 * time and operate the cluster.
 */
import { FileText, Maximize2, Minimize2 } from 'lucide-preact';
import { useCallback, useLayoutEffect, useState } from 'preact/hooks';
import { chosenIndexes, type DemoPlan } from '../../../course/demo/plan.ts';
import { Button, LinkButton } from '../../ui/controls/Button.tsx';
import { linkWith } from '../../ui/frame/address.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import { chooseInputMode } from '../../workbench/input-mode.ts';
import type { ClusterView } from '../../workbench/picture/view.ts';
import { linkedFields } from '../../workbench/scene/linked-run.ts';
import { workbenchTexts } from '../../workbench/texts.ts';
import { useExercise } from '../../workbench/useExercise.ts';
import { useFullSize } from '../../workbench/useFullSize.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { Caption } from './Caption.tsx';
import { type PlayerProps, usePlayback } from './controls.ts';
import { type DemoSource, openDemoScene } from './loading.ts';
import {
  hasCommands,
  isLoading,
  isOffScript,
  layoutOf,
  NOT_LOADED_STATUS,
  shownIndex,
  showsResult,
} from './model.ts';
import { openingFields, openingOf, planOfVersion, type Version, versionOf } from './opening.ts';
import { shownSteps, stepAt } from './outline.ts';
import { Player } from './Player.tsx';
import { planOnPage } from './page-plan.ts';
import { DemoInputModeSwitch } from './StepInput.tsx';
import { isPhaseShownOnSlide, withoutPastDowntime } from './slide-picture.ts';
import { demoTexts } from './texts.ts';
import { useLinkedFields, usePositionInUrl } from './useDemoAddress.ts';
import { useDemoPlayback } from './useDemoPlayback.ts';
import { usePlayerKeys } from './usePlayerKeys.ts';
import { VersionSwitch } from './VersionSwitch.tsx';

interface DemoProps extends DemoSource {
  /**
   * The steps to show and their pane layouts. On a slide, the default comes from the slide deck; elsewhere, from the
   * selected version of the demo (short or whole).
   */
  readonly plan?: DemoPlan;
  readonly hosts: readonly string[];
  /** Index of the first step in the short talk. */
  readonly shortFrom?: number | undefined;
  readonly firstPicture?: ClusterView | undefined;
}

function Demo(props: DemoProps) {
  const { lang, scene: name, hosts, outline, from, layout } = props;
  const text = demoTexts(lang);
  const onSlide = layout === 'slide';
  const isPage = layout === 'page';
  const scene = openDemoScene(props);
  const linkOptions = { scene, name, session: hosts[0] ?? '', isRunOptional: true };
  const linked = useLinkedFields(name, !onSlide);
  const [version, setVersion] = useState<Version>(isPage ? 'short' : 'whole');
  const plan = props.plan ?? (onSlide ? planOnPage() : planOfVersion(version));
  const playback = useDemoPlayback(linkOptions, { ...props, onSlide, linked }, plan);
  const controls = usePlayback(playback);
  const steps = shownSteps(outline, playback?.selection.chosen ?? chosenIndexes(outline, plan?.steps));
  const opening = openingOf(outline, linked) ?? { stepIndex: stepAt(steps, from)?.index ?? from };
  const play = playback?.play.value ?? { ...NOT_LOADED_STATUS, ...opening };

  useLayoutEffect(() => {
    if (!linked) return;
    const next = isPage ? versionOf(outline, linked) : version;
    setVersion(next);
    playback?.chooseSteps(planOfVersion(next).steps);
    if (linked.run === undefined) void playback?.open(linked);
  }, [linked]);
  const chooseVersion = (next: Version): void => {
    if (next === version) return;
    setVersion(next);
    controls.switchSteps(planOfVersion(next).steps);
  };

  // On the demo's own page, the URL holds only the position in the script. All inputs are saved and linked only once
  // playback has left the script.
  const position = isPage && !isOffScript(play) ? openingFields(outline, play, version) : undefined;
  usePositionInUrl(name, isLoading(play) ? undefined : position, isOffScript(play));
  const { link } = useExercise({
    ...linkOptions,
    // On a slide, the presentation saves the state instead.
    store: onSlide ? undefined : 'page',
    fields: () =>
      position
        ? undefined
        : { ...(playback?.linkFields ?? linkedFields(linkOptions)), ...(isPage && { version }) },
  });

  // In a lesson, the player fills the window from its first use until the reader leaves full size.
  const [isFullSize, setFullSize] = useFullSize(name);
  const onUse = layout === 'embedded' && isFullSize === undefined ? () => setFullSize(true) : undefined;
  const player: PlayerProps = { lang, play, playback, steps, controls, onUse };
  usePlayerKeys(player, isPage || isFullSize === true);
  useLayoutEffect(() => (isFullSize ? () => controls.pause() : undefined), [isFullSize]);
  const transcriptAnchor = `#transcript-${outline[shownIndex(play)]?.id}`;
  const sizeLabel = workbenchTexts(lang)(isFullSize ? 'exitFullSize' : 'fullSize');
  const lastControl = isPage ? (
    <LinkButton
      isQuiet
      href={transcriptAnchor}
      aria-label={text('transcript')}
      onClick={() => controls.pause()}
    >
      <FileText />
      <span class="demo-long">{text('transcript')}</span>
    </LinkButton>
  ) : (
    <Button isQuiet aria-label={sizeLabel} title={sizeLabel} onClick={() => setFullSize(!isFullSize)}>
      {isFullSize ? <Minimize2 /> : <Maximize2 />}
    </Button>
  );
  const choices = (
    <>
      {isPage ? <VersionSwitch lang={lang} value={version} onChange={chooseVersion} /> : null}
      <DemoInputModeSwitch {...player} remember={chooseInputMode} onSwitch={onUse} />
    </>
  );

  const step = playback?.selection.steps[shownIndex(play)];
  const panes = onSlide ? layoutOf(step, play, step && plan?.layouts?.[step.id]) : undefined;
  const stepStartMs = playback?.shown.memory.marks[shownIndex(play)]?.atMs ?? Number.POSITIVE_INFINITY;
  const firstStepMs = playback?.shown.memory.marks[playback.selection.from]?.atMs ?? 0;
  const adaptPicture = useCallback(
    (view: ClusterView) => withoutPastDowntime(view, stepStartMs),
    [stepStartMs],
  );
  const isPictureOnlyStep = step && !hasCommands(step) && play.phase !== 'done';
  return (
    <Workbench
      {...{ lang, name, scene, hosts, layout, adaptPicture, isFullSize }}
      title={text('title')}
      link={position ? () => linkWith(name, position) : link}
      isGuided={isPage}
      firstPicture={props.firstPicture}
      guide={onSlide ? <Caption {...player} layout={panes} /> : undefined}
      player={onSlide ? undefined : <Player {...player}>{lastControl}</Player>}
      menu={
        layout === 'embedded' ? (
          <LinkButton href={pagePath(lang, 'demo') + transcriptAnchor}>{text('transcript')}</LinkButton>
        ) : undefined
      }
      choices={onSlide ? undefined : choices}
      isScripted={play.state.kind !== 'taken-over' && play.state.kind !== 'finished'}
      onClose={isFullSize ? () => setFullSize(false) : undefined}
      view={step?.view}
      showsPhase={onSlide ? (phase) => isPhaseShownOnSlide(phase, firstStepMs) : undefined}
      pane={panes === 'picture' || isPictureOnlyStep || play.phase === 'ready' ? 'cluster' : 'terminal'}
      highlight={showsResult(play) ? step?.show : undefined}
      webHighlight={showsResult(play) ? (step?.showClicked ?? step?.show) : undefined}
      outputFrom={play.outputFrom}
    />
  );
}

export default withErrorBoundary(Demo);
