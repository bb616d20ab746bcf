/**
 * The demo's seek bar: one cell per step, grouped into chapters. Dragging previews a step, and releasing seeks to it.
 */
import type { TargetedPointerEvent } from 'preact';
import { useState } from 'preact/hooks';
import { isPlaying, type PlayerProps } from './controls.ts';
import { shownIndex } from './model.ts';
import { chaptersOf, indexAfterKey, type ShownStep, stepAt } from './outline.ts';
import { demoTexts } from './texts.ts';

type Pointer = TargetedPointerEvent<HTMLElement>;

export function SeekBar(props: PlayerProps) {
  const { lang, play, steps, controls, onUse } = props;
  const text = demoTexts(lang);
  const [pointed, setPointed] = useState<ShownStep>();
  const [isDragging, setDragging] = useState(false);
  const chapters = chaptersOf(steps);
  const current = (isDragging && pointed) || stepAt(steps, shownIndex(play));
  if (!current) return null;

  const seek = (index: number): void => {
    controls.seek(index);
    onUse?.();
  };
  const stepUnder = ({ currentTarget, clientX }: Pointer): ShownStep => {
    const cells = [...currentTarget.querySelectorAll('.seek-step')];
    return steps.at(cells.findIndex((cell) => clientX < cell.getBoundingClientRect().right)) ?? current;
  };
  const leave = (): void => {
    setDragging(false);
    setPointed(undefined);
  };
  const phase = isDragging ? 'ready' : play.phase;
  const progress = text('progress', { step: current.number, steps: steps.length });
  return (
    <div class="seek" style={{ '--columns': chapters.map((one) => `${one.steps.length}fr`).join(' ') }}>
      <div
        class="seek-track"
        role="slider"
        tabIndex={0}
        aria-label={text('position')}
        aria-valuemin={1}
        aria-valuemax={steps.length}
        aria-valuenow={current.number}
        aria-valuetext={[progress, current.chapter, current.title].filter(Boolean).join(', ')}
        data-playing={isPlaying(props)}
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          setDragging(true);
          setPointed(stepUnder(event));
        }}
        onPointerMove={(event) => setPointed(stepUnder(event))}
        onPointerUp={(event) => {
          if (isDragging) seek(stepUnder(event).index);
          leave();
        }}
        onPointerLeave={leave}
        onKeyDown={(event) => {
          const index = indexAfterKey(event.key, steps, current.index);
          if (index === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
          event.preventDefault();
          event.stopPropagation();
          seek(index);
        }}
      >
        {chapters.map((chapter) => (
          <span key={chapter.steps[0].id} class="seek-chapter">
            {chapter.steps.map(({ id, number, title }) => (
              <span key={id} class="seek-step" data-id={id} data-played={number < current.number}>
                {id === current.id ? (
                  <span
                    key={phase}
                    class="seek-head"
                    data-at={play.state.kind === 'finished' ? 'end' : phase}
                  />
                ) : null}
                {id === pointed?.id ? (
                  <span class="seek-tip" style={{ '--share': (number - 0.5) / steps.length }}>
                    {`${number}. ${title}`}
                  </span>
                ) : null}
              </span>
            ))}
          </span>
        ))}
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
