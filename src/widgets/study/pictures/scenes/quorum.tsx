/** The marked cables part, and each node gathers the votes that it can still reach. */
import {
  hasDeviceVote,
  hasQuorum,
  nodeName,
  tallyOf,
} from '../../../../course/quiz/pictures/cluster-fate.ts';
import {
  networkOf,
  type Quorum,
  quorum,
  quorumTexts,
} from '../../../../course/quiz/pictures/families/quorum.ts';
import { between, type Point } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { Vote } from '../../../ui/drawings/cast/Vote.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { around, CLUSTER_HEIGHT, Cluster, DEVICE_PLACE, NODE_SIZE, nodeBox } from '../parts/Cluster.tsx';
import type { Drawing, Scene, SceneInput } from '../scene.ts';

function draw({ facts, lang, time }: SceneInput<Quorum>): Drawing {
  const text = quorumTexts(lang);
  const { upper, lower, off, qdevice } = facts;
  const network = networkOf(facts);
  const [cut, flight] = [eased(time, 0, 0.6), eased(time, 0.7, 1.5)];
  const places = [upper, lower].flatMap((ids, row) =>
    ids.map((id, at) => ({ id, box: nodeBox(row, at, ids.length) })),
  );
  const centres = new Map(places.map(({ id, box }) => [id, { x: box.x + box.width / 2, y: box.y + 50 }]));
  const nodeOf = (id: number) => {
    const isBlocked = flight === 1 && !hasQuorum(network, id);
    const state = off.includes(id) ? 'off' : isBlocked ? 'blocked' : 'on';
    const colour = ({ off: 'muted', blocked: 'blocked', on: flight === 1 ? 'healthy' : 'ink' } as const)[
      state
    ];
    const children = (
      <Label x={NODE_SIZE.width / 2} y={52} colour={colour} isBold={flight === 1}>
        {state === 'off'
          ? text('label.off')
          : text.plural('label.votes', flight === 1 ? tallyOf(network, id).votes : 1)}
      </Label>
    );
    return { name: nodeName(id), state, cut: facts.cut.includes(id) ? cut : undefined, children } as const;
  };
  const vote = (from: Point | undefined, to: Point | undefined, kind: 'node' | 'qdevice') =>
    from &&
    to &&
    from !== to && (
      <Vote from={kind} {...between(from, to, flight, 14)} scale={Math.min(0.9, 8 * flight * (1 - flight))} />
    );
  const device = {
    label: text(qdevice === 'off' ? 'label.qdeviceOff' : 'label.qdevice'),
    isOff: qdevice === 'off',
    reaches: [qdevice !== 'lower', qdevice !== 'upper'],
  };
  return {
    height: CLUSTER_HEIGHT,
    targets: Object.fromEntries(places.map(({ id, box }) => [nodeName(id), around(box)])),
    picture: (
      <>
        <Cluster
          rows={[upper.map(nodeOf), lower.map(nodeOf)]}
          cut={facts.split ? cut : undefined}
          qdevice={qdevice === 'none' ? undefined : device}
        />
        <Label x={62} y={152} isBold opacity={flight}>
          {text('label.needed', tallyOf(network, 1))}
        </Label>
        {network.groups.flatMap((group) =>
          group.flatMap((id) => [
            ...group.map((other) => vote(centres.get(other), centres.get(id), 'node')),
            hasDeviceVote(network, id) && vote(DEVICE_PLACE, centres.get(id), 'qdevice'),
          ]),
        )}
      </>
    ),
  };
}

export default { family: quorum, draw } satisfies Scene<Quorum>;
