/** The reader sets the network's speed, and finds the one below which the rounds no longer shrink. */
import {
  type Figure,
  type Frame,
  type FrameInput,
  momentWith,
  SliderTrack,
  sliderValue,
} from '../authoring.ts';
import { FAST_GIGABITS, layoutOf, MigrationDrawing } from './migration.tsx';
import { amountText, timeText } from './RoundBars.tsx';
import { storyOf } from './story.ts';
import { migrationTexts } from './texts.ts';

const GIGABITS = [1, 1.3, 1.6, 1.8, 2, 2.5, 5, FAST_GIGABITS];
const NARROW_HEIGHT = layoutOf('narrow').height;
const TRACKS = {
  wide: { x: 234, y: 176, width: 132 },
  narrow: { x: 24, y: NARROW_HEIGHT + 44, width: 272 },
} as const;

function frame(input: FrameInput): Frame {
  const { lang, layout } = input;
  const text = migrationTexts(lang);
  const value = sliderValue(input, 'gigabits') ?? FAST_GIGABITS;
  const story = storyOf(value);
  const { bandwidthGiBPerS, dirtyGiBPerS } = story.spec;
  const slider = {
    ...TRACKS[layout],
    action: 'gigabits',
    values: GIGABITS,
    value,
    name: text('network.slider'),
    valueText: amountText(value, 'Gbit/s', lang),
  };
  const outcome = Number.isFinite(story.totalS) ? 'done' : 'endless';
  const values = {
    time: outcome === 'done' ? timeText(story.totalS, lang) : '',
    sent: amountText(bandwidthGiBPerS, 'GiB/s', lang),
    changed: amountText(dirtyGiBPerS, 'GiB/s', lang),
    shrinkage: amountText(100 * (1 - dirtyGiBPerS / bandwidthGiBPerS), '%', lang),
  };
  return {
    picture: (
      <>
        <MigrationDrawing input={input} story={story} elapsedS={story.end} />
        <SliderTrack {...slider} />
      </>
    ),
    result: text(`network.${outcome}.result`, values),
    detail: text(`network.${outcome}.detail`, values),
    sliders: [slider],
  };
}

export const NETWORK: Figure = {
  texts: (lang) => {
    const text = migrationTexts(lang);
    return { title: text('network.title'), ask: text('network.ask'), description: text('description') };
  },
  heights: { wide: layoutOf('wide').height, narrow: TRACKS.narrow.y + 24 },
  frame,
  stills: [momentWith({}), momentWith({ gigabits: 1 })],
};
