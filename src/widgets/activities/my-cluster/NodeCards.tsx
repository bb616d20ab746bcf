/**
 * Shows a card for each node of the user's pasted cluster, with its guests and pools, and links that open a pool in
 * the capacity calculator or "Expand a ZFS pool".
 */

import type { Cluster } from '../../../my-cluster/assumptions.ts';
import type { Guest, Pool } from '../../../my-cluster/inventory.ts';
import { poolText } from '../../../my-cluster/sentences/input-text.ts';
import { guestLabel, guestSummary } from '../../../my-cluster/sentences/names.ts';
import { myClusterTexts } from '../../../my-cluster/sentences/texts.ts';
import { GuestPill, NodeBox, QDeviceMark } from '../../ui/drawings/Node.tsx';
import { Status } from '../../ui/drawings/StatusIcon.tsx';
import { encodeFields, fragmentTo } from '../../ui/frame/fragment.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { capacityFields, expandPoolFields } from './pool-links.ts';

const GUESTS_PER_NODE = 24;
/** The maximum number of guests shown in total, divided evenly among the nodes. */
const GUESTS_IN_ALL = 120;

function PoolLine({ pool, diskGb }: { readonly pool: Pool; readonly diskGb: number }) {
  const lang = useLang();
  const text = myClusterTexts(lang);
  const links = [
    {
      label: text('pool.builder'),
      href: pagePath(lang, 'tools/vdev-builder') + fragmentTo('vdev-builder', capacityFields(pool, diskGb)),
    },
    {
      label: text('pool.expand'),
      href: `${pagePath(lang, 'tools/vdev-expansion')}#?pool=${encodeFields(expandPoolFields(pool, diskGb))}`,
    },
  ];
  return (
    <p class="mc-pool">
      <b>{pool.name}</b> {poolText(text, pool)}
      <span class="mc-pool-links">
        {(pool.assumed ? [] : links).map(({ label, href }) => (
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

export function NodeCards({ cluster: { inventory, assumptions } }: { readonly cluster: Cluster }) {
  const text = myClusterTexts(useLang());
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
                  <PoolLine key={pool.name} pool={pool} diskGb={assumptions.diskGb} />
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
      {inventory.pools.some(({ assumed }) => !assumed) ? (
        <p class="mc-muted mc-screen">{text('pool.hint')}</p>
      ) : null}
    </>
  );
}
