/** The demo's controls, shared by the lesson and the speaker's window. */
import { Pause, Play as PlayIcon } from 'lucide-preact';
import type { Lang } from '../../ui/frame/texts.ts';
import { isLoading, isOffScript, type Play, shownIndex } from './model.ts';
import type { Performer } from './performer.ts';
import { type DemoText, demoTexts } from './texts.ts';
import { useQueuedAction } from './useQueuedAction.ts';

export interface ControlProps {
  readonly lang: Lang;
  readonly play: Play;
  /** Undefined while the script loads. */
  readonly performer: Performer | undefined;
}

/** A step is about to play, so all panes should be in the window. */
function revealWorkbench(button: Element): void {
  button.closest('[data-layout="embedded"]')?.scrollIntoView({ block: 'nearest' });
}

export function PlayButton({ lang, play, performer }: ControlProps) {
  const isPlaying = play.state.kind === 'playing';
  const start = useQueuedAction(!isLoading(play), () => performer?.start());
  return (
    <button
      type="button"
      class="button wb-play demo-play"
      disabled={isOffScript(play)}
      aria-busy={start.isQueued}
      onClick={({ currentTarget }) => {
        revealWorkbench(currentTarget);
        if (isPlaying) performer?.pause();
        else start.request();
      }}
    >
      {isPlaying ? <Pause /> : <PlayIcon />}
      <span>{demoTexts(lang)(isPlaying ? 'pause' : 'play')}</span>
    </button>
  );
}

export function StepSelect({ lang, play, performer }: ControlProps) {
  const text = demoTexts(lang);
  return (
    <select
      class="demo-jump"
      aria-label={text('jump')}
      disabled={!performer}
      value={performer ? shownIndex(play) : undefined}
      onChange={({ currentTarget }) => void performer?.jump(Number(currentTarget.value))}
    >
      {performer?.chosen.map((index, at) => (
        <option key={index} value={index}>{`${at + 1}. ${performer.steps[index]?.title}`}</option>
      )) ?? <option>{text('jump')}</option>}
    </select>
  );
}

function nextLabel({ state, phase }: Play): DemoText {
  if (state.kind === 'taken-over') return 'resume';
  if (state.kind === 'failed') return 'resetStep';
  if (state.kind === 'finished') return 'finished';
  return `next.${phase}`;
}

/** Both buttons stay in place and focusable in every state, so that the keyboard focus is never lost. */
export function StepButtons({ lang, play, performer }: ControlProps) {
  const text = demoTexts(lang);
  const isTakenOver = play.state.kind === 'taken-over';
  const next = useQueuedAction(!isLoading(play), () => performer?.next());
  const isAtStart = play.stepIndex === 0 && play.phase === 'ready' && !isTakenOver;
  return (
    <div class="demo-buttons">
      <button
        type="button"
        class={play.astray ? 'button button-primary' : 'button'}
        aria-disabled={!performer || isAtStart}
        onClick={() => void (isTakenOver ? performer?.returnToStep() : performer?.back())}
      >
        {text(isTakenOver ? 'returnToStep' : 'back')}
      </button>
      <button
        type="button"
        class={play.astray ? 'button' : 'button button-primary'}
        aria-disabled={play.state.kind === 'finished'}
        aria-busy={next.isQueued}
        onClick={({ currentTarget }) => {
          revealWorkbench(currentTarget);
          next.request();
        }}
      >
        {text(nextLabel(play))}
      </button>
    </div>
  );
}
