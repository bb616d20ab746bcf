/** Draws the quorum quiz question. After the answer, the marked cables break and each node collects the votes it sees. */
import type { ComponentChildren } from 'preact';
import { hasDeviceVote, hasQuorum, nodeName, tallyOf } from '#course/quiz/pictures/cluster-fate.ts';
import { networkOf, type Quorum, quorum, quorumTexts } from '#course/quiz/pictures/families/quorum.ts';
import { LanPath } from '../../../ui/drawings/cast/Cable.tsx';
import { type Box, between, type Point } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { QDevice } from '../../../ui/drawings/cast/QDevice.tsx';
import { NetworkSwitch, Server } from '../../../ui/drawings/cast/Server.tsx';
import { Vote } from '../../../ui/drawings/cast/Vote.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import type { Drawing, DrawingInput, FamilyDrawing } from '../drawing.ts';
import { MarkedCable, routeOf } from '../parts/MarkedCable.tsx';
import { around, STATE_COLOURS } from '../parts/ShopNode.tsx';

const DEVICE = { x: 222, y: 156 } as const;
/** The y coordinates for the upper and lower row: its nodes, the corners of their cables, its switch and the QDevice. */
const ROWS = {
  upper: { top: 6, port: 74, elbow: 93, socket: 110, hub: 121, device: 140 },
  lower: { top: 238, port: 238, elbow: 219, socket: 202, hub: 191, device: 172 },
} as const;

const rowOf = ({ upper }: Quorum, id: number): keyof typeof ROWS => (upper.includes(id) ? 'upper' : 'lower');
const flightAt = (time: number): number => eased(time, 0.7, 1.5);

function boxOf(facts: Quorum, id: number): Box {
  const row = rowOf(facts, id);
  const place = facts[row].indexOf(id) - (facts[row].length - 1) / 2;
  return { x: 111 + place * 106, y: ROWS[row].top, width: 98, height: 68 };
}

function Node({ facts, lang, time, id }: DrawingInput<Quorum> & { readonly id: number }): ComponentChildren {
  const network = networkOf(facts);
  const box = boxOf(facts, id);
  const { port, elbow, socket } = ROWS[rowOf(facts, id)];
  const from = box.x + box.width / 2;
  const to = 160 + Math.sign(from - 160) * 20;
  const route =
    from === to
      ? routeOf([from, port], [to, socket])
      : routeOf([from, port], [from, elbow], [to, elbow], [to, socket]);
  const isCounted = flightAt(time) === 1;
  const state = facts.off.includes(id) ? 'off' : isCounted && !hasQuorum(network, id) ? 'blocked' : 'on';
  const label = state === 'off' ? 'off' : isCounted ? 'sees' : 'vote';
  return (
    <>
      <MarkedCable route={route} cut={facts.cut.includes(id) ? eased(time, 0, 0.6) : undefined} />
      <Server {...box} name={nodeName(id)} state={state}>
        <Label x={box.width / 2} y={52} size={13} colour={label === 'vote' ? 'ink' : STATE_COLOURS[state]}>
          {quorumTexts(lang)(`label.${label}`, tallyOf(network, id))}
        </Label>
      </Server>
    </>
  );
}

function Votes({ facts, time }: DrawingInput<Quorum>): ComponentChildren {
  const network = networkOf(facts);
  const flight = flightAt(time);
  const scale = Math.min(0.9, 8 * flight * (1 - flight));
  const placeOf = (id: number): Point => ({ x: boxOf(facts, id).x + 49, y: boxOf(facts, id).y + 50 });
  const vote = (from: Point, id: number, kind: 'node' | 'qdevice'): ComponentChildren => (
    <Vote from={kind} {...between(from, placeOf(id), flight, 14)} scale={scale} />
  );
  return network.groups.flatMap((group) =>
    group.flatMap((id) => [
      ...group.map((other) => other !== id && vote(placeOf(other), id, 'node')),
      hasDeviceVote(network, id) && vote(DEVICE, id, 'qdevice'),
    ]),
  );
}

function draw(input: DrawingInput<Quorum>): Drawing {
  const { facts, lang, time } = input;
  const text = quorumTexts(lang);
  const ids = [...facts.upper, ...facts.lower];
  const isOff = facts.qdevice === 'off';
  return {
    height: 320,
    targets: Object.fromEntries(ids.map((id) => [nodeName(id), around(boxOf(facts, id))])),
    picture: (
      <>
        <MarkedCable
          route={routeOf([160, 132], [160, 180])}
          cut={facts.split ? eased(time, 0, 0.6) : undefined}
        />
        {ids.map((id) => (
          <Node key={id} {...input} id={id} />
        ))}
        {Object.entries(ROWS).map(([row, { hub, device }]) => (
          <g key={row}>
            {[row, 'both', 'off'].includes(facts.qdevice) && (
              <LanPath route={routeOf([200, hub], [DEVICE.x, hub], [DEVICE.x, device])} />
            )}
            <NetworkSwitch x={160} y={hub} />
          </g>
        ))}
        {facts.qdevice !== 'none' && (
          <>
            <QDevice {...DEVICE} scale={0.85} isOff={isOff} />
            <Label x={245} y={isOff ? 152 : 161} anchor="start">
              {text(isOff ? 'label.qdeviceOff' : 'label.qdevice')}
            </Label>
          </>
        )}
        <Label x={74} y={152} isBold opacity={flightAt(time)}>
          {text('label.needed', tallyOf(networkOf(facts), 1))}
        </Label>
        <Votes {...input} />
      </>
    ),
  };
}

export default { family: quorum, draw } satisfies FamilyDrawing<Quorum>;
