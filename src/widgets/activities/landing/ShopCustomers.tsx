/** The customers in front of the shop. A node without the shop keeps their place free, so that nothing shifts. */
import type de from '#content/i18n/cluster.de.json';
import { Customers } from '../../ui/drawings/cast/Customer.tsx';
import type { NodeItem } from '../../workbench/picture/view.ts';

export function ShopCustomers({ node, texts }: { readonly node: NodeItem; readonly texts: typeof de }) {
  const shop = node.guests.find(({ isShop }) => isShop);
  if (!shop) return <p class="failover-customers" />;
  const areTurnedAway = shop.open < 1 || shop.tone === 'failed' || shop.tone === 'blocked';
  return (
    <p class="failover-customers" data-tone={areTurnedAway ? 'failed' : undefined}>
      <svg viewBox="-34 -18 68 36" aria-hidden="true">
        <Customers x={0} y={0} areTurnedAway={areTurnedAway} />
      </svg>
      <span>{texts[areTurnedAway ? 'customers.turnedAway' : 'customers']}</span>
    </p>
  );
}
