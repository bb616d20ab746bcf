/** Draws the failover quiz question: the nodes, their LAN and the example VM ("the shop"), then the fault in time-lapse. */
import type { ComponentChildren } from 'preact';
import {
  deciderOf,
  fateOf,
  hasDeviceVote,
  hostOf,
  nodeIds,
  tallyOf,
} from '#course/quiz/pictures/cluster-fate.ts';
import {
  type Failover,
  failover,
  failoverTexts,
  optionId,
  priorityOf,
  situationOf,
} from '#course/quiz/pictures/families/failover.ts';
import { Heartbeats, LanPath } from '../../../ui/drawings/cast/Cable.tsx';
import { Customers } from '../../../ui/drawings/cast/Customer.tsx';
import { type Box, between } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { QDevice } from '../../../ui/drawings/cast/QDevice.tsx';
import { NetworkSwitch } from '../../../ui/drawings/cast/Server.tsx';
import { Stopwatch } from '../../../ui/drawings/cast/Timer.tsx';
import { Vote } from '../../../ui/drawings/cast/Vote.tsx';
import { eased, timeLapse } from '../../../ui/live-figure/time.ts';
import { type Drawing, type DrawingInput, EVENT_S, type FamilyDrawing } from '../drawing.ts';
import { FaultMark, MarkedCable, routeOf } from '../parts/MarkedCable.tsx';
import { around, PHASES, ShopNode, STATE_COLOURS, stateAt } from '../parts/ShopNode.tsx';

type Input = DrawingInput<Failover>;

const TOP = 112;
const DEVICE = { x: 268, y: 44 } as const;
/** Pairs of animation time and the seconds that the stopwatch shows then. */
const CLOCK = [
  [PHASES.fault, 0],
  [PHASES.count, 10],
  [PHASES.reset, 70],
  [PHASES.start, 150],
  [EVENT_S, 300],
] as const;

function boxOf({ next }: Failover, node: number): Box {
  const [width, pitch] = next ? [98, 106] : [114, 196];
  return { x: 5 + (node - 1) * pitch, y: TOP, width, height: 148 };
}

function Lan({ facts, lang, time }: Input): ComponentChildren {
  const text = failoverTexts(lang);
  const situation = situationOf(facts);
  const isDeviceOff = facts.qdevice === 'off' || (facts.fault === 'qdevice' && time >= PHASES.fault);
  const isServed = hostOf(situation) === facts.shop || (hostOf(situation) && time > PHASES.start + 0.4);
  const closesAt = situation.onLan.includes(facts.shop) ? PHASES.reset : PHASES.fault;
  return (
    <>
      <Label x={48} y={18} colour="muted">
        {text('label.customers')}
      </Label>
      <Customers x={48} y={44} areTurnedAway={!isServed && time >= closesAt} />
      <LanPath route={routeOf([86, 44], [118, 44])} />
      <Label x={facts.links === 'lan' ? 152 : 160} y={18} colour="muted">
        {facts.links === 'lan' ? 'LAN + Corosync' : 'LAN'}
      </Label>
      <NetworkSwitch x={160} y={44} width={84} />
      {facts.qdevice === 'none' ? (
        <Label x={DEVICE.x} y={40} colour="muted">
          {text('label.noQdevice')}
        </Label>
      ) : (
        <>
          <Label x={DEVICE.x} y={18} colour={isDeviceOff ? 'failed' : 'muted'}>
            {isDeviceOff ? text('label.qdeviceOff') : 'QDevice'}
          </Label>
          <LanPath route={routeOf([207, 44], [246, 44])} />
          <QDevice {...DEVICE} scale={0.9} isOff={isDeviceOff} />
          {facts.fault === 'qdevice' && !isDeviceOff && <FaultMark x={296} y={44} />}
        </>
      )}
    </>
  );
}

function Links({ facts: { links, fault }, time }: Input): ComponentChildren {
  const heights = { two: [162, 226], halved: [162, 226], one: [190], lan: [] }[links];
  return heights.map((y, at) => {
    const route = routeOf([119, y], [201, y]);
    const isHit = fault === 'isolate' || fault === 'links' || (fault === 'link' && at === 0);
    const cut = links === 'halved' && at === 1 ? 1 : isHit ? eased(time, 0, 0.5) : undefined;
    const isSilent = fault === 'power' && time >= PHASES.fault;
    return (
      <g key={y}>
        <Label x={160} y={y - 18} colour="muted">
          Corosync
        </Label>
        <MarkedCable route={route} cut={cut} />
        {cut === undefined && !isSilent && <Heartbeats route={route} time={time} />}
      </g>
    );
  });
}

function Node({ facts, lang, time, node }: Input & { readonly node: number }): ComponentChildren {
  const text = failoverTexts(lang);
  const box = boxOf(facts, node);
  const moment = { situation: situationOf(facts), node, time, wasOff: node === facts.off };
  const state = stateAt(moment);
  const middle = box.width / 2;
  const side = Math.sign(box.x + middle - 160);
  const fate = fateOf(moment.situation, node);
  const hasVote = time > PHASES.fault && hasDeviceVote(moment.situation, node);
  const isRanked = facts.next !== undefined && facts.ha;
  // What settles a tie: the priority in the HA rule, or for the QDevice the ID.
  const id = facts.qdevice === 'on' ? text('label.id', { node }) : '';
  const rank = isRanked ? text('label.priority', { priority: priorityOf(facts, node) }) : id;
  const lack = fateOf(moment.situation, deciderOf(moment.situation));
  const isMissed = time >= PHASES.start && lack === (node === facts.shop ? 'noHa' : 'noReplica');
  const isChosen = isRanked && (fate === 'takesOver' || fate === 'outranked') && time >= PHASES.reset;
  const isCounted = (state !== 'on' || time >= PHASES.count) && !isChosen;
  const role = node === facts.shop ? (`ha.${facts.ha}` as const) : (`replica.${facts.replica}` as const);
  return (
    <>
      {(facts.bond ? [7, -7] : [0]).map((shift, at) => {
        const from = box.x + middle + (side || 1) * shift;
        const [to, y] = [160 + side * 28 + (side || 1) * shift, 82 - shift];
        const route = side
          ? routeOf([from, TOP], [from, y], [to, y], [to, 55])
          : routeOf([from, TOP], [to, 55]);
        const isHit = node === facts.at && (facts.fault === 'isolate' || (facts.fault === 'lan' && at === 0));
        return <MarkedCable key={shift} route={route} cut={isHit ? eased(time, 0, 0.5) : undefined} />;
      })}
      <ShopNode {...box} {...moment} scale={0.85}>
        <Label x={middle} y={115} colour={isMissed ? 'failed' : 'ink'}>
          {text(`label.${state === 'fenced' ? 'reset' : role}`)}
        </Label>
        <Label x={middle} y={132} colour={isCounted ? STATE_COLOURS[state] : 'ink'}>
          {isCounted
            ? text(state === 'off' ? 'label.off' : 'label.votes', tallyOf(moment.situation, node))
            : rank}
        </Label>
        {fate === 'dead' && state === 'on' && <FaultMark x={box.width - 14} y={14} />}
      </ShopNode>
      {hasVote && (
        <Vote
          from="qdevice"
          scale={0.8}
          {...between(DEVICE, { x: box.x + 14, y: TOP - 12 }, eased(time, PHASES.fault, 0.7))}
        />
      )}
    </>
  );
}

function draw(input: Input): Drawing {
  const ids = nodeIds(input.facts.next ? 3 : 2);
  return {
    height: 304,
    targets: Object.fromEntries(
      ids.map((node) => [optionId(input.facts, node), around(boxOf(input.facts, node))]),
    ),
    picture: (
      <>
        <Lan {...input} />
        <Links {...input} />
        {ids.map((node) => (
          <Node key={node} {...input} node={node} />
        ))}
        <Stopwatch x={160} y={288} seconds={timeLapse(input.time, CLOCK)} />
      </>
    ),
  };
}

export default { family: failover, draw } satisfies FamilyDrawing<Failover>;
