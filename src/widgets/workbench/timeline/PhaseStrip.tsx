/**
 * Shows the simulation's history as a row of phases, such as a power cut or fencing, with a slider that rewinds the
 * cluster.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useLang } from '../../ui/frame/lang.ts';
import '../../ui/drawings/tones.css';
import { clockText } from '#i18n/duration.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { useShownTime } from '../scene/shown-time.ts';
import { type Phase, phasesOf, positionAt, segmentsOf, timeAt } from './phases.ts';
import { timelineTexts } from './texts.ts';

const SLIDER_STEPS = 200;
/** The most names listed in a phase's label. Longer lists are abbreviated, as in `PMX1 +2`. */
const NAMES_MAX = 2;

interface Props {
  readonly scene: ClusterScene;
  readonly phases: readonly Phase[] | undefined;
  readonly isShown: boolean;
}

/** Measures the list's width in ems of its items' font size. */
function useWidthEm() {
  const list = useRef<HTMLOListElement>(null);
  const [widthEm, setWidthEm] = useState(60);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const item = entry?.target.firstElementChild;
      if (item && entry.contentRect.width > 0)
        setWidthEm(Math.floor(entry.contentRect.width / Number.parseFloat(getComputedStyle(item).fontSize)));
    });
    if (list.current) observer.observe(list.current);
    return () => observer.disconnect();
  }, []);
  return { list, widthEm };
}

export function PhaseStrip({ scene, phases, isShown }: Props) {
  const text = timelineTexts(useLang());
  const startMs = scene.startMs.value;
  // Re-render at the clock's display rate, but compute with exact times.
  const shownTime = useShownTime(scene).nowMs;
  const shownMs = isShown ? shownTime.value : shownTime.peek();
  const generation = scene.generation.value;
  const [nowMs, endMs] = [scene.nowMs.peek(), scene.endMs.peek()];
  const { list, widthEm } = useWidthEm();
  const labelOf = ({ kind, about }: Phase) =>
    text(`phase.${kind}`, {
      name: about.length > NAMES_MAX ? `${about[0]} +${about.length - 1}` : about.join(', '),
    });
  const segments = segmentsOf(phases ?? phasesOf([], startMs), endMs, widthEm, labelOf);
  const clock = (atMs: number) => `+${clockText(Math.max(0, atMs - startMs))}`;
  // Several slider positions can map to the same time. Remember the chosen one, or the arrow keys would get stuck
  // there.
  const chosen = useRef({ step: SLIDER_STEPS, atMs: -1, generation: -1 });
  const current = scene.isInPast.value
    ? Math.round(positionAt(segments, nowMs) * SLIDER_STEPS)
    : SLIDER_STEPS;
  const rewind = (step: number) => {
    const atMs = timeAt(segments, step / SLIDER_STEPS);
    if (step === SLIDER_STEPS) scene.returnToPresent();
    else scene.rewindTo(atMs);
    chosen.current = { step, atMs, generation: scene.generation.peek() };
  };
  return (
    <div class="tl-strip">
      <ol ref={list}>
        {segments.map(({ kind, state, atMs, about, label, width }) => (
          <li key={`${kind} ${atMs} ${about}`} data-tone={state} style={{ inlineSize: `${width * 100}%` }}>
            <span>{label}</span> <small>{clock(atMs)}</small>
          </li>
        ))}
      </ol>
      <input
        type="range"
        min={0}
        max={SLIDER_STEPS}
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
