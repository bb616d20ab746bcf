/** The shop before there is a cluster. The reader switches off its only server. */
import { Power } from 'lucide-preact';
import {
  Customers,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  Label,
  LabelledShop,
  liveFigureTexts,
  momentAt,
  nextOf,
  powerSwitchOf,
  Server,
  textsOfFigure,
  timeOf,
  twoServers,
} from '../authoring.ts';
import { configurationTexts } from './texts.ts';

const SHUTTER_S = 0.5;

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const [text, common] = [configurationTexts(lang), liveFigureTexts(lang)];
  const { left, middle } = twoServers(layout, 50, 136);
  // The handle's label needs room on the right.
  const server = { ...left, x: middle - 24 - left.width / 2 };
  const off = timeOf(input, 'off');
  const isOff = time >= off;
  const state = isOff ? 'off' : 'on';
  const open = 1 - eased(time, off, SHUTTER_S);
  const status = common(isOff ? 'shop.closed' : 'shop.open');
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
        <Customers x={server.x + 40} y={26} areTurnedAway={isOff} />
        <Label x={server.x + 80} y={isOff ? 22 : 32} anchor="start" colour={isOff ? 'failed' : 'muted'}>
          {common(isOff ? 'customers.turnedAway' : 'customers')}
        </Label>
        <Server {...server} name="PMX1" state={state} />
        <LabelledShop layout={layout} server={server} open={open} status={status} />
      </>
    ),
    result: text(`oneServer.${state}.result`),
    detail: text(`oneServer.${state}.detail`),
    handles: isOff ? [] : [powerSwitch],
    nextStop: nextOf(time, [off + SHUTTER_S]),
  };
}

export const ONE_SERVER: Figure = {
  texts: textsOfFigure(configurationTexts, 'oneServer'),
  heights: { wide: 194, narrow: 194 },
  frame,
  stills: [momentAt(0), momentAt(1, { off: 0 })],
};
