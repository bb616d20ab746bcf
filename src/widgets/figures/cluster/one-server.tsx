/** The shop before there is a cluster. The reader switches off its only server. */
import { Power } from 'lucide-preact';
import {
  Customers,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  liveFigureTexts,
  momentAt,
  nextOf,
  powerSwitchOf,
  Server,
  Shop,
  textsOfFigure,
  timeOf,
  WIDTHS,
} from '../authoring.ts';
import { configurationTexts } from './texts.ts';

const SHUTTER_S = 0.5;

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const [text, common] = [configurationTexts(lang), liveFigureTexts(lang)];
  // The handle's label needs room on the right.
  const middle = WIDTHS[layout] / 2 - 24;
  const server = { x: middle - 63, y: 46, width: 126, height: 126 };
  const off = timeOf(input, 'off');
  const state = time >= off ? 'off' : 'on';
  const powerSwitch: Handle = {
    action: 'off',
    ...powerSwitchOf(server),
    icon: Power,
    name: common('switchOff.name', { name: 'PMX1' }),
    label: common('switchOff'),
    labelSide: 'right',
  };
  return {
    picture: (
      <>
        <Customers x={middle} y={22} areTurnedAway={state === 'off'} />
        <Server {...server} name="PMX1" state={state} />
        <Shop x={middle} y={90} open={1 - eased(time, off, SHUTTER_S)} />
      </>
    ),
    result: text(`oneServer.${state}.result`),
    detail: text(`oneServer.${state}.detail`),
    handles: state === 'on' ? [powerSwitch] : [],
    nextStop: nextOf(time, [off + SHUTTER_S]),
  };
}

export const ONE_SERVER: Figure = {
  texts: textsOfFigure(configurationTexts, 'oneServer'),
  heights: { wide: 180, narrow: 180 },
  frame,
  stills: [momentAt(0), momentAt(1, { off: 0 })],
};
