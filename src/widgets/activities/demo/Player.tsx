/**
 * The demo player's caption and controls. Until the script has loaded, they are rendered from its outline of step
 * titles and tasks.
 */
import { ChevronUp, Maximize, Minimize, Undo2 } from 'lucide-preact';
import { Button, LinkButton } from '../../ui/controls/Button.tsx';
import { Menu } from '../../ui/frame/Menu.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import { workbenchTexts } from '../../workbench/texts.ts';
import { Caption } from './Caption.tsx';
import { isPlaying, type PlayerProps, withFocusOnPlay } from './controls.ts';
import { isLoading, shownIndex } from './model.ts';
import { OpeningCard } from './OpeningCard.tsx';
import { skippedTitles } from './outline.ts';
import { PlayerBar } from './PlayerBar.tsx';
import { SpeedChoice } from './PlayingTime.tsx';
import { StepInput } from './StepInput.tsx';
import { demoTexts } from './texts.ts';
import { lengthMs, type TimedStep } from './timeline.ts';
import type { PlayerSize } from './useFullScreen.ts';

interface Props extends PlayerProps {
  readonly size: PlayerSize;
  readonly isInLesson: boolean;
  /** The steps that the opening card announces; undefined if there is no card. */
  readonly announced: readonly TimedStep[] | undefined;
}

/** The way on after the last step. */
function Ending({ lang, size, isInLesson }: Props) {
  const text = demoTexts(lang);
  if (!isInLesson)
    return <LinkButton href={pagePath(lang, 'labs/build-dual-node')}>{text('buildIt')}</LinkButton>;
  return size.isFullSize ? (
    <Button onClick={withFocusOnPlay(() => size.setFullSize(false))}>{text('backToLesson')}</Button>
  ) : null;
}

/** Says that a jump has discarded the viewer's changes, and brings them back. */
function Discarded({ lang, playback, controls }: Props) {
  const text = demoTexts(lang);
  const isShown = playback?.kept.discarded.value !== undefined;
  return (
    <div class="demo-discarded" role="status">
      {isShown ? (
        <>
          <span>{text('discarded')}</span>
          <Button
            isQuiet
            onClick={withFocusOnPlay(() => {
              controls.pause();
              void playback.kept.undo();
            })}
          >
            <Undo2 />
            {workbenchTexts(lang)('undo')}
          </Button>
        </>
      ) : null}
    </div>
  );
}

/** Notes and actions beside the caption. Nearly empty during playback, when there is only time to read the caption. */
function Aside(props: Props) {
  const { lang, play, playback, steps } = props;
  const text = demoTexts(lang);
  const step = playback?.selection.steps[shownIndex(play)];
  if (!playback || !step) return null;
  const isFirst = play.stepIndex === playback.selection.from;
  const titles =
    play.phase === 'done' || isFirst ? [] : skippedTitles(playback.selection.steps, steps, play.stepIndex);
  const skipped = titles.length > 0 ? <p>{text('skipped', { steps: titles.join(', ') })}</p> : null;
  if (isPlaying(props) || isLoading(play)) return skipped;
  if (play.state.kind === 'finished') return <Ending {...props} />;
  const isTakenOver = play.state.kind === 'taken-over';
  if (play.phase === 'done' && !isTakenOver) return <p>{step.notes}</p>;
  const hint = playback.kept.discarded.value ? null : <p class="demo-hint">{text('hint')}</p>;
  const label = (
    <>
      {text(`input.${play.form}`)}
      <ChevronUp />
    </>
  );
  return (
    <>
      {isTakenOver ? <p>{text('discards')}</p> : (skipped ?? hint)}
      {isTakenOver ? (
        <Button onClick={withFocusOnPlay(() => playback?.handBack())}>{text('resume')}</Button>
      ) : null}
      <Menu class="demo-input" label={label}>
        {() => <StepInput {...props} step={step} detail="all" />}
      </Menu>
    </>
  );
}

function FullScreenButton({ lang, size, isInLesson }: Props) {
  // The demo's own page fills the window anyway.
  if (!size.isAllowed && !isInLesson) return null;
  const label = demoTexts(lang)(size.isFullScreen ? 'exitFullScreen' : 'fullScreen');
  return (
    <Button isQuiet aria-label={label} title={label} onClick={size.toggle}>
      {size.isFullScreen ? <Minimize /> : <Maximize />}
    </Button>
  );
}

/** The demo's caption or opening card, and its control bar. */
export function Player(props: Props) {
  const { lang, play, controls, announced, onUse } = props;
  const onPlay = (from?: number): void => {
    if (from !== undefined) controls.seek(from);
    controls.toggle();
    onUse?.();
  };
  const card = announced && (
    <OpeningCard lang={lang} steps={announced} player={{ lengthMs: lengthMs(announced), onPlay }} />
  );
  return (
    <div
      class="demo-player"
      data-state={play.state.kind}
      data-embed={props.isInLesson ? undefined : 'live-demo'}
    >
      <Caption {...props} card={card}>
        <div class="demo-aside">
          <Discarded {...props} />
          <Aside {...props} />
        </div>
      </Caption>
      <PlayerBar {...props} isPrimary={!card}>
        <SpeedChoice {...props} />
        <FullScreenButton {...props} />
      </PlayerBar>
    </div>
  );
}
