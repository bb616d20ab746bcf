/** Marks for a chart with a time axis: lanes of bars, and cursors. */
import type { Tone } from '../drawings/StatusIcon.tsx';
import type { Axis, Plot } from './Chart.tsx';
import './lanes.css';

/** A y axis without ticks, which leaves space for the names of the lanes. */
export const NO_SCALE: Axis = { domain: [0, 1], ticks: [], label: '', format: String };

/** Estimated width of a character. It is generous, because text is larger on a slide. */
const LETTER_WIDTH = 8;
const PATTERN_WIDTH_MIN = 3;

/** The first of the labels that fits into `width`. */
export const fittingLabel = (labels: readonly string[], width: number) =>
  labels.find((label) => label.length * LETTER_WIDTH < width);

export interface Span {
  readonly from: number;
  readonly to: number;
  readonly tone: Tone;
  /** Alternative labels, longest first. The first that fits is shown. */
  readonly labels?: readonly string[];
  /** The bar's fill pattern. A patterned bar has a minimum width, so it stays visible however short it is. */
  readonly pattern?: 'hatched' | 'lined';
}

interface LaneProps {
  readonly plot: Plot;
  readonly y: number;
  readonly height?: number;
  readonly spans: readonly Span[];
  /** The lane's name, shown at the left edge. */
  readonly name?: string | undefined;
}

/** A row of labelled bars, cut off at the edges of the plot. */
export function Lane({ plot, y, height = 24, spans, name }: LaneProps) {
  return (
    <g>
      {name && (
        <text class="lane-strong" y={y + height / 2} dy="0.34em">
          {name}
        </text>
      )}
      {spans.map(({ from, to, tone, labels = [], pattern }, index) => {
        const left = Math.max(plot.left, plot.x(from));
        const width = Math.min(plot.right, plot.x(to)) - left;
        const box = { x: left, y, width: pattern ? Math.max(width, PATTERN_WIDTH_MIN) : width, height };
        return (
          width > 0 && (
            <g key={index} data-tone={tone}>
              {pattern && <rect class={`lane-${pattern}`} {...box} />}
              <rect class="lane-bar" {...box} rx={pattern ? 0 : 3} />
              <text
                class="lane-halo"
                x={left + width / 2}
                y={y + height / 2}
                dy="0.34em"
                text-anchor="middle"
              >
                {fittingLabel(labels, width)}
              </text>
            </g>
          )
        );
      })}
    </g>
  );
}

interface CursorProps {
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  readonly tone?: Tone;
}

/** A vertical line with a handle at its top. */
export function Cursor({ x, top, bottom, tone }: CursorProps) {
  return (
    <g class="lane-cursor" data-tone={tone} transform={`translate(${x} ${top})`}>
      <line y2={bottom - top} />
      <circle r={8} />
      <path d="M-2-3.5-5 0l3 3.5M2-3.5 5 0 2 3.5" />
    </g>
  );
}
