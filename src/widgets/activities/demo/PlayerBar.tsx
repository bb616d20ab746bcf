/** The demo player's control bar, used on the demo page, in lessons and in the speaker's window. */
import { ListVideo, Pause, Play, RotateCcw, SkipBack, SkipForward, Undo2 } from 'lucide-preact';
import { Fragment, type RenderableProps } from 'preact';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { Menu } from '../../ui/frame/Menu.tsx';
import { isPlaying, type PlayerProps } from './controls.ts';
import { isOffScript, shownIndex } from './model.ts';
import { chaptersOf, stepAt } from './outline.ts';
import { PlayingTime } from './PlayingTime.tsx';
import { SeekBar } from './SeekBar.tsx';
import { demoTexts } from './texts.ts';

const ICONS = { play: Play, pause: Pause, replay: RotateCcw, returnToStep: Undo2 } as const;

function mainAction(props: PlayerProps): keyof typeof ICONS {
  if (isOffScript(props.play)) return 'returnToStep';
  if (props.play.state.kind === 'finished') return 'replay';
  return isPlaying(props) ? 'pause' : 'play';
}

/** Defers the focus, because the menu becomes visible only after its entries have rendered. */
function focusWhenShown(button: HTMLButtonElement | null): void {
  queueMicrotask(() => button?.focus());
}

function StepMenu({ play, steps, controls, onUse }: PlayerProps) {
  const lang = useLang();
  const current = stepAt(steps, shownIndex(play));
  const progress = `${current?.number ?? 1} / ${steps.length}`;
  const label = (
    <>
      <ListVideo />
      <span class="sr-only">{demoTexts(lang)('jump')}</span>
      <span>{progress}</span>
    </>
  );
  return (
    <Menu class="demo-jump" label={label}>
      {(close) =>
        chaptersOf(steps).map((chapter) => (
          <Fragment key={chapter.steps[0].id}>
            {chapter.title ? <p>{chapter.title}</p> : null}
            {chapter.steps.map((step) => (
              <Button
                key={step.id}
                aria-current={step === current ? 'step' : undefined}
                buttonRef={step === current ? focusWhenShown : null}
                onClick={() => {
                  close();
                  controls.seek(step.index);
                  onUse?.();
                }}
              >
                {`${step.number}. ${step.title}`}
              </Button>
            ))}
          </Fragment>
        ))
      }
    </Menu>
  );
}

interface Props extends PlayerProps {
  /** Styles Play as the primary button. In a talk, the deck's Next button is primary instead. */
  readonly isPrimary?: boolean;
}

/**
 * Renders the play, step and seek controls. All buttons stay in place and focusable in every state, so that the
 * keyboard focus is never lost.
 */
export function PlayerBar({ children, isPrimary, ...props }: RenderableProps<Props>) {
  const { play, steps, controls, onUse } = props;
  const text = demoTexts(useLang());
  const action = mainAction(props);
  const Icon = ICONS[action];
  const stepButton = (move: 'back' | 'next', label: string, isAtLimit: boolean) => (
    <Button
      isQuiet
      class={`demo-${move}`}
      aria-label={label}
      title={label}
      aria-disabled={isAtLimit || isOffScript(play)}
      onClick={() => {
        if (isAtLimit || isOffScript(play)) return;
        controls.request((playback) => playback[move]());
        onUse?.();
      }}
    >
      {move === 'back' ? <SkipBack /> : <SkipForward />}
    </Button>
  );
  return (
    <div class="demo-bar">
      <div class="demo-controls">
        <Button
          isPrimary={isPrimary}
          class="demo-play"
          data-action={action}
          onClick={() => {
            controls.toggle();
            onUse?.();
          }}
        >
          <Icon />
          <span>{text(action)}</span>
        </Button>
        {stepButton('back', text('back'), play.phase === 'ready' && play.stepIndex === steps[0]?.index)}
        {stepButton('next', text(`next.${play.phase}`), play.state.kind === 'finished')}
        {props.isTimed ? <PlayingTime {...props} /> : null}
        <SeekBar {...props} />
        <StepMenu {...props} />
        {children}
      </div>
    </div>
  );
}
