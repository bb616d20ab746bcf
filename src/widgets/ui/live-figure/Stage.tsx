/** One layout of a live figure's picture, with the controls that lie on it. */
import { useMemo, useRef } from 'preact/hooks';
import type { Point } from '../drawings/cast/geometry.ts';
import { memoized } from '../drawings/cast/memoized.ts';
import { Picture } from '../drawings/cast/Picture.tsx';
import { type Frame, type Handle, type Layout, type Scrubber, WIDTHS } from './figure.ts';
import type { Playback } from './usePlayback.ts';

/** Handles need only `act`. The rest serves a frame's sliders. */
type Operations = Pick<Playback, 'act'> & Partial<Playback>;

interface Props {
  readonly layout: Layout;
  readonly height: number;
  readonly description: string;
  /** Undefined for the layout that the page hides. */
  readonly frame: Pick<Frame, 'picture' | 'handles' | 'scrubber' | 'sliders'> | undefined;
  readonly playback: Operations;
}

export const Icon = memoized(({ icon: Shape }: Pick<Handle, 'icon'>) =>
  typeof Shape === 'string' ? <b aria-hidden="true">{Shape}</b> : <Shape aria-hidden="true" />,
);

const percent = (part: number, whole: number): string => `${((part / whole) * 100).toFixed(2)}%`;

const ARROW_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
};

interface SliderProps {
  readonly scrubber: Scrubber;
  readonly playback: Operations;
  readonly style: Readonly<Record<string, string>>;
}

/** In playback the thumb glides by style, and the value follows at each sentence. A stream of values silences Orca. */
function TimeSlider({ scrubber: { from, to, step, name, valueText }, playback, style }: SliderProps) {
  const { isPlaying, frame, moment } = playback;
  const time = moment?.time ?? from;
  const steps = Math.round((to - from) / step);
  const position = (time - from) / step;
  const held = useMemo(() => ({ position, valueText }), [isPlaying || position, frame?.result]);
  const lead = (Number.parseFloat(style['--track'] ?? '0') * (position - held.position)) / steps;
  const seek = (at: number): void => playback.seek?.(at >= steps ? to : from + Math.max(0, at) * step);
  const pause = (): void => playback.seek?.(time);
  return (
    <input
      type="range"
      class="live-scrubber"
      style={{ ...style, '--lead': `${lead.toFixed(2)}cqi` }}
      min={0}
      max={steps}
      step="any"
      // Preact writes any other notation again in each frame.
      value={String(Number(held.position.toFixed(3)))}
      aria-label={name}
      aria-valuetext={`${held.valueText}: ${frame?.result}`}
      onFocus={pause}
      onPointerDown={pause}
      onInput={({ currentTarget }) => seek(currentTarget.valueAsNumber)}
      onKeyDown={(event) => {
        const direction = ARROW_STEPS[event.key];
        if (!direction || event.altKey || event.metaKey) return;
        event.preventDefault();
        seek(Math.round(position) + direction);
      }}
    />
  );
}

export function Stage({ layout, height, description, frame, playback }: Props) {
  const width = WIDTHS[layout];
  const positionOf = ({ x, y }: Point) => ({ left: percent(x, width), top: percent(y, height) });
  const trackOf = (track: Point & { readonly width: number }) => ({
    ...positionOf(track),
    '--track': percent(track.width, width),
  });
  const { picture, handles = [], scrubber, sliders = [] } = frame ?? {};
  const lastAction = useRef<string>();
  /** The second click of a double click must not reach another handle that has taken the place of the first. */
  const press = (action: string, clicks: number): void => {
    if (clicks > 1 && action !== lastAction.current) return;
    lastAction.current = action;
    playback.act(action);
  };
  return (
    <div class="live-stage" data-figure-layout={layout} style={{ '--ratio': `${width} / ${height}` }}>
      <Picture width={width} height={height} description={description}>
        {picture}
      </Picture>
      {scrubber && <TimeSlider scrubber={scrubber} playback={playback} style={trackOf(scrubber)} />}
      {sliders.map(({ action, values, value, name, valueText, ...track }) => (
        <input
          key={action}
          type="range"
          class="live-scrubber"
          style={trackOf(track)}
          min={0}
          max={values.length - 1}
          value={String(values.indexOf(value))}
          aria-label={name}
          aria-valuetext={valueText}
          onInput={({ currentTarget }) =>
            playback.slide?.(action, values[currentTarget.valueAsNumber] ?? value)
          }
        />
      ))}
      {handles.map(({ action, id = action, icon, name, label, labelSide = 'below', ...point }) => (
        <button
          key={id}
          type="button"
          class="live-handle"
          style={positionOf(point)}
          title={label ? undefined : name}
          aria-label={name}
          // A held key must not press the handle that takes the focus next.
          onKeyDown={(event) => event.repeat && event.key === 'Enter' && event.preventDefault()}
          onClick={({ detail }) => press(action, detail)}
        >
          <Icon icon={icon} />
          {label && <span data-side={labelSide}>{label}</span>}
        </button>
      ))}
    </div>
  );
}
