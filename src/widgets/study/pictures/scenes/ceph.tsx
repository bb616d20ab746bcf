/** A Ceph node loses power. The next write then reaches the disks, or has to wait. */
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
} from '../../../../course/quiz/pictures/families/ceph.ts';
import { At } from '../../../ui/drawings/cast/At.tsx';
import { Block } from '../../../ui/drawings/cast/Block.tsx';
import { Disk } from '../../../ui/drawings/cast/Disk.tsx';
import { type Box, between } from '../../../ui/drawings/cast/geometry.ts';
import { Badge, Label } from '../../../ui/drawings/cast/Label.tsx';
import { Server } from '../../../ui/drawings/cast/Server.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { type Drawing, SCENE_WIDTH, type Scene, type SceneInput } from '../scene.ts';

const CENTRE = SCENE_WIDTH / 2;
const WIDTH = 96;
const TOP = 34;
const GAP = 18;
const OFF_AT = 0.3;
const WRITE_AT = 1.2;

function draw({ facts, lang, time, chosen }: SceneInput<CephFacts>): Drawing {
  const [text, wording, nodes] = [cephTexts(lang), wordingOf(facts), cephNodesOf(facts)];
  const [rule = '', ...notes] = cephNotes(facts, lang);
  const [columns, height] = [nodes.length === 4 ? 2 : 3, wording === 'full' ? 107 : 92];
  const boxOf = ({ name }: CephNode): Box => {
    const at = nodes.findIndex((node) => node.name === name);
    const row = Math.floor(at / columns);
    const offset = (at % columns) - (Math.min(columns, nodes.length - row * columns) - 1) / 2;
    return { x: CENTRE + offset * 106 - WIDTH / 2, y: TOP + row * (height + GAP), width: WIDTH, height };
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
  const servers = nodes.map((node) => {
    const state = isDown(node) ? 'off' : stops && time >= WRITE_AT + 0.6 ? 'blocked' : 'on';
    const badge = node.isOff ? ({ tone: 'unknown', text: text('off') } as const) : undefined;
    const label = text(`disk.${node.disk}.${wording}`);
    const disk = { x: 7, y: height - 51, width: WIDTH - 14, height: 39, label };
    return (
      <Server key={node.name} {...boxOf(node)} name={node.name} state={state} badge={badge}>
        <Label x={WIDTH / 2} y={50} isBold>
          {wording === 'full' && node.hasMonitor ? text('monitor') : ''}
        </Label>
        {node.disk !== 'none' && <Disk {...disk} state={node.disk === 'osd' ? 'present' : 'broken'} />}
        <Label x={WIDTH / 2} y={height - 34} colour="muted">
          {node.disk === 'none' ? label : ''}
        </Label>
      </Server>
    );
  });
  // A write that cannot be stored sets off, and falls back.
  const way = eased(time, WRITE_AT, 0.9) - Number(stops) * eased(time, WRITE_AT + 0.3, 0.9);
  const writers = nodes.filter((node) => !isDown(node) && node.disk === 'osd').slice(0, values.copies);
  const writes = writers.map((node) => {
    const { x, y } = boxOf(node);
    const place = between({ x: CENTRE, y: 16 }, { x: x + WIDTH - 15, y: y + height - 44 }, way);
    return (
      <Block key={node.name} {...place} width={18} height={13} state="new" opacity={eased(time, 0.9, 0.3)} />
    );
  });
  const before = 1 - eased(time, OFF_AT, 0.4);
  const picture = (
    <>
      <Label x={CENTRE} y={20} opacity={before} isBold>
        {rule}
      </Label>
      <Label x={CENTRE} y={foot + 11} colour="muted" opacity={before}>
        {notes.join('\n')}
      </Label>
      {servers}
      {writes}
      <Badge x={CENTRE} y={16} tone={stops ? 'blocked' : 'healthy'} opacity={eased(time, 2.3, 0.3)}>
        {text(stops ? 'write.hangs' : 'write.stored', values)}
      </Badge>
      <At x={CENTRE} y={foot + 11} opacity={eased(time, 0.7, 0.3)}>
        <Label x={0} y={0} colour={played.hasCopies ? 'healthy' : 'failed'} isBold>
          {text.plural('count.copies', values.copies, values)}
        </Label>
        <Label x={0} y={17} colour={played.hasMajority ? 'healthy' : 'failed'} isBold>
          {text(`count.${wording}`, {
            ...values,
            verdict: text(played.hasMajority ? 'majority' : 'minority'),
          })}
        </Label>
      </At>
    </>
  );
  const targets = Object.fromEntries(failures.map(({ node }) => [node.name, boxOf(node)]));
  return { picture, height: foot + 36, targets };
}

export default { family: ceph, draw } satisfies Scene<CephFacts>;
