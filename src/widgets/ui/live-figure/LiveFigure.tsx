/** Plays a figure: one line that says what to do, the picture with its handles, and one sentence on what happened. */
import { Pause, Play, RotateCcw, StepForward } from 'lucide-preact';
import type { FunctionComponent, RefObject } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Button } from '../controls/Button.tsx';
import { type Figure, type Figures, figureNamed, type Layout, type Setting } from './figure.ts';
import './live-figure.css';
import { announced } from '../announce/announced.ts';
import { Icon, Stage } from './Stage.tsx';
import { liveFigureTexts } from './texts.ts';
import { type Playback, usePlayback } from './usePlayback.ts';

const LAYOUTS: readonly Layout[] = ['wide', 'narrow'];

/** The layout that the style sheet shows. Undefined during the build, which draws both. */
function useShownLayout(stages: RefObject<HTMLElement>): Layout | undefined {
  const [layout, setLayout] = useState<Layout>();
  useLayoutEffect(() => {
    const wide = stages.current?.firstElementChild;
    if (!wide) return undefined;
    const update = (): void => setLayout(wide.clientWidth > 0 ? 'wide' : 'narrow');
    // Rendering within the observer's callback could resize the element again, which browsers report as an error.
    const observer = new ResizeObserver(() => setTimeout(update));
    observer.observe(wide);
    update();
    return () => observer.disconnect();
  }, []);
  return layout;
}

/** When the focused handle leaves the picture, the focus stays in the picture instead of falling to the page. */
function useKeptFocus(stages: RefObject<HTMLElement>): void {
  const focused = stages.current?.querySelector(':focus');
  useLayoutEffect(() => {
    if (focused && !focused.isConnected) stages.current?.focus({ preventScroll: true });
  });
}

function Controls({ lang, playback }: Pick<Setting, 'lang'> & { readonly playback: Playback }) {
  const text = liveFigureTexts(lang);
  const { isPaused, canMove, frame } = playback;
  const showsPlay = isPaused && canMove;
  const pauseLabel = text(showsPlay ? 'play' : 'pause');
  return (
    <div class="live-controls">
      {/* A figure with sliders follows them at once, so it has no time to pause. */}
      {!frame.sliders && (
        <>
          <Button
            isQuiet
            class="live-pause"
            title={pauseLabel}
            aria-label={pauseLabel}
            aria-disabled={!canMove}
            onClick={playback.togglePause}
          >
            <Icon icon={showsPlay ? Play : Pause} />
          </Button>
          <Button
            isQuiet
            class="live-step"
            title={text('step')}
            aria-label={text('step')}
            aria-disabled={frame.nextStop === undefined}
            onClick={playback.step}
          >
            <Icon icon={StepForward} /> <span>{text('step')}</span>
          </Button>
        </>
      )}
      <Button isQuiet class="live-again" aria-label={text('again')} onClick={playback.restart}>
        <Icon icon={RotateCcw} /> <span>{text('again')}</span>
      </Button>
    </div>
  );
}

function LiveFigure({ figure, ...setting }: Setting & { readonly figure: Figure }) {
  const stages = useRef<HTMLDivElement>(null);
  const shown = useShownLayout(stages);
  const playback = usePlayback(
    (moment) => figure.frame({ ...setting, ...moment, layout: shown ?? 'wide' }),
    stages,
  );
  useKeptFocus(stages);
  const { ask, description } = useMemo(() => figure.texts(setting.lang), [figure, setting.lang]);
  const { frame, moment, isSettled } = playback;
  const frameIn = (layout: Layout) => {
    if (layout === (shown ?? 'wide')) return frame;
    return shown ? undefined : figure.frame({ ...setting, ...moment, layout });
  };
  return (
    <div class="live-player">
      <p class="live-ask">{ask}</p>
      <div class="live-stages" ref={stages} tabIndex={-1}>
        {LAYOUTS.map((layout) => (
          <Stage
            key={layout}
            layout={layout}
            height={figure.heights[layout]}
            description={description}
            frame={frameIn(layout)}
            playback={playback}
          />
        ))}
      </div>
      <p class="live-result">
        <b>{frame.result}</b> {frame.detail}
      </p>
      <p class="sr-only" role="status" {...announced}>
        {isSettled && `${frame.result} ${frame.detail}`}
      </p>
      <Controls lang={setting.lang} playback={playback} />
    </div>
  );
}

export interface PlayerProps extends Setting {
  readonly view: string;
}

/** The component that plays one of these figures. Wrap it in `withErrorBoundary` to make it an island. */
export function playerOf(figures: Figures): FunctionComponent<PlayerProps> {
  return ({ view, lang, timeouts }) => (
    <LiveFigure figure={figureNamed(figures, view)} lang={lang} timeouts={timeouts} />
  );
}
