/** The parts of a timeline: an axis with its minutes, and bars that fill as time passes. */
import { At, Label, mix, rounded, type Tone } from '../authoring.ts';

export const BAR_HEIGHT = 24;

export interface Axis {
  readonly left: number;
  readonly right: number;
  readonly fromS: number;
  readonly toS: number;
}

export const xOf = ({ left, right, fromS, toS }: Axis, seconds: number): number =>
  rounded(mix(left, right, (seconds - fromS) / (toS - fromS)));

interface BarProps {
  readonly axis: Axis;
  readonly y: number;
  readonly fromS: number;
  readonly toS: number;
  /** The bar is filled up to here. */
  readonly nowS?: number;
  readonly tone: Tone;
  readonly opacity?: number;
  readonly children?: string;
}

export function Bar({ axis, y, fromS, toS, nowS = toS, tone, opacity, children }: BarProps) {
  const x = xOf(axis, fromS);
  const widthUntil = (seconds: number) => rounded(xOf(axis, Math.max(fromS, Math.min(seconds, toS))) - x);
  const shape = { height: BAR_HEIGHT, rx: 4 };
  return (
    <At x={x} y={y} tone={tone} opacity={opacity}>
      <rect {...shape} width={widthUntil(toS)} fill="var(--panel)" />
      <rect {...shape} width={widthUntil(nowS)} fill="var(--tone)" opacity={0.28} />
      <rect {...shape} width={widthUntil(toS)} fill="none" stroke="var(--tone)" stroke-width={1.2} />
      {children && (
        <Label x={widthUntil(toS) / 2} y={17}>
          {children}
        </Label>
      )}
    </At>
  );
}

interface TrackProps {
  readonly axis: Axis;
  readonly y: number;
  /** The downtime so far, which is drawn in red. */
  readonly downS: number;
}

/** The axis from the outage on. Its labels reach 32 units below it, which leaves room for a slider's thumb. */
export function Track({ axis, y, downS }: TrackProps) {
  const minutes = Array.from({ length: Math.floor(axis.toS / 60) + 1 }, (_, minute) => minute);
  const lineUntil = (seconds: number) => `M${xOf(axis, 0)} ${y}H${xOf(axis, seconds)}`;
  const ticks = minutes.map((minute) => `M${xOf(axis, minute * 60)} ${y}v9`).join('');
  return (
    <>
      <path d={lineUntil(axis.toS) + ticks} fill="none" stroke="var(--line-strong)" stroke-width={1.5} />
      {downS > 0 && <path d={lineUntil(downS)} stroke="var(--failed)" stroke-width={5} />}
      {minutes.map((minute) => (
        <Label key={minute} x={Math.min(xOf(axis, minute * 60), axis.right - 8)} y={y + 29} colour="muted">
          {minute === 0 ? '0' : `${minute}\u00a0min`}
        </Label>
      ))}
    </>
  );
}
