/**
 * The demo player's caption and controls. Until the script has loaded, they are rendered from its outline of step
 * titles and tasks.
 */
import { ChevronUp } from 'lucide-preact';
import type { RenderableProps } from 'preact';
import { Button, LinkButton } from '../../ui/controls/Button.tsx';
import { Menu } from '../../ui/frame/Menu.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import { Caption } from './Caption.tsx';
import { isPlaying, type PlayerProps } from './controls.ts';
import { isLoading, shownIndex } from './model.ts';
import { skippedTitles } from './outline.ts';
import { PlayerBar } from './PlayerBar.tsx';
import { StepInput } from './StepInput.tsx';
import { demoTexts } from './texts.ts';

/** Notes and actions beside the caption. Nearly empty during playback, when there is only time to read the caption. */
function Aside(props: PlayerProps) {
  const { lang, play, playback, steps } = props;
  const text = demoTexts(lang);
  const step = playback?.selection.steps[shownIndex(play)];
  if (!playback || !step) return <p>{text('loading')}</p>;
  const titles = play.phase === 'done' ? [] : skippedTitles(playback.selection.steps, steps, play.stepIndex);
  const skipped = titles.length > 0 ? <p>{text('skipped', { steps: titles.join(', ') })}</p> : null;
  if (isPlaying(props) || isLoading(play)) return skipped;
  if (play.state.kind === 'finished')
    return <LinkButton href={pagePath(lang, 'labs/build-dual-node')}>{text('buildIt')}</LinkButton>;
  const isTakenOver = play.state.kind === 'taken-over';
  if (play.phase === 'done' && !isTakenOver) return <p>{step.notes}</p>;
  const label = (
    <>
      {text(`input.${play.form}`)}
      <ChevronUp />
    </>
  );
  return (
    <>
      {skipped && !isTakenOver && play.stepIndex !== playback.selection.from ? (
        skipped
      ) : (
        <p class="demo-hint">{text(isTakenOver ? 'discards' : 'hint')}</p>
      )}
      {isTakenOver ? (
        <Button
          onClick={({ currentTarget }) => {
            currentTarget.closest('.demo-player')?.querySelector<HTMLElement>('.demo-play')?.focus();
            playback?.handBack();
          }}
        >
          {text('resume')}
        </Button>
      ) : null}
      <Menu class="demo-input" label={label}>
        {() => <StepInput {...props} step={step} detail="all" />}
      </Menu>
    </>
  );
}

/** The demo's caption and control bar. `children` are further controls at the end of the bar. */
export function Player({ children, ...props }: RenderableProps<PlayerProps>) {
  return (
    <div class="demo-player" data-state={props.play.state.kind}>
      <Caption {...props}>
        <div class="demo-aside">
          <Aside {...props} />
        </div>
      </Caption>
      <PlayerBar {...props} isPrimary>
        {children}
      </PlayerBar>
    </div>
  );
}
