/** Draws the connections between the nodes: the QDevice, the networks and replication. */
import './links.css';
import './two-nodes.css';
import { QDeviceMark } from '../../ui/drawings/GuestMark.tsx';
import { type Controls, Part, PowerButton, StatusIcon } from './Part.tsx';
import type { ClusterView, NetworkItem, WitnessItem } from './view.ts';

/** Draws a host that is not a cluster node (a QDevice or a storage server), with the QDevice's links to the nodes. */
function Witness({ controls, witness }: { readonly controls: Controls; readonly witness: WitnessItem }) {
  const half = witness.links.length / 2;
  const [left, right] = [witness.links.slice(0, half), witness.links.slice(half)].map((links) =>
    links.length === 0 ? 'none' : String(links.includes(true)),
  );
  return (
    <div class="pic-witness">
      <span class="pic-vote" data-linked={left} data-tone={witness.tone} />
      <Part controls={controls} item={witness} class="pic-witness-name">
        <QDeviceMark isStorage={witness.isStorage} />
        <span class="pic-witness-text">
          <b>{witness.label}</b> <span>{witness.status}</span>
        </span>
      </Part>
      <PowerButton controls={controls} host={witness} />
      <span class="pic-vote" data-linked={right} data-tone={witness.tone} />
    </div>
  );
}

interface NetworkProps {
  readonly controls: Controls;
  readonly network: NetworkItem;
  readonly lane: number;
}

function Network({ controls, network, lane }: NetworkProps) {
  return (
    <div class="pic-network" data-tone={network.tone} style={{ '--lane': lane }}>
      <Part controls={controls} item={network} class="pic-switch">
        <StatusIcon />
        <span>{network.label}</span>
      </Part>
      {network.cables.map((cable) => (
        <span
          key={cable.key}
          class="pic-port"
          data-unplugged={cable.isUnplugged}
          style={{ '--column': cable.column }}
        >
          <Part controls={controls} item={cable} class="pic-cable">
            <StatusIcon />
          </Part>
        </span>
      ))}
    </div>
  );
}

export function Links({ controls, view }: { readonly controls: Controls; readonly view: ClusterView }) {
  const { witnesses, networks, replication } = view;
  return (
    <div class="pic-links">
      <div class="pic-witnesses">
        {witnesses.map((witness) => (
          <Witness key={witness.key} controls={controls} witness={witness} />
        ))}
      </div>
      <div class="pic-networks" style={{ '--lanes': networks.length }}>
        {networks.map((network, lane) => (
          <Network key={network.key} controls={controls} network={network} lane={lane} />
        ))}
      </div>
      {replication && (
        <div
          class="draw-replication pic-replication"
          data-tone={replication.tone}
          data-to-first={replication.toFirst}
          data-to-second={replication.toSecond}
        >
          {replication.label}
        </div>
      )}
    </div>
  );
}
