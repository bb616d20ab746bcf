/** Draws a slider's name, value and track. The player lays the real control over it, and print shows only this. */
import { Label } from '../drawings/cast/Label.tsx';
import type { Slider } from './figure.ts';

export function SliderTrack({ x, y, width, values, value, name, valueText }: Slider) {
  const xOf = (at: number): number => x + (width * at) / (values.length - 1);
  return (
    <>
      <Label x={x - 6} y={y - 24} anchor="start" colour="muted">
        {name}
      </Label>
      <Label x={x + width + 6} y={y - 24} anchor="end" isBold>
        {valueText}
      </Label>
      <g stroke="var(--line-strong)">
        <path d={`M${x} ${y}h${width}`} stroke-width={4} />
        <path d={values.map((_, at) => `M${xOf(at)} ${y - 6}v12`).join('')} stroke-width={1.5} />
      </g>
      <circle cx={xOf(values.indexOf(value))} cy={y} r={8} fill="var(--ink)" />
    </>
  );
}
