/**
 * The demo's seek bar: one cell per step, as wide as its playing time and grouped into chapters. Dragging previews a
 * point, and releasing seeks to it.
 */
import type { TargetedPointerEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useLang } from '../../ui/frame/lang.ts';
import { type PlayerProps, useElapsedMs } from './controls.ts';
import { shownIndex } from './model.ts';
import { chaptersOf, stepAt, targetAfterKey } from './outline.ts';
import { demoTexts } from './texts.ts';
import { lengthMs, type SeekTarget, type TimedStep, targetAt, timeText } from './timeline.ts';

interface Point {
  readonly step: TimedStep;
  readonly ms: number;
}

/** A component of its own, because it is the only part that changes with the time. */
function Head({
  step,
  draggedMs,
  ...props
}: PlayerProps & { step: TimedStep; draggedMs: number | undefined }) {
  const elapsedMs = useElapsedMs(props);
  const share = ((draggedMs ?? elapsedMs) - step.startMs) / lengthMs([step]);
  return <span class="seek-head" style={{ inlineSize: `${(100 * share).toFixed(1)}%` }} />;
}

export function SeekBar(props: PlayerProps) {
  const { play, steps, controls, onUse, isTimed } = props;
  const text = demoTexts(useLang());
  const [pointed, setPointed] = useState<Point>();
  const [isDragging, setDragging] = useState(false);
  const chapters = chaptersOf(steps);
  const dragged = isDragging ? pointed : undefined;
  const current = dragged?.step ?? stepAt(steps, shownIndex(play));
  if (!current) return null;

  const seek = (...target: SeekTarget): void => {
    controls.seek(...target);
    onUse?.();
  };
  const pointAt = ({ currentTarget, clientX }: TargetedPointerEvent<HTMLElement>): Point => {
    const boxes = [...currentTarget.querySelectorAll('.seek-step')].map((cell) =>
      cell.getBoundingClientRect(),
    );
    const position = boxes.findIndex(({ right }) => clientX < right);
    const step = steps.at(position) ?? current;
    const { left = 0, width = 1 } = boxes.at(position) ?? {};
    const share = isTimed ? Math.min(1, Math.max(0, (clientX - left) / width)) : 0;
    return { step, ms: step.startMs + share * lengthMs([step]) };
  };
  const leave = (): void => {
    setDragging(false);
    setPointed(undefined);
  };
  const progress = text('progress', { step: current.number, steps: steps.length });
  const columns = chapters
    .map((one) => `minmax(${isTimed ? 0 : 'max-content'}, ${lengthMs(one.steps)}fr)`)
    .join(' ');
  return (
    <div class="seek" style={{ '--columns': columns }}>
      <div
        class="seek-track"
        role="slider"
        tabIndex={0}
        aria-label={text('position')}
        aria-valuemin={1}
        aria-valuemax={steps.length}
        aria-valuenow={current.number}
        aria-valuetext={[progress, current.chapter, current.title].filter(Boolean).join(', ')}
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          setDragging(true);
          setPointed(pointAt(event));
        }}
        onPointerMove={(event) => setPointed(pointAt(event))}
        onPointerUp={(event) => {
          const { step, ms } = pointAt(event);
          if (isDragging) seek(...targetAt(step, ms));
          leave();
        }}
        onPointerLeave={leave}
        onKeyDown={(event) => {
          const target = targetAfterKey(event.key, steps, current.index);
          if (!target || event.altKey || event.ctrlKey || event.metaKey) return;
          event.preventDefault();
          event.stopPropagation();
          seek(...target);
        }}
      >
        {chapters.map((chapter) => (
          <span key={chapter.steps[0].id} class="seek-chapter">
            {chapter.steps.map((step) => (
              <span
                key={step.id}
                class="seek-step"
                style={{ flexGrow: lengthMs([step]) }}
                data-id={step.id}
                data-played={step.number < current.number}
              >
                {step.id === current.id ? <Head {...props} step={step} draggedMs={dragged?.ms} /> : null}
              </span>
            ))}
          </span>
        ))}
        {pointed ? (
          <span class="seek-tip" style={{ '--share': pointed.ms / lengthMs(steps) }}>
            {`${isTimed ? `${timeText(pointed.ms)} ·` : `${pointed.step.number}.`} ${pointed.step.title}`}
          </span>
        ) : null}
      </div>
      {chapters.map(({ title, steps: [first] }) =>
        title ? (
          // Not a tab stop: keyboard users reach the chapters through the slider and the list of steps.
          <button
            key={first.id}
            type="button"
            class="seek-name"
            tabIndex={-1}
            aria-current={title === current.chapter ? 'step' : undefined}
            onClick={() => seek(first.index)}
          >
            {title}
          </button>
        ) : null,
      )}
    </div>
  );
}
