/** Draws one node of the cluster picture: its name and quorum state on top, then its guests, then its disks. */
import { ChevronDown } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { Building } from './Building.tsx';
import { type Controls, Part, PowerButton, StatusIcon } from './Part.tsx';
import { VoteTokens } from './VoteTokens.tsx';
import type { DiskGroup, GuestItem, NodeItem } from './view.ts';

const CHEVRON = <ChevronDown aria-hidden="true" />;

function Guest({ controls, guest }: { readonly controls: Controls; readonly guest: GuestItem }) {
  const { isReplica, ha } = guest;
  return (
    <Part
      controls={controls}
      item={guest}
      class={isReplica ? 'pic-guest pic-replica' : 'pic-guest'}
      isStatic={isReplica}
      details={ha ? [ha] : []}
    >
      <Building guest={guest} />
      <span class="pic-guest-text">
        <b>{guest.label}</b>{' '}
        <span class="pic-guest-status">
          <span>{guest.status}</span>
        </span>{' '}
        {ha && <span class="pic-ha">{ha}</span>}
      </span>
    </Part>
  );
}

function Disks({ controls, group }: { readonly controls: Controls; readonly group: DiskGroup }) {
  const { pool, label, disks } = group;
  return (
    <div class="pic-disks">
      {disks.map((disk) => (
        <Part key={disk.key} controls={controls} item={disk} class="pic-slab">
          <StatusIcon />
        </Part>
      ))}
      {pool ? (
        <Part controls={controls} item={pool} class="pic-disks-label">
          {label}{' '}
          {pool.tone !== 'healthy' && pool.tone !== 'unknown' && <b class="draw-status">{pool.status}</b>}
        </Part>
      ) : (
        <span class="pic-disks-label">{label}</span>
      )}
    </div>
  );
}

interface Props {
  readonly controls: Controls;
  readonly node: NodeItem;
  /** Stands below the guests. */
  readonly children?: ComponentChildren;
}

export function NodeBox({ controls, node, children }: Props) {
  return (
    <div
      class="draw-node pic-node"
      data-node={node.label}
      data-tone={node.tone}
      data-power={node.isOn ? 'on' : 'off'}
    >
      <div class="draw-node-head">
        <Part controls={controls} item={node} class="pic-node-name">
          <span>{node.label}</span>
          {controls.canFault && CHEVRON}
        </Part>
        <div class="draw-vents pic-power-room">
          <PowerButton controls={controls} host={node} />
        </div>
      </div>
      <div class="pic-node-status">
        <b class="draw-status">
          <StatusIcon /> {node.status}
        </b>{' '}
        {node.votes && <span>{node.votes}</span>}
        {node.tokens && <VoteTokens tokens={node.tokens} />}
      </div>
      <div class="pic-guests">
        {node.guests.length === 0 && <span class="pic-no-guests">{controls.text('guest.none')}</span>}
        {node.guests.map((guest) => (
          <Guest key={guest.key} controls={controls} guest={guest} />
        ))}
      </div>
      {children}
      <div class="pic-storage">
        {node.storage.map((group) => (
          <Disks key={group.label} controls={controls} group={group} />
        ))}
        {node.warnings.map((warning) => (
          <span key={warning} class="pic-warning">
            {warning}
          </span>
        ))}
      </div>
    </div>
  );
}
