/** One layout of a live figure's picture, with the controls that lie on it. */
import type { Point } from '../drawings/cast/geometry.ts';
import { Picture } from '../drawings/cast/Picture.tsx';
import { type Frame, type Layout, WIDTHS } from './figure.ts';
import type { Playback } from './usePlayback.ts';

interface Props {
  readonly layout: Layout;
  readonly height: number;
  readonly description: string;
  /** Undefined for the layout that the page hides. */
  readonly frame: Frame | undefined;
  readonly playback: Playback;
}

const percent = (part: number, whole: number): string => `${((part / whole) * 100).toFixed(2)}%`;

export function Stage({ layout, height, description, frame, playback }: Props) {
  const width = WIDTHS[layout];
  const positionOf = ({ x, y }: Point) => ({ left: percent(x, width), top: percent(y, height) });
  const { picture, handles = [], scrubber } = frame ?? {};
  return (
    <div class="live-stage" data-figure-layout={layout}>
      <Picture width={width} height={height} description={description}>
        {picture}
      </Picture>
      {scrubber && (
        <input
          type="range"
          class="live-scrubber"
          style={{ ...positionOf(scrubber), '--track': percent(scrubber.width, width) }}
          min={0}
          max={Math.round((scrubber.to - scrubber.from) / scrubber.step)}
          value={Math.round((playback.moment.time - scrubber.from) / scrubber.step)}
          aria-label={scrubber.name}
          aria-valuetext={scrubber.valueText}
          onFocus={() => playback.seek(playback.moment.time)}
          onInput={({ currentTarget }) =>
            playback.seek(scrubber.from + currentTarget.valueAsNumber * scrubber.step)
          }
        />
      )}
      {handles.map(({ action, id = action, icon: Icon, name, label, labelSide = 'below', ...point }) => (
        <button
          key={id}
          type="button"
          class="live-handle"
          style={positionOf(point)}
          title={label ? undefined : name}
          aria-label={name}
          onClick={() => playback.act(action)}
        >
          <Icon aria-hidden="true" />
          {label && <span data-side={labelSide}>{label}</span>}
        </button>
      ))}
    </div>
  );
}
