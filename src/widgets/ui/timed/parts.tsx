/** The parts of a picture with two nodes and a time axis. */

import type { ComponentChildren } from 'preact';
import type { Axis, Plot } from '../chart/Chart.tsx';
import './timed.css';
import { Sign, type Tone } from '../drawings/Sign.tsx';

interface NodeProps {
  readonly name: string;
  /** What the guest is doing on this node. */
  readonly guest: string;
  readonly tone: Tone;
  readonly isDown?: boolean;
  readonly children: ComponentChildren;
}

export function NodeBox({ name, guest, tone, isDown, children }: NodeProps) {
  return (
    <div class="timed-node" data-down={isDown}>
      <div class="timed-name">
        <b>{name}</b>
        <span class="timed-guest" data-tone={tone}>
          <Sign /> {guest}
        </span>
      </div>
      {children}
    </div>
  );
}

interface CheckProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

export function Checkbox({ label, isOn, onChange }: CheckProps) {
  return (
    <label class="timed-check">
      <input
        type="checkbox"
        autocomplete="off"
        checked={isOn}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      {label}
    </label>
  );
}

/** A y axis without ticks. It leaves room for the names of the lanes. */
export const NO_SCALE: Axis = { domain: [0, 1], ticks: [], label: '', format: String };

/** Generous, because text is larger on a slide. */
const LETTER_WIDTH = 8;

/** The first of the labels that fits into `width`. */
export const fittingLabel = (labels: readonly string[], width: number) =>
  labels.find((label) => label.length * LETTER_WIDTH < width);

export interface Span {
  readonly from: number;
  readonly to: number;
  readonly tone: Tone;
  /** From long to short. */
  readonly labels?: readonly string[];
}

interface LaneProps {
  readonly plot: Plot;
  readonly y: number;
  readonly height?: number;
  readonly spans: readonly Span[];
}

/** A row of labelled bars, cut off at the edges of the plot. */
export function Lane({ plot, y, height = 24, spans }: LaneProps) {
  return (
    <g>
      {spans.map(({ from, to, tone, labels = [] }, index) => {
        const left = Math.max(plot.left, plot.x(from));
        const width = Math.min(plot.right, plot.x(to)) - left;
        return (
          width > 0 && (
            <g key={index} data-tone={tone}>
              <rect class="timed-bar" x={left} y={y} width={width} height={height} rx={3} />
              <text
                class="timed-halo"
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
    <g class="timed-cursor" data-tone={tone} transform={`translate(${x} ${top})`}>
      <line y2={bottom - top} />
      <circle r={8} />
      <path d="M-2-3.5-5 0l3 3.5M2-3.5 5 0 2 3.5" />
    </g>
  );
}
