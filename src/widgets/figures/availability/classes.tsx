/** The talk's availability classes, and the downtime that each allows. */
import { slideClasses } from '#availability/classes.ts';
import { sharedTexts } from '../../ui/controls/texts.ts';
import {
  At,
  type Figure,
  type Frame,
  type FrameInput,
  formatHours,
  formatPercentExactly,
  Label,
  momentWith,
  SliderTrack,
  SQUARES_WIDTH,
  Squares,
  sliderValue,
  textsOfFigure,
} from '../authoring.ts';
import { availabilityTexts } from './texts.ts';

const MOST_HOURS = Math.ceil(Math.max(...slideClasses.map((row) => row.computedHoursPerYear)));

function ninesFrame(input: FrameInput): Frame {
  const { lang, layout } = input;
  const text = availabilityTexts(lang);
  const value = sliderValue(input, 'class') ?? 0;
  const row = slideClasses[value];
  if (!row) throw new Error(`There is no availability class ${value}.`);
  const values = {
    availability: formatPercentExactly(row.availability, lang),
    downtime: formatHours(row.computedHoursPerYear, lang),
  };
  const [figure, cells, track] =
    layout === 'wide'
      ? [
          { x: 150, y: 62 },
          { x: 300, y: 10 },
          { x: 130, y: 192, width: 340 },
        ]
      : [
          { x: 160, y: 30 },
          { x: 18, y: 68 },
          { x: 24, y: 250, width: 272 },
        ];
  const slider = {
    ...track,
    action: 'class',
    values: slideClasses.map((_, at) => at),
    value,
    name: sharedTexts(lang)(`class.${row.id}`),
    valueText: values.availability,
  };
  return {
    picture: (
      <>
        <At {...figure}>
          <Label x={0} y={0} size={28} isBold>
            {values.downtime}
          </Label>
          <Label x={0} y={22} colour="muted">
            {text('nines.allowed')}
          </Label>
        </At>
        <At {...cells}>
          <Squares count={MOST_HOURS} down={row.computedHoursPerYear} columns={11} />
          <Label x={SQUARES_WIDTH / 2} y={121} colour="muted">
            {text('nines.cell')}
          </Label>
        </At>
        <SliderTrack {...slider} />
      </>
    ),
    result: text('nines.result', values),
    detail: text(`nines.${row.id}`),
    sliders: [{ ...slider, name: text('nines.slider') }],
  };
}

export const NINES: Figure = {
  texts: textsOfFigure(availabilityTexts, 'nines'),
  heights: { wide: 216, narrow: 274 },
  frame: ninesFrame,
  stills: slideClasses.map((_, at) => momentWith({ class: at })),
};
