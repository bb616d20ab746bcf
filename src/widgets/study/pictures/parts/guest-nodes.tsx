/** Draws the quiz questions on reboots and N+1 capacity: nodes with their guests and free memory, of which one goes down. */
import {
  arrivalsOn,
  evacuationsOf,
  type Guest,
  type GuestFacts,
  type GuestNode,
  gibOf,
  nodesOf,
  votesOf,
} from '#course/quiz/pictures/families/guest-cluster.ts';
import {
  type GuestRules,
  guestFamily,
  guestTexts,
  showsVotes,
} from '#course/quiz/pictures/families/guest-family.ts';
import { At } from '../../../ui/drawings/cast/At.tsx';
import { Block, type BlockState } from '../../../ui/drawings/cast/Block.tsx';
import { type Box, between, type Point } from '../../../ui/drawings/cast/geometry.ts';
import { Badge, Label } from '../../../ui/drawings/cast/Label.tsx';
import { QDevice } from '../../../ui/drawings/cast/QDevice.tsx';
import { FACEPLATE_HEIGHT, Server } from '../../../ui/drawings/cast/Server.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { DRAWING_WIDTH, type Drawing, type DrawingInput, type FamilyDrawing } from '../drawing.ts';

const UNITS_PER_GIB = 2.7;
/** The space below the guests for the tag that marks the learner's answer. */
const FOOT = 12;

const heightOf = ({ guests, free, isOff }: GuestNode): number =>
  FACEPLATE_HEIGHT + 3 + (isOff ? 16 : gibOf(guests) + free) * UNITS_PER_GIB + FOOT;

function draw({ facts, lang, time, chosen }: DrawingInput<GuestFacts>, rules: GuestRules): Drawing {
  const [text, nodes, all] = [guestTexts(lang), nodesOf(facts), evacuationsOf(facts)];
  const { isQuorate, ...tally } = votesOf(facts);
  const hasVotes = showsVotes(facts);
  const floor = (hasVotes ? 42 : 12) + Math.max(...nodes.map(heightOf));
  // Four nodes need smaller letters.
  const [width, size, scale] = nodes.length > 3 ? [72, 13, 0.87] : [93, 14, 1];
  const xOf = ({ name }: GuestNode): number =>
    ((nodes.findIndex((one) => one.name === name) + 0.5) * DRAWING_WIDTH) / nodes.length;
  const boxOf = (node: GuestNode, margin = 0): Box => ({
    x: xOf(node) - width / 2 - margin,
    y: floor - heightOf(node) - margin,
    width: width + 2 * margin,
    height: heightOf(node) + 2 * margin,
  });
  const above = (node: GuestNode, below: readonly Guest[]): Point => ({
    x: xOf(node),
    y: floor - FOOT - gibOf(below) * UNITS_PER_GIB,
  });
  const block = (foot: Point, gib: number, lines: string, state: BlockState) => (
    <At x={foot.x} y={foot.y - (gib * UNITS_PER_GIB) / 2} opacity={Number(gib > 0)}>
      <Block x={0} y={0} width={width - 5} height={gib * UNITS_PER_GIB - 2.5} state={state} />
      <Label x={0} y={gib > 8 ? -4 : 4.5} size={size} colour={state === 'free' ? 'muted' : 'ink'}>
        {gib > 8 ? lines : lines.replace('\n', ' ')}
      </Label>
    </At>
  );

  const played = all.find(rules.decides) ?? all.find(({ node }) => chosen.includes(node.name)) ?? all[0];
  const moves = played?.moves ?? [];
  // For maintenance, the guests move before the node goes down. After a failure, they move afterwards.
  const [moveAt, offAt] = rules.id === 'maintenance' ? [0.1, 1.6] : [0.9, 0.2];
  const shareOf = (move: number): number => eased(time, moveAt + move * 0.25, 0.8);
  const arrived = moves.filter((_, at) => shareOf(at) > 0.8);
  const isDown = ({ name, isOff }: GuestNode): boolean =>
    isOff || (name === played?.node.name && time >= offAt);
  const isFenced = !isQuorate && time >= offAt + 0.5;
  const servers = nodes.map((node) => {
    const [{ height, ...box }, guests] = [boxOf(node), arrivalsOn(node, arrived)];
    const gib = isDown(node) ? 0 : node.free - gibOf(guests);
    const state = isDown(node) ? 'off' : isFenced ? 'fenced' : 'on';
    return (
      <>
        <At {...box} scale={scale}>
          <Server x={0} y={0} width={width / scale} height={height / scale} name={node.name} state={state} />
        </At>
        {block(above(node, [...node.guests, ...guests]), gib, text('block.free', { gib }), 'free')}
        <Badge x={xOf(node)} y={floor - 29} tone="unknown" opacity={Number(node.isOff)}>
          {text('off')}
        </Badge>
      </>
    );
  });
  // The guests that move are drawn last, so that they pass in front of the others.
  const layers = all.toSorted((a, b) => Number(a === played) - Number(b === played));
  const guests = layers.map(({ node }) =>
    node.guests.map((guest, at) => {
      const home = above(node, node.guests.slice(0, at));
      const move = moves.findIndex(([moved]) => moved === guest);
      const to = moves[move]?.[1];
      const goal = to ? above(to, [...to.guests, ...arrivalsOn(to, moves.slice(0, move))]) : home;
      const state = isFenced || (isDown(node) && !(to && shareOf(move) === 1)) ? 'damaged' : 'stored';
      const place = between(home, goal, shareOf(move), to ? 18 : 0);
      return block(place, guest.gib, text(`block.${guest.kind}`, { gib: guest.gib }), state);
    }),
  );
  const verdicts = all.map(({ node, verdict }) => {
    const place = { x: xOf(node), y: floor + 30, opacity: eased(time, 2.5, 0.4) };
    return (
      <Label key={node.name} {...place} size={size} colour={verdict === 'fine' ? 'healthy' : 'failed'} isBold>
        {text(verdict === 'room' || verdict === 'fine' ? `${rules.id}.${verdict}` : `verdict.${verdict}`)}
      </Label>
    );
  });
  const devices = ['usb', 'pci'].filter((kind) => facts.nodes.join().includes(kind)).join('/');
  const legend = devices ? [text('legend', { devices: devices.toUpperCase() })] : [];
  const picture = (
    <>
      <At x={0} y={18} opacity={Number(hasVotes)}>
        {facts.qdevice && <QDevice x={22} y={0} scale={0.7} isOff={facts.qdevice === 'off'} />}
        <Label x={facts.qdevice ? 42 : 8} y={5} anchor="start">
          {text(`qdevice.${facts.qdevice ?? 'none'}`)}
        </Label>
        <Badge x={230} y={0} tone={isQuorate ? 'healthy' : 'blocked'} opacity={eased(time, offAt, 0.3)}>
          {text('votes', tally)}
        </Badge>
      </At>
      {servers}
      {guests}
      <Label x={DRAWING_WIDTH / 2} y={floor + 30} colour="muted" opacity={1 - eased(time, 2.1, 0.4)}>
        {[text(`${rules.id}.note`), ...legend].join('\n')}
      </Label>
      {verdicts}
    </>
  );
  const targets = Object.fromEntries(all.map(({ node }) => [node.name, boxOf(node, 3.5)]));
  return { picture, height: floor + 54, targets };
}

export function guestDrawing(rules: GuestRules): FamilyDrawing<GuestFacts> {
  return { family: guestFamily(rules), draw: (input) => draw(input, rules) };
}
