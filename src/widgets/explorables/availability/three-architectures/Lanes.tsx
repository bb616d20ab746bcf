/**
 * Charts the outages and the data loss of the three architectures on one time axis. The result table gives the same
 * data as numbers.
 */
import { useState } from 'preact/hooks';
import { architectures } from '#course/three-architectures/architectures.ts';
import type { Timeline } from '#course/three-architectures/timeline.ts';
import {
  Chart,
  Checkbox,
  clockText,
  Lane,
  Legend,
  type Plot,
  type Span,
  useLang,
} from '../../../authoring.ts';
import { ticksOf, wholeAxis, zoomedAxisOf } from './axis.ts';
import type { TimeRange } from './result.ts';
import { summaryText } from './summary.ts';
import { comparisonTexts } from './texts.ts';
import type { ShownResults } from './useComparison.ts';

interface Props {
  readonly timeline: Timeline;
  readonly results: ShownResults;
}

const ROW = 38;
const NAME_WIDTH = 140;
const OUTAGE = { tone: 'failed', pattern: 'hatched' } as const;
const LOST = { tone: 'degraded', pattern: 'lined' } as const;

const spansOf = (ranges: readonly TimeRange[] = [], look: typeof OUTAGE | typeof LOST): Span[] =>
  ranges.map(({ sinceS, untilS }) => ({ from: sinceS, to: untilS, ...look }));

function Marks({ timeline, results, plot }: Props & { readonly plot: Plot }) {
  const lang = useLang();
  const hasNameColumn = plot.left >= NAME_WIDTH;
  const height = hasNameColumn ? 28 : 18;
  const faults = timeline.faults
    .map(({ atS }) => plot.x(atS))
    .filter((x) => x >= plot.left && x <= plot.right);
  return (
    <>
      {architectures.map((each, row) => {
        const name = comparisonTexts(lang)(`architecture.${each}`);
        const y = (row + 1) * ROW - height - 2;
        const spans: Span[] = [
          { from: 0, to: plot.x.invert(plot.right), tone: 'healthy' },
          ...spansOf(results[each]?.lost, LOST),
          ...spansOf(results[each]?.outages, OUTAGE),
        ];
        return (
          <g key={each}>
            {!hasNameColumn && (
              <text class="lane-strong lane-halo" x={plot.left} y={y - 4}>
                {name}
              </text>
            )}
            <Lane plot={plot} y={y} height={height} name={hasNameColumn ? name : undefined} spans={spans} />
            <path class="arena-fault" d={faults.map((x) => `M${x} ${y}v${height}`).join('')} />
          </g>
        );
      })}
    </>
  );
}

export function Lanes({ timeline, results }: Props) {
  const lang = useLang();
  const text = comparisonTexts(lang);
  const [isZoomed, setZoomed] = useState(false);
  const whole = wholeAxis(timeline, results);
  const excerpt = zoomedAxisOf(whole, results);
  const axis = (isZoomed && excerpt) || whole;
  return (
    <figure class="arena-lanes">
      <Chart
        description={text('lanes', { results: summaryText(lang, results) })}
        x={{
          domain: [axis.fromS, axis.fromS + axis.lengthS],
          ticks: ticksOf(axis),
          label: '',
          format: (atS) => clockText(1000 * atS),
        }}
        height={architectures.length * ROW + 26}
        nameWidth={NAME_WIDTH}
      >
        {(plot) => <Marks timeline={timeline} results={results} plot={plot} />}
      </Chart>
      <Legend
        entries={[
          { swatch: 'lane-hatched', tone: OUTAGE.tone, label: text('legend.outage') },
          { swatch: 'lane-lined', tone: LOST.tone, label: text('legend.lost') },
          { swatch: 'arena-fault', label: text('legend.fault') },
        ]}
      />
      {excerpt ? <Checkbox label={text('near')} value={isZoomed} onChange={setZoomed} /> : null}
    </figure>
  );
}
