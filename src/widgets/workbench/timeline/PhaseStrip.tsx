/** The run as a row of phases, with a slider over it that rewinds the cluster. */
import { useRef } from 'preact/hooks';
import type { Lang } from '../../ui/frame/texts.ts';
import { clockText } from '../scene/clock-text.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { useShownTime } from '../scene/shown-time.ts';
import { type Phase, phasesOf, positionAt, segmentsOf, timeAt } from './phases.ts';
import { timelineTexts } from './texts.ts';

const STEPS = 200;

interface Props {
  readonly lang: Lang;
  readonly scene: ClusterScene;
  readonly phases: readonly Phase[] | undefined;
}

export function PhaseStrip({ lang, scene, phases }: Props) {
  const text = timelineTexts(lang);
  const startMs = scene.startMs.value;
  // Re-render at the clock's display rate, but compute with exact times.
  const shownMs = useShownTime(scene).nowMs.value;
  const generation = scene.generation.value;
  const [nowMs, endMs] = [scene.nowMs.peek(), scene.endMs.peek()];
  const segments = segmentsOf(phases ?? phasesOf([], startMs, String), endMs);
  const clock = (atMs: number) => `+${clockText(Math.max(0, atMs - startMs))}`;
  // Several steps can mean the same instant. Keep the chosen one, or the arrow keys would get stuck there.
  const chosen = useRef({ step: STEPS, atMs: -1, generation: -1 });
  const current = scene.isInPast.value ? Math.round(positionAt(segments, nowMs) * STEPS) : STEPS;
  const rewind = (step: number) => {
    const atMs = timeAt(segments, step / STEPS);
    if (step === STEPS) scene.returnToPresent();
    else scene.rewindTo(atMs);
    chosen.current = { step, atMs, generation: scene.generation.peek() };
  };
  return (
    <div class="tl-strip">
      <ol>
        {segments.map(({ kind, state, atMs, about, width }) => (
          <li key={`${kind} ${atMs} ${about}`} data-state={state} style={{ inlineSize: `${width * 100}%` }}>
            <small>{clock(atMs)}</small> <span>{text(`phase.${kind}`, { name: about.join(', ') })}</span>
          </li>
        ))}
      </ol>
      <input
        type="range"
        min={0}
        max={STEPS}
        value={
          chosen.current.atMs === nowMs && chosen.current.generation === generation
            ? chosen.current.step
            : current
        }
        aria-label={text('drag')}
        aria-valuetext={text('moment', { now: clock(shownMs), end: clock(endMs) })}
        onInput={({ currentTarget }) => rewind(Number(currentTarget.value))}
      />
    </div>
  );
}
