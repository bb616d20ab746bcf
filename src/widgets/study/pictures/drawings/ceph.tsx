/** Draws the Ceph quiz question. After the answer, a write is stored, a node fails, and copies and monitors are counted. */
import {
  type CephFacts,
  type CephFailure,
  type CephNode,
  ceph,
  cephNodesOf,
  cephNotes,
  cephTexts,
  failuresOf,
  wordingOf,
} from '#course/quiz/pictures/families/ceph.ts';
import { At } from '../../../ui/drawings/cast/At.tsx';
import { Block } from '../../../ui/drawings/cast/Block.tsx';
import { Disk } from '../../../ui/drawings/cast/Disk.tsx';
import type { Box } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { Server } from '../../../ui/drawings/cast/Server.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { DRAWING_WIDTH, type Drawing, type DrawingInput, type FamilyDrawing } from '../drawing.ts';

const CENTRE = DRAWING_WIDTH / 2;
const WIDTH = 96;
const TOP = 26;
const GAP = 16;
const OFF_AT = 1.3;

function draw({ facts, lang, time, chosen }: DrawingInput<CephFacts>): Drawing {
  const [text, wording, nodes] = [cephTexts(lang), wordingOf(facts), cephNodesOf(facts)];
  const [rule = '', ...notes] = cephNotes(facts, lang);
  const [columns, height] = [nodes.length === 4 ? 2 : 3, wording === 'full' ? 107 : 92];
  const boxOf = ({ name }: CephNode, margin = 0): Box => {
    const at = nodes.findIndex((node) => node.name === name);
    const row = Math.floor(at / columns);
    const offset = (at % columns) - (Math.min(columns, nodes.length - row * columns) - 1) / 2;
    const [x, y] = [CENTRE + offset * 106 - WIDTH / 2, TOP + row * (height + GAP)];
    return { x: x - margin, y: y - margin, width: WIDTH + 2 * margin, height: height + 2 * margin };
  };
  const foot = TOP + Math.ceil(nodes.length / columns) * (height + GAP);
  const failures = failuresOf(facts);
  // Plays a failure that stops the writes if there is one, and preferably one that the learner got wrong.
  const rank = ({ node, stops }: CephFailure): number =>
    2 * Number(stops) + Number(stops !== chosen.includes(node.name));
  const played = failures.reduce((best, one) => (rank(one) > rank(best) ? one : best));
  const { stops, values } = played;
  const isDown = (node: CephNode): boolean =>
    node.isOff || (node.name === played.node.name && time >= OFF_AT);
  // The copies shown are those of the data that the failure hits hardest.
  const kept = nodes.filter(({ name, isOff, disk }) => !isOff && disk === 'osd' && name !== values.node);
  const holders = [...kept.slice(0, values.copies), played.node].filter(({ disk }) => disk === 'osd');
  const stored = eased(time, 0.1, 0.7);
  const copy = { x: WIDTH / 2, y: height - 48 + 20 * stored, width: 76, height: 20, children: text('copy') };
  const servers = nodes.map((node) => {
    const state = isDown(node) ? 'off' : stops && time >= OFF_AT + 0.6 ? 'blocked' : 'on';
    const badge = node.isOff ? ({ tone: 'unknown', text: text('off') } as const) : undefined;
    const hasCopy = holders.some(({ name }) => name === node.name);
    // The copy covers the disk's label.
    const label = hasCopy && stored === 1 ? '' : text(`disk.${node.disk}.${wording}`);
    const disk = { x: 4, y: height - 51, width: WIDTH - 8, height: 39, label };
    return (
      <Server key={node.name} {...boxOf(node)} name={node.name} state={state} badge={badge}>
        <Label x={WIDTH / 2} y={50} isBold>
          {wording === 'full' && node.hasMonitor ? text('monitor') : ''}
        </Label>
        {node.disk !== 'none' && <Disk {...disk} state={node.disk === 'osd' ? 'present' : 'broken'} />}
        <Label x={WIDTH / 2} y={wording === 'full' ? 80 : 54} colour="muted">
          {node.disk === 'none' ? label : ''}
        </Label>
        {hasCopy && <Block {...copy} state={isDown(node) ? 'damaged' : 'new'} opacity={stored} />}
      </Server>
    );
  });
  const verdict = text(played.hasMajority ? 'majority' : 'minority');
  const findings = [
    [played.hasCopies, text.plural('count.copies', values.copies, values)],
    [played.hasMajority, text(`count.${wording}`, { ...values, verdict })],
    [!stops, text(stops ? 'write.hangs' : 'write.stored', values)],
  ] as const;
  const picture = (
    <>
      <Label x={CENTRE} y={14} isBold>
        {rule}
      </Label>
      <Label x={CENTRE} y={foot + 12} colour="muted" opacity={1 - eased(time, OFF_AT - 0.3, 0.3)}>
        {notes.join('\n')}
      </Label>
      {servers}
      {findings.map(([isGood, line], at) => (
        <At key={line} x={CENTRE} y={foot + 10 + at * 17} opacity={eased(time, OFF_AT + at * 0.4, 0.3)}>
          <Label x={0} y={0} colour={isGood ? 'healthy' : 'failed'} isBold={at === findings.length - 1}>
            {line}
          </Label>
        </At>
      ))}
    </>
  );
  const targets = Object.fromEntries(failures.map(({ node }) => [node.name, boxOf(node, 3.5)]));
  return { picture, height: foot + 48, targets };
}

export default { family: ceph, draw } satisfies FamilyDrawing<CephFacts>;
