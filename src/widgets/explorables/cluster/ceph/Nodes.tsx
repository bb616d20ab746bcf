/** The nodes with their monitors and OSDs. Each OSD shows the placement groups that it holds. */

import '../../../ui/drawings/cylinder.css';
import '../../../ui/drawings/disk.css';
import '../../../ui/drawings/handle.css';
import { type CephPart, type CephState, hostsOf, POOL_SIZE } from '#course/models/architecture/ceph-model.ts';
import type { GroupState } from '#simulator/ceph/groups.ts';
import type { Osd } from '#simulator/ceph/types.ts';
import { NodeBox, PowerButton, Status } from '../../../authoring.ts';
import type { CephTexts } from './texts.ts';

interface Props {
  readonly text: CephTexts;
  readonly nodes: number;
  readonly state: CephState;
  /** The PG being written to, and the OSDs that have stored the write. */
  readonly write?: { readonly group: GroupState; readonly stored: readonly number[] };
  /** Fails or repairs a host or OSD. If set, their names are rendered as buttons. */
  readonly toggle?: (part: CephPart) => void;
}

/** Returns a PG's id without the pool prefix, since there is only one pool. */
export const groupName = ({ id }: GroupState) => id.slice(id.indexOf('.') + 1);

function groupTone({ canServe, acting }: GroupState, { cluster }: CephState) {
  if (!canServe || cluster.quorum.length === 0) return 'blocked';
  return acting.length < POOL_SIZE ? 'degraded' : 'healthy';
}

function Name({
  text,
  state,
  toggle,
  part,
  name,
}: Props & { readonly part: CephPart; readonly name: string }) {
  if (!toggle) return <b>{name}</b>;
  return (
    <PowerButton
      class="draw-handle"
      aria-pressed={state.failed.includes(part)}
      aria-label={text('fail', { name })}
      onClick={() => toggle(part)}
    >
      {name}
    </PowerButton>
  );
}

function OsdBox(props: Props & { readonly osd: Osd }) {
  const { text, state, write, osd } = props;
  const isSilent = osd.silentSinceMs !== undefined;
  const role = write?.group.acting.indexOf(osd.id) ?? -1;
  const holds = (group: GroupState) => group.osds.some(({ id }) => id === osd.id);
  const names = state.groups.flatMap((group) => (holds(group) ? groupName(group) : []));
  const toneOf = (group: GroupState) => {
    if (!write) return isSilent ? 'unknown' : groupTone(group, state);
    return group === write.group && write.stored.includes(osd.id) ? 'healthy' : undefined;
  };
  const mapState = osd.isUp
    ? text(isSilent ? 'osd.silent' : 'osd.up')
    : text(osd.isIn ? 'osd.down' : 'osd.out');
  const roleName = role < 0 ? '' : text(role === 0 ? 'primary' : 'replica');
  return (
    <div
      class="draw-disk draw-cylinder cx-osd"
      data-tone={isSilent ? 'failed' : undefined}
      data-chosen={role >= 0}
    >
      <Name {...props} part={`osd${osd.id}`} name={`osd.${osd.id}`} />
      <span class="cx-role">{write ? roleName : mapState}</span>
      <span class="cx-groups" role="img" aria-label={text('holds', { groups: names.join(', ') || '–' })}>
        <small>PGs</small>
        {state.groups.map((group) => (
          <span
            key={group.id}
            data-held={holds(group)}
            data-chosen={group === write?.group}
            data-tone={holds(group) ? toneOf(group) : undefined}
          >
            {holds(group) && groupName(group)}
          </span>
        ))}
      </span>
    </div>
  );
}

export function Nodes(props: Props) {
  const { nodes, state } = props;
  const { monitors, quorum, osds } = state.cluster;
  return (
    <div class="cx-nodes">
      {hostsOf(nodes).map((host) => {
        const isOff = state.failed.includes(host);
        const monitorTone = quorum.includes(host) ? 'healthy' : 'blocked';
        const head = (
          <>
            <Name {...props} part={host} name={host} />
            {monitors.some((monitor) => monitor.host === host) && (
              <Status tone={isOff ? 'failed' : monitorTone}>MON</Status>
            )}
          </>
        );
        return (
          <NodeBox key={host} class="cx-node" head={head} tone={isOff ? 'failed' : undefined} isOff={isOff}>
            {osds
              .filter((osd) => osd.host === host)
              .map((osd) => (
                <OsdBox key={osd.id} {...props} osd={osd} />
              ))}
          </NodeBox>
        );
      })}
    </div>
  );
}
