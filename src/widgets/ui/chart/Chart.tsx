/** An SVG line chart with axes and a grid. It is drawn at its real width, so its text keeps its size on a phone. */
import { type ScaleContinuousNumeric, scaleLinear } from 'd3-scale';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import './chart.css';

export interface Axis {
  readonly domain: readonly [number, number];
  readonly label: string;
  readonly format: (value: number) => string;
  /** The values at which to draw ticks. Defaults to as many round values as fit. */
  readonly ticks?: readonly number[];
}

type Point = readonly [x: number, y: number];

type Scale = ScaleContinuousNumeric<number, number>;

export interface Plot {
  readonly x: Scale;
  readonly y: Scale;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

interface Props {
  /** The chart's text alternative, for screen readers. */
  readonly description: string;
  readonly x: Axis;
  /** The y axis. Omit it for a timeline: `plot.y` then runs from 0 at the bottom to 1 at the top. */
  readonly y?: Axis;
  readonly height?: number;
  /** Width reserved on the left for the names of lanes. A narrow chart ignores it. */
  readonly nameWidth?: number;
  /** The points of a curve. */
  readonly line?: readonly Point[] | undefined;
  /** Further SVG marks, drawn below the line. */
  readonly children?: (plot: Plot) => ComponentChildren;
  /** Called with the x value under a click or drag. Offer a `Slider` for the keyboard too. */
  readonly onPick?: (x: number) => void;
}

const STATIC_WIDTH = 640;
const NARROW_WIDTH = 480;

function useWidth() {
  const ref = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(STATIC_WIDTH);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      if (entry?.contentRect.width) setWidth(Math.round(entry.contentRect.width));
    });
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return { ref, width };
}

function scaleOf(axis: Axis | undefined, range: readonly [number, number]): Scale {
  return scaleLinear(axis?.domain ?? [0, 1], range);
}

function pathOf(plot: Plot, points: readonly Point[]): string {
  const rounded = (pixels: number) => Math.round(pixels * 10) / 10;
  return `M${points.map(([x, y]) => `${rounded(plot.x(x))},${rounded(plot.y(y))}`).join('L')}`;
}

function Axes({ plot, x, y }: { readonly plot: Plot } & Pick<Props, 'x' | 'y'>) {
  const { left, right, top, bottom } = plot;
  const xTicks = x.ticks ?? plot.x.ticks(Math.max(2, (right - left) / 90));
  const yTicks = y ? (y.ticks ?? plot.y.ticks((bottom - top) / 45)) : [];
  return (
    <g class="chart-axes">
      {yTicks.map((tick) => (
        <g key={tick} transform={`translate(0 ${plot.y(tick)})`}>
          <line x1={left} x2={right} />
          <text x={left - 6} dy="0.32em" text-anchor="end">
            {y?.format(tick)}
          </text>
        </g>
      ))}
      {xTicks.map((tick) => (
        <g key={tick} transform={`translate(${plot.x(tick)} ${bottom})`}>
          <line y1={y ? 0 : top - bottom} y2={4} />
          <text y={19} text-anchor="middle">
            {x.format(tick)}
          </text>
        </g>
      ))}
      <line class="chart-base" x1={left} x2={right} y1={bottom} y2={bottom} />
      <text x={right} y={bottom + 38} text-anchor="end">
        {x.label}
      </text>
      {y && <text y={14}>{y.label}</text>}
    </g>
  );
}

export function Chart({ description, x, y, height = 220, nameWidth, line, children, onPick }: Props) {
  const { ref, width } = useWidth();
  const left = (width >= NARROW_WIDTH && nameWidth) || (y ? 58 : 24);
  const [right, top, bottom] = [width - 24, y ? 28 : 4, height - (x.label ? 44 : 24)];
  const plot = { x: scaleOf(x, [left, right]), y: scaleOf(y, [bottom, top]), left, right, top, bottom };
  const pick = (event: PointerEvent & { readonly currentTarget: SVGSVGElement }) => {
    if (!onPick || event.buttons !== 1) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const box = event.currentTarget.getBoundingClientRect();
    const at = ((event.clientX - box.left) * width) / box.width;
    onPick(plot.x.invert(Math.min(right, Math.max(left, at))));
  };
  return (
    <div class={onPick ? 'chart chart-pickable' : 'chart'} ref={ref}>
      <svg
        viewBox={`0 0 ${width} ${height}`}
        style={{ maxHeight: `${height}px` }}
        role="img"
        aria-label={description}
        onPointerDown={pick}
        onPointerMove={pick}
      >
        <Axes plot={plot} x={x} y={y} />
        {children?.(plot)}
        {line && <path class="chart-line" d={pathOf(plot, line)} stroke="var(--accent)" />}
      </svg>
    </div>
  );
}
