/**
 * A compact cluster picture, shown beside the web interface. As in the full picture, the learner can fail and repair
 * its parts.
 */

import { clockText } from '#i18n/duration.ts';
import { QDeviceMark } from '../../ui/drawings/GuestMark.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { Building } from '../picture/Building.tsx';
import { type Controls, Part, PowerButton, StatusIcon } from '../picture/Part.tsx';
import { PictureFrame, type PictureProps } from '../picture/PictureFrame.tsx';
import { type ClusterSource, useClusterPicture } from '../picture/usePicture.ts';
import type { ClusterView, Item, NodeItem, Summary } from '../picture/view.ts';
import { workbenchTexts } from '../texts.ts';
import './small-picture.css';

const HOUR_MS = 3_600_000;

function SmallNode({ controls, node }: { readonly controls: Controls; readonly node: NodeItem }) {
  const guests = node.guests.filter(({ isReplica }) => !isReplica);
  return (
    <div
      class="draw-node small-node"
      data-node={node.label}
      data-tone={node.tone}
      data-power={node.isOn ? 'on' : 'off'}
    >
      <div class="draw-node-head">
        <Part controls={controls} item={node} class="small-name" details={node.votes ? [node.votes] : []}>
          <b>{node.label}</b>
        </Part>
        <PowerButton controls={controls} host={node} />
      </div>
      <div class="small-guests">
        {guests.map((guest) => (
          <Part key={guest.key} controls={controls} item={guest} class="small-guest">
            <Building guest={guest} />
            {guest.vmid}
          </Part>
        ))}
      </div>
    </div>
  );
}

interface NetworksProps extends Pick<ClusterView, 'nodes' | 'networks'> {
  readonly controls: Controls;
}

/** Shows each network's status and faulty cables. A node without any working cable gets one line instead. */
function SmallNetworks({ controls, nodes, networks }: NetworksProps) {
  const text = workbenchTexts(useLang());
  const cutOff = cutOffNodes({ nodes, networks });
  const link = (item: Item, label: string) => (
    <Part key={item.key} controls={controls} item={item} class="small-link">
      <StatusIcon />
      {label}
    </Part>
  );
  const networkLines = networks.map((network) => {
    const faulty = network.cables.filter(
      ({ tone, column }) => (tone === 'failed' || tone === 'degraded') && !cutOff.includes(column),
    );
    const tone = network.tone === 'healthy' && faulty.length > 0 ? 'degraded' : network.tone;
    return (
      <div key={network.key} class="small-network" data-tone={tone}>
        {link({ ...network, tone }, faulty.length > 0 ? `${network.label}:` : network.label)}
        {faulty.map((cable) => {
          const name = text('cableOf', { node: nodes[cable.column]?.label ?? '' });
          return link({ ...cable, name: `${network.label}, ${name}` }, name);
        })}
      </div>
    );
  });
  const status = text('allCablesCut');
  const nodeLines = nodes
    .filter((_, column) => cutOff.includes(column))
    .map((node) => (
      <div key={node.key} class="small-network" data-tone="failed">
        {link({ ...node, status, tone: 'failed' }, `${node.label}: ${status}`)}
      </div>
    ));
  return <>{[...networkLines, ...nodeLines]}</>;
}

/** Returns the columns of the nodes that have several cables, all of which have failed. */
export function cutOffNodes({ nodes, networks }: Pick<ClusterView, 'nodes' | 'networks'>): number[] {
  return [...nodes.keys()].filter((index) => {
    const own = networks.flatMap(({ cables }) => cables.filter(({ column }) => column === index));
    return own.length > 1 && own.every(({ tone }) => tone === 'failed');
  });
}

/**
 * Shows the counters for downtime and for data that is at risk or lost. The time of the last replication changes
 * constantly, so only the full picture shows it.
 */
function Counters({ summary }: { readonly summary: Summary }) {
  const counters = summary.counters.filter(({ id, ms }) => id !== 'replicated' && ms > 0);
  if (counters.length === 0) return null;
  return (
    <p class="small-counters">
      {counters.map(({ id, label, ms, tone }) => (
        <span key={id} data-counter={id} data-tone={tone}>
          {label} <b>{clockText(ms).replace(/^0/, '')}</b> {ms < HOUR_MS ? 'min' : 'h'}
        </span>
      ))}
    </p>
  );
}

export function SmallPicture(props: PictureProps & ClusterSource) {
  const { canFault = true, conceal } = props;
  const text = workbenchTexts(useLang());
  const picture = useClusterPicture(props);
  return (
    <section class="small-picture" aria-label={text('smallPicture')}>
      <PictureFrame kind="cluster" canFault={canFault} picture={picture}>
        {({ nodes, witnesses, networks, summary }, controls) => (
          <>
            <div class="small-nodes">
              {nodes.map((node) => (
                <SmallNode key={node.key} controls={controls} node={node} />
              ))}
            </div>
            <div class="small-links">
              {witnesses.map((witness) => (
                <Part key={witness.key} controls={controls} item={witness} class="small-link">
                  <QDeviceMark isStorage={witness.isStorage} />
                </Part>
              ))}
              <SmallNetworks controls={controls} nodes={nodes} networks={networks} />
            </div>
            {summary && !conceal ? <Counters summary={summary} /> : null}
          </>
        )}
      </PictureFrame>
    </section>
  );
}
