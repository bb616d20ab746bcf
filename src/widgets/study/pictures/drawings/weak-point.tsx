/**
 * Draws the quiz question on single points of failure: two nodes with their wiring and the example VM, "the shop".
 * After the answer, the weak point fails, or the learner's choice if there is none. `3 - node` is the other node.
 */
import type { ComponentChildren } from 'preact';
import { fateOf, hostOf, tallyOf } from '#course/quiz/pictures/cluster-fate.ts';
import {
  losesDisk,
  type Part,
  situationOf,
  type WeakPoint,
  weakPoint,
  weakPointOf,
  weakPointTexts,
} from '#course/quiz/pictures/families/weak-point.ts';
import { Block } from '../../../ui/drawings/cast/Block.tsx';
import { Cable, LanPath } from '../../../ui/drawings/cast/Cable.tsx';
import { Customers } from '../../../ui/drawings/cast/Customer.tsx';
import { Disk } from '../../../ui/drawings/cast/Disk.tsx';
import type { Box } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { QDevice } from '../../../ui/drawings/cast/QDevice.tsx';
import { NetworkSwitch } from '../../../ui/drawings/cast/Server.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { DRAWING_WIDTH, type Drawing, type DrawingInput, type FamilyDrawing } from '../drawing.ts';
import { MarkedCable, routeOf } from '../parts/MarkedCable.tsx';
import { around, PHASES, ShopNode, stateAt } from '../parts/ShopNode.tsx';

interface Props extends DrawingInput<WeakPoint> {
  /** The part that fails in the animation. */
  readonly failing: Part | undefined;
}

/** The picture is symmetric, so positions are given for the side of PMX1. */
const sideX = (node: number, x: number): number => (node === 1 ? x : DRAWING_WIDTH - x);
const switchX = ({ lan }: WeakPoint, node: number): number => (lan === 'switches' ? sideX(node, 108) : 160);
const upsX = ({ ups }: WeakPoint, node: number): number => (ups === 'own' ? sideX(node, 134) : 160);

function boxAt(centre: number, y: number, width: number, height = 47): Box {
  return { x: centre - width / 2, y, width, height };
}

const nodeBox = (node: number): Box => boxAt(sideX(node, 62), 148, 114, 104);

function targetOf(facts: WeakPoint, part: Part): Box {
  const node = part.endsWith('2') ? 2 : 1;
  if (part === 'qdevice') return boxAt(262, 1, 110);
  if (part.startsWith('switch')) return boxAt(switchX(facts, node), 50, 84);
  if (part.startsWith('cable')) return boxAt(sideX(node, 46), 97, 68);
  if (part.startsWith('node')) return around(nodeBox(node));
  if (part.startsWith('link')) return boxAt(160, 148, 72, 50);
  return boxAt(part.startsWith('disk') ? sideX(node, 28) : upsX(facts, node), 257, 50);
}

/** From 0 to 1 as the part fails. Undefined while it works. */
function damageOf({ facts, failing, time }: Props, part: string): number | undefined {
  if (part === facts.broken) return 1;
  return part === failing && time > 0 ? eased(time, 0, 0.5) : undefined;
}

function Side(props: Props & { readonly node: number }): ComponentChildren {
  const { facts, lang, time, failing, node } = props;
  const text = weakPointTexts(lang);
  const x = (at: number): number => sideX(node, at);
  const [own, far, ups] = [switchX(facts, node), switchX(facts, 3 - node), upsX(facts, node)];
  const outwards = node === 1 ? -1 : 1;
  const socket = facts.lan === 'bond' ? x(144) : far + outwards * 16;
  const isSwitchDead = damageOf(props, `switch${node}`) !== undefined;
  const situation = situationOf(facts, failing);
  const moment = { situation, node, time, wasOff: facts.broken === `node${node}` };
  const role = moment.wasOff ? 'dead' : node === facts.shop ? 'ha' : (`replica.${facts.replica}` as const);
  const fate = time >= PHASES.count && fateOf(situation, node);
  const lacksVotes = fate === 'noQuorum' || fate === 'reset';
  return (
    <>
      <MarkedCable
        route={routeOf([x(32), 148], [x(32), 82], [own + outwards * 36, 82])}
        cut={damageOf(props, `cable${node}`)}
      />
      {facts.lan !== 'single' && (
        <Cable route={routeOf([x(96), 148], [x(96), 132], [socket, 110], [socket, 93])} />
      )}
      {(node === 1 || facts.lan === 'switches') && (
        <>
          {own !== 160 && <LanPath route={routeOf([160, 44], [x(138), 68])} />}
          {isSwitchDead ? (
            <Block x={own} y={82} width={72} height={22} state="lost" />
          ) : (
            <NetworkSwitch x={own} y={82} />
          )}
          <Label x={own} y={66} colour={isSwitchDead ? 'failed' : 'muted'}>
            Switch
          </Label>
        </>
      )}
      <Cable
        route={routeOf([x(108), 252], [x(108), 258], [ups + outwards * 8, 258], [ups + outwards * 8, 266])}
        weight={2}
        plugs="none"
      />
      {(node === 1 || facts.ups === 'own') && (
        <Block
          x={ups}
          y={281}
          width={40}
          height={28}
          state={damageOf(props, `ups${node}`) ? 'damaged' : 'old'}
        >
          {text('label.ups')}
        </Block>
      )}
      {[28, 78].slice(0, facts.disks).map((at, index) => (
        <g key={at}>
          <Cable route={routeOf([x(at), 252], [x(at), 268])} weight={2} plugs="none" />
          <Disk
            x={x(at) - 21}
            y={262}
            width={42}
            height={37}
            {...(index === 0 && damageOf(props, `disk${node}`) ? { state: 'broken' } : { label: 'Disk' })}
          />
        </g>
      ))}
      {facts.disks === 2 && (
        <>
          <path d={`M${x(53) - 36} 301v10h10m52 0h10v-10`} fill="none" stroke="var(--line-strong)" />
          <Label x={x(53)} y={316}>
            Mirror
          </Label>
        </>
      )}
      <Label x={x(60)} y={128} colour="muted">
        LAN
      </Label>
      <ShopNode {...nodeBox(node)} {...moment} scale={0.55} hasLostDisk={losesDisk(facts, failing)}>
        {facts.qdevice === `vm${node}` && (
          <QDevice x={97} y={58} scale={0.6} isOff={stateAt(moment) === 'off'} />
        )}
        <Label x={57} y={92} colour={lacksVotes || fate === 'noReplica' ? 'failed' : 'ink'}>
          {text(`label.${lacksVotes ? 'votes' : role}`, tallyOf(situation, node))}
        </Label>
      </ShopNode>
    </>
  );
}

function draw(input: DrawingInput<WeakPoint>): Drawing {
  const { facts, lang, time, chosen } = input;
  const text = weakPointTexts(lang);
  const weak = weakPointOf(facts);
  const failing = weak ?? facts.parts.find((part) => chosen.includes(part)) ?? facts.parts[0];
  const props = { ...input, failing };
  const isWaiting = hostOf(situationOf(facts, failing)) !== facts.shop && time < PHASES.start + 0.4;
  const isDeviceOff = damageOf(props, 'qdevice') !== undefined;
  return {
    height: 320,
    targets: Object.fromEntries(facts.parts.map((part) => [part, targetOf(facts, part)])),
    picture: (
      <>
        <Customers x={40} y={24} areTurnedAway={time >= PHASES.count && (weak !== undefined || isWaiting)} />
        <LanPath route={routeOf([78, 28], [160, 28], [160, facts.lan === 'switches' ? 44 : 52])} />
        <Label x={facts.links === 0 ? 138 : 160} y={18} colour="muted">
          {facts.links === 0 ? 'LAN + Corosync' : 'LAN'}
        </Label>
        {facts.qdevice === 'own' && <LanPath route={routeOf([160, 28], [210, 28])} />}
        {facts.qdevice === 'own' && <QDevice x={228} y={28} scale={0.7} isOff={isDeviceOff} />}
        <Label
          x={facts.qdevice === 'own' ? 278 : 262}
          y={facts.qdevice === 'own' && !isDeviceOff ? 33 : 20}
          colour={isDeviceOff ? 'failed' : 'muted'}
        >
          {text(`label.qdevice.${isDeviceOff ? 'off' : facts.qdevice}`)}
        </Label>
        {[179, 232].slice(0, facts.links).map((y, at) => (
          <g key={y}>
            <Label x={160} y={y - 11} colour="muted">
              Corosync
            </Label>
            <MarkedCable route={routeOf([119, y], [201, y])} cut={damageOf(props, `link${at + 1}`)} />
          </g>
        ))}
        <Label x={160} y={317} colour="muted">
          {text('label.bypass')}
        </Label>
        {facts.lan === 'switches' && <Cable route={routeOf([144, 82], [176, 82])} />}
        <Side {...props} node={1} />
        <Side {...props} node={2} />
      </>
    ),
  };
}

export default { family: weakPoint, draw } satisfies FamilyDrawing<WeakPoint>;
