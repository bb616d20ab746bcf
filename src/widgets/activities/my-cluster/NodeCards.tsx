/**
 * Shows a card for each node of the user's pasted cluster, with its guests and pools, and links that open a pool in
 * the capacity calculator or "Expand a ZFS pool".
 */

import { useMemo } from 'preact/hooks';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Guest, Pool } from '#my-cluster/inventory.ts';
import { poolText } from '#my-cluster/sentences/input-text.ts';
import { guestLabel, guestSummary } from '#my-cluster/sentences/names.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { GuestPill, NodeBox, QDeviceMark } from '../../ui/drawings/Node.tsx';
import { Status } from '../../ui/drawings/StatusIcon.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import type { PoolFragments } from './pool-links.ts';

const GUESTS_PER_NODE = 24;
/** The maximum number of guests shown in total, divided evenly among the nodes. */
const GUESTS_IN_ALL = 120;

const importPoolLinks = () => import('./pool-links.ts');

function PoolLine({
  pool,
  fragments,
}: {
  readonly pool: Pool;
  readonly fragments: PoolFragments | undefined;
}) {
  const lang = useLang();
  const text = myClusterTexts(lang);
  const links = fragments && [
    { label: text('pool.builder'), href: pagePath(lang, 'tools/vdev-builder') + fragments.calculator },
    { label: text('pool.expand'), href: pagePath(lang, 'tools/vdev-expansion') + fragments.expand },
  ];
  return (
    <p class="mc-pool">
      <b>{pool.name}</b> {poolText(text, pool)}
      <span class="mc-pool-links">
        {links?.map(({ label, href }) => (
          <a
            key={label}
            href={href}
            target="_blank"
            rel="noopener"
            aria-label={`${label}: ${text('poolOn', { pool: pool.name, node: pool.node })}`}
          >
            {label}
          </a>
        ))}
      </span>
    </p>
  );
}

function Guests({ guests, max }: { readonly guests: readonly Guest[]; readonly max: number }) {
  const text = myClusterTexts(useLang());
  if (guests.length === 0) return null;
  return (
    <ul class="plain-list mc-guests">
      {guests.slice(0, max).map((guest) => (
        <li key={guest.id}>
          <GuestPill>
            {guestLabel(guest)} <small>{guestSummary(text, guest)}</small>
          </GuestPill>
        </li>
      ))}
      {guests.length > max ? <li>{text('read.more', { count: guests.length - max })}</li> : null}
    </ul>
  );
}

interface Props {
  readonly cluster: Cluster;
  /** The pasted text. Without it, nothing shows whether the pool tool would accept a pool. */
  readonly source: string | undefined;
}

export function NodeCards({ cluster, source }: Props) {
  const { inventory, assumptions } = cluster;
  const lang = useLang();
  const text = myClusterTexts(lang);
  const shownPools = inventory.pools.filter(({ assumed }) => !assumed);
  const links = useModule(importPoolLinks, source !== undefined && shownPools.length > 0);
  const fragments = useMemo(
    () => (source === undefined ? new Map<Pool, PoolFragments>() : links?.poolFragments(source, cluster)),
    [links, source, inventory, assumptions.diskGb],
  );
  const guestsShown = Math.min(GUESTS_PER_NODE, Math.floor(GUESTS_IN_ALL / inventory.nodes.length));
  return (
    <>
      <ul class="plain-list mc-nodes">
        {inventory.nodes.map(({ name, addresses, isAssumed, isOffline }) => (
          <li key={name}>
            <NodeBox
              isOff={isOffline}
              head={
                <>
                  <b>{name}</b> <small>{isAssumed ? text('assumedMark') : addresses.join(', ')}</small>{' '}
                  {isOffline ? <Status tone="failed">{text('offlineMark')}</Status> : null}
                </>
              }
            >
              <Guests max={guestsShown} guests={inventory.guests.filter(({ node }) => node === name)} />
              {inventory.pools
                .filter(({ node }) => node === name)
                .map((pool) => (
                  <PoolLine key={pool.name} pool={pool} fragments={fragments?.get(pool)} />
                ))}
            </NodeBox>
          </li>
        ))}
        {assumptions.hasQdevice ? (
          <li class="mc-qdevice">
            <b>
              <QDeviceMark /> {text('failure.qdevice')}
            </b>{' '}
            <small>{inventory.hasQdevice ? inventory.qdeviceAddress : text('assumedMark')}</small>
          </li>
        ) : null}
      </ul>
      {fragments?.size ? <p class="mc-muted mc-screen">{text('pool.hint')}</p> : null}
      {fragments && fragments.size < shownPools.length ? (
        <p class="mc-muted mc-screen">
          {text(source === undefined ? 'pool.needsText' : 'pool.refused')}{' '}
          <a href={pagePath(lang, 'tools/vdev-expansion')} target="_blank" rel="noopener">
            {text('pool.tool')}
          </a>
          .
        </p>
      ) : null}
    </>
  );
}
