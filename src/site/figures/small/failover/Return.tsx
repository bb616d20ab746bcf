/** The orders on both copies of the shop's disk, before and after the failed node returns. */
import type { Lang } from '../../../../i18n/language.ts';
import { StatusIcon } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { ClusterSketch, SketchDisk, type SketchNode, shopGuest } from '../cluster/ClusterSketch.tsx';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps } from '../view.ts';
import './failover-figure.css';
import { ORDERS } from './orders.ts';
import { failoverTexts } from './texts.ts';

type Order = (typeof ORDERS)[number];
/** `stranded`: only this disk has the order. `lost`: replication has overwritten it. */
type Slot = 'stored' | 'stranded' | 'lost' | 'empty';

const onSurvivor = ({ isOnSurvivor }: Order): Slot => (isOnSurvivor ? 'stored' : 'empty');

function onFailedNode({ isOnFailedNode, isOnSurvivor }: Order, isBack: boolean): Slot {
  if (isBack) return isOnSurvivor ? 'stored' : 'lost';
  if (!isOnFailedNode) return 'empty';
  return isOnSurvivor ? 'stored' : 'stranded';
}

const TONES = { stored: undefined, empty: undefined, stranded: 'degraded', lost: 'failed' } as const;

function Orders({ lang, slotOf }: { readonly lang: Lang; readonly slotOf: (order: Order) => Slot }) {
  const text = failoverTexts(lang);
  return (
    <SketchDisk kind="copy">
      {text('orders')}
      <span class="failover-orders">
        {ORDERS.map((order) => {
          const slot = slotOf(order);
          return (
            <span key={order.number} data-slot={slot} data-tone={TONES[slot]}>
              {slot === 'lost' ? (
                <span role="img" aria-label={text('order.lost', { number: order.number })}>
                  <StatusIcon />
                </span>
              ) : (
                slot !== 'empty' && ` ${order.number} `
              )}
            </span>
          );
        })}
      </span>
    </SketchDisk>
  );
}

export function Return({ lang }: ViewProps) {
  const text = failoverTexts(lang);
  const list = (orders: readonly Order[]) =>
    new Intl.ListFormat(lang).format(orders.map(({ number }) => `${number}`));
  const values = {
    stranded: list(ORDERS.filter(({ isOnSurvivor }) => !isOnSurvivor)),
    later: list(ORDERS.filter(({ isOnFailedNode }) => !isOnFailedNode)),
  };
  const states = (['off', 'back'] as const).map((state): FigureState => {
    const isBack = state === 'back';
    const nodes: SketchNode[] = [
      {
        name: 'PMX1',
        power: isBack ? 'on' : 'off',
        content: <Orders lang={lang} slotOf={(order) => onFailedNode(order, isBack)} />,
      },
      { name: 'PMX2', guests: [shopGuest(lang)], content: <Orders lang={lang} slotOf={onSurvivor} /> },
    ];
    return {
      label: text(`return.${state}.label`),
      picture: (
        <ClusterSketch
          lang={lang}
          nodes={nodes}
          links={[{ label: text('replication'), arrow: 'left', isHidden: !isBack }]}
        />
      ),
      result: text(`return.${state}.result`, values),
      caption: text(`return.${state}`, values),
    };
  });
  return <SmallFigure id="failover-return" title={text('return.title')} states={states} />;
}
