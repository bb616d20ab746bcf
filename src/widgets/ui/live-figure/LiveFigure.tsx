/** Plays a figure: one line that says what to do, the picture with its handles, and one sentence on what happened. */
import type { FunctionComponent, RefObject } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Controls } from './Controls.tsx';
import { type Figure, type Figures, figureNamed, type Layout, type Moment, type Setting } from './figure.ts';
import './live-figure.css';
import { promptOf } from './prompt.ts';
import { Spoken } from './Spoken.tsx';
import { Stage } from './Stage.tsx';
import { liveFigureTexts } from './texts.ts';
import { usePlayback } from './usePlayback.ts';

export const LAYOUTS: readonly Layout[] = ['wide', 'narrow'];

const layoutShownBy = (wide: Element): Layout => (wide.clientWidth > 0 ? 'wide' : 'narrow');

/** The layout that the style sheet shows. Undefined during the build, which draws both. */
export function useShownLayout(stages: RefObject<HTMLElement>, first?: Layout): Layout | undefined {
  const [layout, setLayout] = useState(first);
  useLayoutEffect(() => {
    const wide = stages.current?.firstElementChild;
    if (!wide) return undefined;
    const update = (): void => setLayout(layoutShownBy(wide));
    // Rendering within the observer's callback could resize the element again, which browsers report as an error.
    const observer = new ResizeObserver(() => setTimeout(update));
    observer.observe(wide);
    if (!first) update();
    return () => observer.disconnect();
  }, []);
  return layout;
}

/** When the focused handle or dot disappears, the focus waits on the picture until the figure rests with a handle. */
function useKeptFocus(stages: RefObject<HTMLElement>, isPlaying: boolean): void {
  const focused = stages.current?.parentElement?.querySelector(':focus');
  useLayoutEffect(() => {
    if (!focused || (focused.isConnected && focused !== stages.current)) return;
    const handle = isPlaying ? null : stages.current?.querySelector('button');
    (handle ?? stages.current)?.focus({ preventScroll: true });
  });
}

function LiveFigure({
  figure,
  firstLayout,
  ...setting
}: Omit<PlayerProps, 'view'> & { readonly figure: Figure }) {
  const stages = useRef<HTMLDivElement>(null);
  const shown = useShownLayout(stages, firstLayout);
  const frameAt = (moment: Moment) => figure.frame({ ...setting, ...moment, layout: shown ?? 'wide' });
  const playback = usePlayback(frameAt, figure.stills, stages);
  const { ask = '', description } = useMemo(() => figure.texts(setting.lang), [figure, setting.lang]);
  const { frame, moment, isPlaying, isWaiting, lastResult } = playback;
  useKeptFocus(stages, isPlaying);
  const prompt = promptOf(setting.lang, ask, playback);
  const frameIn = (layout: Layout) => {
    if (layout === (shown ?? 'wide')) return frame;
    return shown ? undefined : figure.frame({ ...setting, ...moment, layout });
  };
  return (
    <div class="live-player">
      <p class="live-ask" data-first={ask}>
        <span class="live-prompt" data-retired={prompt.isRetired || undefined}>
          {prompt.text}
        </span>
      </p>
      <div class="live-stages" ref={stages} tabIndex={-1} data-waiting-for-reader={isWaiting || undefined}>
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
        <b>{frame.result}</b> {!isPlaying && frame.detail}
      </p>
      <p class="live-last">{lastResult && liveFigureTexts(setting.lang)('last', { result: lastResult })}</p>
      <Spoken playback={playback} frameAt={frameAt} prompt={prompt.text} />
      <Controls playback={playback} />
    </div>
  );
}

export interface PlayerProps extends Setting {
  readonly view: string;
  readonly firstLayout?: Layout | undefined;
}

/** Lets the island hydrate only the layout that the page shows. */
async function prepare(_props: PlayerProps, island: HTMLElement): Promise<Partial<PlayerProps>> {
  const wide = island.querySelector('.live-stage');
  return wide ? { firstLayout: layoutShownBy(wide) } : {};
}

/** The component that plays one of these figures. Wrap it in `withErrorBoundary` to make it an island. */
export function playerOf(figures: Figures): FunctionComponent<PlayerProps> {
  const Player = ({ view, ...props }: PlayerProps) => (
    <LiveFigure figure={figureNamed(figures, view)} {...props} />
  );
  return Object.assign(Player, { prepare });
}
