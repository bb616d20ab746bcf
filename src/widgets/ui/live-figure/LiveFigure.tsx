/** Plays a figure: one line that says what to do, the picture with its handles, and one sentence on what happened. */
import type { FunctionComponent, RefObject } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Controls } from './Controls.tsx';
import {
  type Figure,
  type Figures,
  type Frame,
  figureNamed,
  type Layout,
  type Moment,
  type Setting,
} from './figure.ts';
import './live-figure.css';
import type { Lang } from '#i18n/language.ts';
import { announced } from '../announce/announced.ts';
import { useLang } from '../frame/lang.ts';
import { Stage } from './Stage.tsx';
import { pressesOf } from './steps.ts';
import { liveFigureTexts } from './texts.ts';
import { type Playback, usePlayback } from './usePlayback.ts';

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

/**
 * The line above a figure, which says what to do now. A retired line asks for nothing. The figure's own question
 * stays while its first press plays out.
 */
export function promptOf(lang: Lang, ask: string, { moment, frame, isPlaying }: Playback) {
  const text = liveFigureTexts(lang);
  const presses = pressesOf(moment.actions).length;
  const [next, another] = [...(frame.handles ?? []), ...(frame.sliders ?? [])];
  if (presses === 0) return { text: ask };
  if (isPlaying) return { text: presses === 1 ? ask : text('prompt.watch'), isRetired: true };
  if (frame.nextStop !== undefined) return { text: text('prompt.step') };
  if (!next) return { text: text('prompt.done'), isRetired: true };
  return { text: another ? text('prompt.choose') : text('prompt.next', { name: next.name }) };
}

interface SpokenProps {
  readonly playback: Playback;
  readonly frameAt: (moment: Moment) => Frame;
  readonly prompt: string;
}

/** What a screen reader hears of a figure. Each paragraph is spoken when it appears or changes. */
function Spoken({ playback: { moment, frame, isSettled, isPlaying }, frameAt, prompt }: SpokenProps) {
  const text = liveFigureTexts(useLang());
  const press = pressesOf(moment.actions).at(-1);
  const earlier = useMemo(
    () =>
      press && frameAt({ time: press.at, actions: moment.actions.filter((one) => one !== press) }).handles,
    [press],
  );
  const pressed = earlier?.find(({ action }) => action === press?.name);
  const offered = (frame.handles ?? []).map(({ action }) => action);
  // A handle that takes the focus can cut off the result, so the reason repeats it.
  const repeats = isSettled && pressed && offered.length > 0 && !offered.includes(pressed.action);
  return (
    <div class="sr-only" role="status" {...announced}>
      {pressed && <p key="pressed">{text('pressed', { name: pressed.name })}</p>}
      {(isSettled || moment.actions.length > 0) && !repeats && <p key="result">{frame.result}</p>}
      {isSettled && <p key="detail">{repeats ? `${frame.result} ${frame.detail}` : frame.detail}</p>}
      {press && !isPlaying && <p key="prompt">{prompt}</p>}
    </div>
  );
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
