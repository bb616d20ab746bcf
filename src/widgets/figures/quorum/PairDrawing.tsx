/** Two nodes with their votes, the cable between them and, if the cluster has one, the QDevice above. */

import { Fragment } from 'preact';
import {
  BELOW_SHOP,
  type Box,
  Cable,
  eased,
  type FrameInput,
  Label,
  LabelledShop,
  type Lang,
  LanPath,
  type Layout,
  mix,
  type Point,
  QDevice,
  Server,
  type Tone,
  twoServers,
} from '../authoring.ts';
import { type Count, nodeName } from './count.ts';
import { type Change, currentCount, nodeLook, Recount } from './Recount.tsx';
import { quorumTexts } from './texts.ts';

/** The height of a server with a shop and a tray of votes. */
export const voterHeight = (layout: Layout): number => BELOW_SHOP[layout] + (layout === 'wide' ? 94 : 100);

export const trayOf = ({ x, y, width }: Box, layout: Layout): Point => ({
  x: x + width / 2,
  y: y + voterHeight(layout) - 56,
});

/** @param headroom the height of what stands above the servers */
export function pairLayout(layout: Layout, headroom: number) {
  const servers = twoServers(layout, headroom, voterHeight(layout));
  return {
    ...servers,
    cable: servers.cableAt(headroom + 96),
    qdevice: { x: servers.middle, y: 46 },
    height: headroom + voterHeight(layout) + 16,
  };
}

export interface ShopLook {
  readonly open: number;
  readonly status: string;
  readonly tone?: Tone | undefined;
}

interface Props {
  readonly input: FrameInput;
  readonly headroom: number;
  readonly change: Change;
  readonly shops: readonly [ShopLook, ShopLook];
}

/** Whom the QDevice votes for. If both nodes ask for its vote and PMX1 gets it, the reason is the lower ID. */
function ballotText(lang: Lang, { chosen, tallies }: Count): string {
  const text = quorumTexts(lang);
  const [first] = chosen;
  if (first === undefined) return 'QDevice';
  if (chosen.length > 1) return text('qdevice.forBoth');
  return text(first === 1 && tallies.size > 1 ? 'qdevice.tie' : 'qdevice.for', { node: nodeName(first) });
}

function QDeviceAbove({ input: { lang, layout }, headroom, change }: Props) {
  const text = quorumTexts(lang);
  const { left, right, qdevice } = pairLayout(layout, headroom);
  const isOff = change.after.situation.qdevice === 'off';
  const { chosen } = currentCount(change);
  return (
    <>
      {[left, right].map((server, at) => {
        const x = server.x + server.width * (at === 0 ? 0.15 : 0.85);
        const route = [{ x, y: headroom }, { x, y: qdevice.y }, qdevice] as const;
        return (
          <Fragment key={at}>
            <LanPath route={route} tone={!isOff && chosen.includes(at + 1) ? 'healthy' : 'unknown'} />
            <Label x={x} y={qdevice.y - 8} anchor={at === 0 ? 'start' : 'end'} colour="muted">
              {text('nodeId', { id: at + 1 })}
            </Label>
          </Fragment>
        );
      })}
      <QDevice {...qdevice} isOff={isOff} />
      <Label x={qdevice.x} y={16} isBold>
        {isOff ? text('qdevice.off') : ballotText(lang, currentCount(change))}
      </Label>
    </>
  );
}

export function PairDrawing(props: Props) {
  const { input, headroom, change, shops } = props;
  const { lang, layout } = input;
  const { left, right, cable, qdevice } = pairLayout(layout, headroom);
  const [before, after] = [change.before.situation, change.after.situation];
  return (
    <>
      {after.qdevice && <QDeviceAbove {...props} />}
      <Cable route={cable} cut={mix(before.isCut ? 1 : 0, after.isCut ? 1 : 0, eased(change.age, 0, 0.45))} />
      <Server {...left} name="PMX1" {...nodeLook(lang, change, 1)} />
      <Server {...right} name="PMX2" {...nodeLook(lang, change, 2)} />
      <LabelledShop layout={layout} server={left} {...shops[0]} />
      <LabelledShop layout={layout} server={right} {...shops[1]} />
      <Recount change={change} trays={[trayOf(left, layout), trayOf(right, layout)]} qdevice={qdevice} />
    </>
  );
}
