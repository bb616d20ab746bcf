/**
 * Charts a fault's consequences to scale: each node's state and the guests' downtime. The lists beside it give the
 * same as text.
 */

import { clockText } from '#i18n/duration.ts';
import type { Texts } from '#i18n/texts.ts';
import { Chart } from '../../ui/chart/Chart.tsx';
import { Lane } from '../../ui/chart/Lanes.tsx';
import { lanesOf, type TimeRange, ticksOf } from './lanes.ts';
import type { StoryView } from './story-view.ts';
import type { TimelineText } from './texts.ts';

/** The height of one lane, including the name above its bar. */
const ROW_HEIGHT = 40;
const BAR_HEIGHT = 22;

interface Props {
  readonly text: Texts<TimelineText>;
  readonly story: StoryView;
  readonly range: TimeRange;
  /** The moment that the scene shows; drawn as a line. */
  readonly shownMs?: number;
}

export function Lanes({ text, story, range: { fromMs, toMs }, shownMs }: Props) {
  const { originMs, startMs, steps, outages } = story;
  const outageSummary = outages.map(({ label, span }) => `${label}: ${span}`).join('; ');
  const lanes = lanesOf(story, text);
  return (
    <Chart
      description={outageSummary === '' ? text('lanesQuiet') : text('lanes', { outages: outageSummary })}
      x={{
        domain: [fromMs, toMs],
        ticks: ticksOf(toMs - startMs).map((ms) => startMs + ms),
        label: '',
        format: (atMs) => `+${clockText(atMs - originMs)}`,
      }}
      height={lanes.length * ROW_HEIGHT + 34}
    >
      {(plot) => {
        const x = (atMs: number) => plot.x(Math.min(Math.max(atMs, fromMs), toMs));
        return (
          <>
            {lanes.map(({ name, spans }, row) => (
              <g key={name} transform={`translate(0 ${(row + 1) * ROW_HEIGHT - BAR_HEIGHT})`}>
                <text class="lane-strong lane-halo" x={plot.left} y={-4}>
                  {name}
                </text>
                <Lane plot={plot} y={0} height={BAR_HEIGHT} spans={spans} />
              </g>
            ))}
            <path
              stroke="var(--muted)"
              d={steps.map(({ atMs }) => `M${x(atMs)} ${plot.bottom}v-7`).join('')}
            />
            {shownMs !== undefined && (
              <path stroke="var(--accent)" stroke-width={2} d={`M${x(shownMs)} ${plot.top}V${plot.bottom}`} />
            )}
          </>
        );
      }}
    </Chart>
  );
}
