/** Outages and lost records of the three worlds on one time axis. The table beside it says the same in numbers. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { architectures } from '../../../../course/worlds/architectures.ts';
import type { Timeline } from '../../../../course/worlds/timeline.ts';
import type { Lang } from '../../../ui/frame/texts.ts';
import { clockText } from '../../../workbench/scene/clock-text.ts';
import { excerptOf, marksOf, wholeAxis } from './axis.ts';
import { happened } from './happened.ts';
import type { Stretch } from './result.ts';
import { arenaTexts } from './texts.ts';
import type { ShownResults } from './useArena.ts';

interface Props {
  readonly lang: Lang;
  readonly timeline: Timeline;
  readonly results: ShownResults;
}

export function Lanes({ lang, timeline, results }: Props) {
  const text = arenaTexts(lang);
  const [isNear, setNear] = useState(false);
  const whole = wholeAxis(timeline, results);
  const excerpt = excerptOf(whole, results);
  const axis = (isNear && excerpt) || whole;
  const place = (atS: number) => `${(100 * (atS - axis.fromS)) / axis.lengthS}%`;
  const span = ({ sinceS, untilS }: Stretch): JSX.CSSProperties => ({
    insetInlineStart: place(sinceS),
    inlineSize: `${(100 * (untilS - sinceS)) / axis.lengthS}%`,
  });
  return (
    <figure class="arena-lanes">
      <div role="img" aria-label={text('lanes', { results: happened(lang, results) })}>
        {architectures.map((each) => (
          <div key={each} class="arena-lane">
            <span>{text(`architecture.${each}`)}</span>
            <div class="arena-track">
              {results[each]?.lost.map((lost) => (
                <i key={lost.sinceS} class="arena-lost" style={span(lost)} />
              ))}
              {results[each]?.outages.map((outage) => (
                <i key={outage.sinceS} class="arena-outage" style={span(outage)} />
              ))}
              {timeline.faults.map(({ kind, atS }) => (
                <i key={`${kind} ${atS}`} class="arena-fault" style={{ insetInlineStart: place(atS) }} />
              ))}
            </div>
          </div>
        ))}
        <div class="arena-lane arena-axis">
          <span />
          <div>
            {marksOf(axis).map((atS) => (
              <span key={atS} style={{ insetInlineStart: place(atS) }}>
                {clockText(1000 * atS)}
              </span>
            ))}
          </div>
        </div>
      </div>
      <figcaption>
        {(['outage', 'lost', 'fault'] as const).map((sign) => (
          <span key={sign}>
            <i class={`arena-${sign}`} aria-hidden="true" /> {text(`legend.${sign}`)}
          </span>
        ))}
      </figcaption>
      {excerpt ? (
        <label class="arena-near">
          <input type="checkbox" checked={isNear} onChange={() => setNear(!isNear)} /> {text('near')}
        </label>
      ) : null}
    </figure>
  );
}
