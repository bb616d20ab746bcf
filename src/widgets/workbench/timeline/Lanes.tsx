/** A story drawn to scale: what each node was, and how long guests were away. The lists beside it say the same in words. */
import type { Texts } from '../../ui/frame/texts.ts';
import { clockText } from '../scene/clock-text.ts';
import { type Block, lanesOf, placeOf, type Stretch, ticksOf } from './lanes.ts';
import type { StoryView } from './story-view.ts';
import type { TimelineText } from './texts.ts';

interface Props {
  readonly text: Texts<TimelineText>;
  readonly story: StoryView;
  readonly stretch: Stretch;
  /** The moment that the scene shows; drawn as a line. */
  readonly shownMs?: number;
}

function LaneBlock({ text, block }: { readonly text: Texts<TimelineText>; readonly block: Block }) {
  const { state, left, width } = block;
  return (
    <span class={`lane-block lane-${state}`} style={{ left: `${left}%`, width: `${width}%` }}>
      <span>{text(state)}</span>
    </span>
  );
}

export function Lanes({ text, story, stretch, shownMs }: Props) {
  const { originMs, startMs, steps, outages } = story;
  const words = outages.map(({ label, span }) => `${label}: ${span}`).join('; ');
  return (
    <div
      class="lanes"
      role="img"
      aria-label={words === '' ? text('lanesQuiet') : text('lanes', { outages: words })}
    >
      {lanesOf(story, stretch).map(({ name, blocks }) => (
        <div key={name} class="lane">
          <span class="lane-name">{name}</span>
          <span class="lane-track">
            {blocks.map((block) => (
              <LaneBlock key={`${block.state}${block.left}`} text={text} block={block} />
            ))}
            {steps.map(({ key, atMs }) => (
              <i key={key} class="lane-step" style={{ left: `${placeOf(atMs, stretch)}%` }} />
            ))}
            {shownMs === undefined ? null : (
              <i class="lane-shown" style={{ left: `${placeOf(shownMs, stretch)}%` }} />
            )}
          </span>
        </div>
      ))}
      <div class="lane lane-ticks">
        <span />
        <span class="lane-track">
          {ticksOf(stretch.toMs - startMs).map((ms) => (
            <small key={ms} style={{ left: `${placeOf(startMs + ms, stretch)}%` }}>
              {`+${clockText(startMs - originMs + ms)}`}
            </small>
          ))}
        </span>
      </div>
    </div>
  );
}
