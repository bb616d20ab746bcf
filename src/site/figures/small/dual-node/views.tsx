/** The figures on the parts of a dual-node cluster. */
import type { ComponentChildren } from 'preact';
import { formatPercent } from '../../../../availability/notation/percent.ts';
import { outcomeOf, type Setup } from '../../../../course/models/architecture/failure-points.ts';
import { nodeName } from '../../../../widgets/explorables/cluster/quorum/model.ts';
import { LevelMeter } from '../../../../widgets/ui/drawings/Meter.tsx';
import { Status } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import '../../../../widgets/ui/drawings/pool.css';
import { Caption } from '../cluster/Caption.tsx';
import {
  ClusterSketch,
  SketchDisk,
  type SketchLink,
  type SketchNode,
  shopGuest,
} from '../cluster/ClusterSketch.tsx';
import { clusterTexts } from '../cluster/texts.ts';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import './dual-node-figure.css';
import { dualNodeTexts } from './texts.ts';

const DUAL_NODE: Setup = {
  architecture: 'dual-node',
  hasSecondSwitch: false,
  hasSecondUps: false,
  qdevice: 'external',
  hasLinks: true,
  isLanBusy: false,
};
/** The share of a node's RAM that each of the two guests needs. */
const GUEST_RAM = 0.4;
const MAIL_VMID = 102;
const NAMES = { pool: 'tank', storage: 'vmdata' } as const;

function Nodes({ lang }: ViewProps) {
  const text = dualNodeTexts(lang);
  const guestFrom = (home: number) =>
    home === 1 ? shopGuest(lang) : { vmid: MAIL_VMID, name: text('nodes.mail') };
  const states = (['running', 'failed'] as const).map((state) => {
    const outcome = outcomeOf(DUAL_NODE, state === 'failed' ? ['node1'] : []);
    // A node's own guest stays in the first row.
    const guestsOn = (id: number) =>
      outcome.guests
        .filter(({ node }) => node === id)
        .sort((a, b) => Number(a.home !== id) - Number(b.home !== id));
    const ramOf = (id: number) => guestsOn(id).length * GUEST_RAM;
    const nodes = outcome.nodes.map(
      ({ id, state: nodeState }): SketchNode => ({
        name: nodeName(id),
        power: nodeState === 'off' ? 'failed' : 'on',
        guests: guestsOn(id).map(({ home }) => guestFrom(home)),
        content: nodeState !== 'off' && (
          <p class="dual-ram">
            RAM <b>{formatPercent(ramOf(id), lang)}</b>
            <LevelMeter share={ramOf(id)} />
          </p>
        ),
      }),
    );
    const share = formatPercent(ramOf(2), lang);
    return {
      label: text(`nodes.${state}.label`),
      picture: <ClusterSketch lang={lang} nodes={nodes} links={[{ label: 'Corosync' }]} guestRows={2} />,
      caption: (
        <Caption
          result={text(`nodes.${state}.result`, { share })}
          detail={text(`nodes.${state}.detail`, { share })}
        />
      ),
    };
  });
  return <SmallFigure id="dual-node-nodes" title={text('nodes.title')} states={states} />;
}

/** Both nodes with their pools: the shop and its disk on PMX1, and possibly its replica on PMX2. */
function nodesWithPools({ lang }: ViewProps, hasReplica: boolean): readonly SketchNode[] {
  const text = clusterTexts(lang);
  const inPool = (disk: ComponentChildren) => (
    <div class="draw-vdev">
      <p>
        {dualNodeTexts(lang)('pools.pool')} <b>{NAMES.pool}</b>
      </p>
      {disk}
    </div>
  );
  const copy = (
    <SketchDisk kind={hasReplica ? 'copy' : 'none'}>
      {text(hasReplica ? 'sketch.replica' : 'sketch.noDisk')}
    </SketchDisk>
  );
  return [
    {
      name: nodeName(1),
      guests: [shopGuest(lang)],
      content: inPool(<SketchDisk>{text('sketch.disk')}</SketchDisk>),
    },
    { name: nodeName(2), content: inPool(copy) },
  ];
}

function replicationLink({ lang }: ViewProps, isHidden: boolean): SketchLink {
  return { label: clusterTexts(lang)('sketch.replication'), arrow: 'right', isHidden };
}

function Pools({ lang }: ViewProps) {
  const text = dualNodeTexts(lang);
  const states = (['apart', 'replicated'] as const).map((state) => {
    const hasReplica = state === 'replicated';
    return {
      label: text(`pools.${state}.label`),
      picture: (
        <ClusterSketch
          lang={lang}
          nodes={nodesWithPools({ lang }, hasReplica)}
          links={[replicationLink({ lang }, !hasReplica)]}
        >
          <p class="dual-storage">
            {text('pools.storage')} <b>{NAMES.storage}</b>
          </p>
        </ClusterSketch>
      ),
      caption: (
        <Caption result={text(`pools.${state}.result`)} detail={text(`pools.${state}.detail`, NAMES)} />
      ),
    };
  });
  return <SmallFigure id="dual-node-pools" title={text('pools.title')} states={states} />;
}

/** What travels on a link: Corosync's small messages, followed by the backup's large packets. */
function Traffic({ messages = 0, packets = 0 }: { readonly messages?: number; readonly packets?: number }) {
  return (
    <span class="dual-traffic" aria-hidden="true" data-tone={packets > 0 ? 'degraded' : 'healthy'}>
      {Array.from({ length: messages + packets }, (_, at) => (
        <i key={at} class={at < messages ? 'dual-message' : 'dual-packet'} />
      ))}
    </span>
  );
}

function Networks({ lang }: ViewProps) {
  const text = dualNodeTexts(lang);
  const states = (['shared', 'separate'] as const).map((state) => {
    const hasLinks = state === 'separate';
    const { nodes } = outcomeOf({ ...DUAL_NODE, hasLinks, isLanBusy: true }, []);
    const isLate = nodes.some((node) => node.state !== 'up');
    const lanTraffic = isLate ? (
      <>
        <Traffic messages={3} packets={5} />
        <span class="dual-delay">
          <Status tone="degraded">{text('networks.delayed')}</Status>
        </span>
      </>
    ) : (
      <Traffic packets={7} />
    );
    const links = [
      { label: text('networks.lan'), traffic: lanTraffic },
      ...[1, 2].map((link) => ({
        label: `Corosync ${link}`,
        traffic: <Traffic messages={3} />,
        isHidden: !hasLinks,
      })),
      replicationLink({ lang }, !hasLinks),
    ];
    const qdevice = { note: text('networks.viaLan'), isHidden: !hasLinks };
    return {
      label: text(`networks.${state}.label`),
      picture: (
        <div class="dual-networks">
          <ClusterSketch lang={lang} nodes={nodesWithPools({ lang }, true)} links={links} qdevice={qdevice} />
        </div>
      ),
      caption: (
        <Caption
          result={text(isLate ? 'networks.late' : 'networks.onTime')}
          detail={text(`networks.${state}.detail`)}
        />
      ),
    };
  });
  return <SmallFigure id="dual-node-networks" title={text('networks.title')} states={states} />;
}

export const VIEWS: Views = { nodes: Nodes, pools: Pools, networks: Networks };
