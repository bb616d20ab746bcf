/** The landing page's cluster: one click cuts the power, and the guest fails over in time-lapse. */
import { useComputed } from '@preact/signals';
import { RotateCcw } from 'lucide-preact';
import { useEffect, useState } from 'preact/hooks';
import type de from '#content/i18n/cluster.de.json';
import { clockText } from '#i18n/duration.ts';
import { fillPlaceholders } from '#i18n/placeholders.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { ClusterPicture } from '../../workbench/picture/ClusterPicture.tsx';
import { loadModel } from '../../workbench/picture/usePicture.ts';
import type { ClusterView, NodeItem } from '../../workbench/picture/view.ts';
import { runPageClock } from '../../workbench/scene/page-clock.ts';
import './failover.css';
import { Customers } from '../../ui/drawings/cast/Customer.tsx';
import { FailoverRun, SPEED } from './failover-run.ts';

/** The customers in front of the shop. A node without the shop keeps their place free, so that nothing shifts. */
function ShopCustomers({ node, texts }: { readonly node: NodeItem; readonly texts: typeof de }) {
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

interface Props {
  readonly texts: typeof de;
  /** The picture's initial state, rendered on the server. */
  readonly initial: ClusterView;
  readonly tourHref: string;
}

function Failover({ texts, initial, tourHref }: Props) {
  const [run] = useState(() => new FailoverRun());
  const [isLoading, setLoading] = useState(false);
  const phase = run.phase.value;
  // Rounded like the downtime counter, so that both stop at the same second.
  const clock = useComputed(() => clockText(Math.round(run.nowMs.value / 1000) * 1000));
  useEffect(() => {
    if (phase !== 'running') return undefined;
    return runPageClock((realMs) => {
      run.tick(realMs);
      return false;
    });
  }, [phase]);

  const fault = run.nextFault ?? { kind: 'power-off', host: initial.nodes[0]?.label ?? '' };
  const isUnderWay = phase === 'running' || phase === 'paused';
  const load = () => Promise.all([run.wake(), loadModel()]);
  const onClick = async () => {
    if (isUnderWay) run.phase.value = phase === 'running' ? 'paused' : 'running';
    if (isUnderWay || isLoading) return;
    setLoading(!run.world);
    await load();
    setLoading(false);
    run.apply({ kind: 'hardware.fault', fault });
  };
  const label = isUnderWay
    ? texts[`button.${phase}`]
    : fillPlaceholders(texts[`button.${fault.kind}`], fault);
  return (
    <section
      id="living-cluster"
      class="failover"
      data-phase={phase}
      aria-label={texts.title}
      onPointerEnter={load}
      onFocusIn={load}
    >
      <div class="failover-head">
        <span>{texts.title}</span>
        <span>
          {fillPlaceholders(texts.speed, { speed: SPEED })} <b role="timer">{clock}</b>
        </span>
      </div>
      <div class="failover-actions">
        <Button class="failover-run" onClick={onClick}>
          {isLoading ? texts.loading : label}
        </Button>
        {phase === 'ready' ? <span>{texts.invitation}</span> : <a href={tourHref}>{texts.why}</a>}
        <Button isQuiet aria-label={texts.reset} title={texts.reset} onClick={() => run.reset()}>
          <RotateCcw size={18} aria-hidden="true" />
        </Button>
      </div>
      <div class="failover-picture">
        <ClusterPicture
          scene={run}
          initial={initial}
          belowGuests={(node) => <ShopCustomers node={node} texts={texts} />}
        />
      </div>
    </section>
  );
}

export default withErrorBoundary(Failover);
