/**
 * The live demo: a script that plays in the workbench with video-style controls. The viewer can interrupt it at any
 * time and operate the cluster.
 */
import { useLayoutEffect, useState } from 'preact/hooks';
import { type DemoPlan, playingOrder } from '#course/demo/plan.ts';
import { isParsing, whenParsed } from '../../ui/browser/parsing.ts';
import { LinkButton } from '../../ui/controls/Button.tsx';
import { linkWith, partInAddress, revertAddress } from '../../ui/frame/address.ts';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { embedCode, embedTexts, isEmbedPage } from '../../ui/frame/embed-code.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { initialPart } from '../../ui/frame/saved-part.ts';
import { chooseInputMode } from '../../workbench/input-mode.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { Caption, type DemoQuestion } from './Caption.tsx';
import { type PlayerProps, usePlayback } from './controls.ts';
import { DEMO_HEIGHT } from './embed-height.ts';
import { type DemoSource, openDemoScene } from './loading.ts';
import { isAtStart, layoutOf, NOT_LOADED_STATUS, shownIndex, showsResult } from './model.ts';
import {
  bringsChanges,
  isDamagedOpening,
  openingFields,
  openingOf,
  planOfVersion,
  VERSIONS,
  type Version,
  versionOf,
} from './opening.ts';
import { openingStep, shownSteps } from './outline.ts';
import { OpeningButton, Player } from './Player.tsx';
import { asksAudience, planOnPage } from './page-plan.ts';
import { DemoInputModeSwitch } from './StepInput.tsx';
import type { ShopView } from './shop-view.ts';
import { phasesOnSlide } from './slide-picture.ts';
import { TakeOverButton } from './TakeOverButton.tsx';
import { demoTexts } from './texts.ts';
import { type StepTimes, timelineOf } from './timeline.ts';
import { useDemoPlayback } from './useDemoPlayback.ts';
import { useFullScreen } from './useFullScreen.ts';
import { usePlayerKeys } from './usePlayerKeys.ts';
import { useSavedDemo } from './useSavedDemo.ts';
import { stepStartMsOf, useStage } from './useStage.tsx';

interface VersionSwitchProps {
  readonly value: Version;
  readonly onChange: (version: Version) => void;
}

/** Switches between the short and the full demo. Styled like the adjacent input mode switch. */
function VersionSwitch({ value, onChange }: VersionSwitchProps) {
  const text = demoTexts(useLang());
  return (
    <fieldset class="input-mode" aria-label={text('version')}>
      {VERSIONS.map((version) => (
        <button
          key={version}
          type="button"
          aria-pressed={version === value}
          title={text(`version.${version}.title`)}
          onClick={() => onChange(version)}
        >
          {text(`version.${version}`)}
        </button>
      ))}
    </fieldset>
  );
}

/**
 * Returns the demo's fields from the URL fragment or saved state that the page opened with, or from a link followed
 * since.
 */
function useLinkedFields(name: string, isLinkable: boolean): Fields | undefined {
  const [fields, setFields] = useState<Fields>();
  useLayoutEffect(() => {
    if (!isLinkable) return undefined;
    const first = initialPart(name);
    if (first.kind === 'fields') setFields(first.fields);
    const onLink = ({ newURL }: HashChangeEvent): void => {
      const part = partInAddress(name);
      // A link to a heading keeps the demo's fields in the URL, but must not apply them again.
      if (part.kind === 'fields' && newURL.includes(`${name}=`)) setFields({ ...part.fields });
    };
    addEventListener('hashchange', onLink);
    return () => removeEventListener('hashchange', onLink);
  }, []);
  return fields;
}

export interface DemoProps extends DemoSource {
  /**
   * The steps to show and their pane layouts. On a slide, the default comes from the slide deck; elsewhere, from the
   * selected version of the demo (short or whole).
   */
  readonly plan?: DemoPlan;
  readonly hosts: readonly string[];
  /** Absent on a slide. */
  readonly times?: StepTimes | undefined;
  /** The step that the HTML shows, and its cluster picture, which stays until the demo has opened. */
  readonly firstView?: { readonly stepIndex: number; readonly picture: ShopView } | undefined;
  /** Asked on a slide, in the decks that show the webinar's steps. */
  readonly question?: DemoQuestion | undefined;
}

function Demo(props: DemoProps) {
  const { lang, scene: name, hosts, outline, from, part, layout, firstView } = props;
  const text = demoTexts(lang);
  const onSlide = layout === 'slide';
  const isPage = layout === 'page';
  const scene = openDemoScene(props);
  const linkOptions = { scene, name, session: hosts[0] ?? '', isRunOptional: true };
  const linked = useLinkedFields(name, !onSlide);
  const [version, setVersion] = useState<Version>('short');
  const plan = props.plan ?? (onSlide ? planOnPage() : planOfVersion(version, part));
  const question = asksAudience(plan) ? props.question : undefined;
  const options = { ...props, onSlide, linked, pausesBefore: question?.step };
  const { playback, isOpen } = useDemoPlayback(linkOptions, options, plan);
  const controls = usePlayback(playback);
  const shown = shownSteps(outline, playback?.selection.chosen ?? playingOrder(outline, plan ?? {}));
  const first = openingStep(shown, from)?.index ?? from;
  const status = playback?.play.value ?? NOT_LOADED_STATUS;
  const stepIndex = firstView && version === 'short' ? firstView.stepIndex : first;
  const opening = { stepIndex, ...openingOf(outline, linked) };
  const play = status.state.kind === 'asleep' ? { ...status, ...opening } : status;
  const steps = timelineOf(shown, play.form, props.times);

  // Opening a step clears the scene's notice, so this has to come after it.
  const reportDamage = (): void => {
    if (isDamagedOpening(outline, linked)) scene.notice.value = { code: 'damaged', problem: 'settings' };
  };
  useLayoutEffect(() => {
    if (!linked) return;
    const follow = (): void => {
      const next = versionOf(outline, linked, part);
      setVersion(next);
      playback?.chooseSteps(planOfVersion(next, part));
      if (linked.run === undefined) void playback?.open(linked).then(reportDamage);
    };
    // The scene opens a link with a run, and asks by itself.
    if (!playback || linked.run !== undefined) return follow();
    void playback.afterConsent(follow).then((isFollowed) => {
      if (isFollowed) return;
      revertAddress();
      save();
    });
  }, [linked]);
  useLayoutEffect(reportDamage, [isOpen]);
  const chooseVersion = (next: Version): void => {
    if (next === version) return;
    const choose = (): void => {
      setVersion(next);
      controls.switchSteps(planOfVersion(next));
    };
    if (playback) void playback.afterConsent(choose);
    else choose();
  };

  const { link, save } = useSavedDemo(linkOptions, props, { play, playback }, version);

  // In a lesson, the player fills the window from its first use until the reader leaves full size.
  const size = useFullScreen(name);
  const { isFullSize, setFullSize } = size;
  const isInLesson = layout === 'embedded';
  const onUse = isInLesson && isFullSize === undefined ? () => setFullSize(true) : undefined;
  const player: PlayerProps = { play, playback, steps, controls, onUse, isTimed: !onSlide };
  usePlayerKeys(player, isPage || isFullSize === true);
  useLayoutEffect(() => (isFullSize && isInLesson ? () => controls.pause() : undefined), [isFullSize]);

  const isUntouched = !controls.isUsed.value && !bringsChanges(linked);
  const isOpening = !onSlide && isUntouched && isAtStart(play, first);
  const position = openingFields(outline, play, version);
  const embed = { lang, id: name, title: text('title'), height: DEMO_HEIGHT.wide };
  const embedText = embedTexts(lang);
  const menu = (close: () => void) => (
    <>
      <LinkButton
        href={`${isPage && !isEmbedPage() ? '' : pagePath(lang, 'demo')}#transcript-${position.step}`}
        onClick={() => {
          controls.pause();
          if (isFullSize) setFullSize(false);
          close();
        }}
      >
        {text('transcript')}
      </LinkButton>
      <CopyButton
        isWebOnly
        label={embedText('copy')}
        copied={embedText('copied')}
        refused={embedText('refused')}
        content={() => embedCode({ ...embed, link: linkWith(name, { form: play.form, version }) })}
      />
    </>
  );
  const choices = (
    <>
      {isPage ? <VersionSwitch value={version} onChange={chooseVersion} /> : null}
      <DemoInputModeSwitch {...player} remember={chooseInputMode} onSwitch={onUse} />
      <TakeOverButton {...player} />
    </>
  );

  const step = playback?.selection.steps[shownIndex(play)];
  const asked = step && step.id === question?.step ? question : undefined;
  const fitsFirstView = firstView && isAtStart(play, firstView.stepIndex) && linked?.run === undefined;
  const { stage, adaptPicture } = useStage({
    ...player,
    scene,
    isOpen,
    isRecorded: Boolean(props.recorded),
    preview: fitsFirstView ? firstView.picture : undefined,
    layout: step && plan?.layouts?.[step.id],
    question: asked,
    overlay: isOpening ? <OpeningButton {...player} /> : null,
  });
  return (
    <Workbench
      name={name}
      scene={scene}
      hosts={hosts}
      layout={layout}
      adaptPicture={adaptPicture}
      isFullSize={isFullSize}
      title={text('title')}
      link={link}
      isGuided={isPage}
      stage={stage}
      taskPane={
        onSlide ? <Caption {...player} question={asked} hasTitle={Boolean(props.recorded)} /> : undefined
      }
      player={
        onSlide ? undefined : <Player {...player} size={size} isInLesson={isInLesson} isOpening={isOpening} />
      }
      clockLabel={onSlide ? undefined : text('simulatedTime')}
      menu={onSlide ? undefined : menu}
      choices={onSlide ? undefined : choices}
      isScripted={play.state.kind !== 'taken-over' && play.state.kind !== 'finished'}
      onClose={isFullSize && isInLesson ? () => setFullSize(false) : undefined}
      view={step?.view}
      selectPhases={onSlide ? (phases) => phasesOnSlide(phases, stepStartMsOf(player)) : undefined}
      pane={layoutOf(step, play) === 'picture' ? 'cluster' : 'terminal'}
      highlight={showsResult(play) || (stage && step?.showsOutage) ? step?.show : undefined}
      webHighlight={showsResult(play) ? (step?.showClicked ?? step?.show) : undefined}
      outputFrom={play.outputFrom}
    />
  );
}

/** Reads the data that ends a prerendered view; see `site/demo/first-views.ts`. */
async function prepare(_props: DemoProps, island: HTMLElement): Promise<Pick<DemoProps, 'firstView'>> {
  // The script that chooses the view follows the island.
  if (isParsing()) await whenParsed();
  const data = island.querySelector<HTMLTemplateElement>(':scope > template');
  data?.remove();
  return data ? { firstView: JSON.parse(data.content.textContent) } : {};
}

export default withErrorBoundary(Demo, prepare);
