/** The wiring plan as one large still. It holds both layouts, and the style sheet shows the one that fits. */
import { dualNodeTexts } from '../../../widgets/figures/dual-node/texts.ts';
import { WIRING, Wiring } from '../../../widgets/figures/dual-node/wiring.tsx';
import { NODE_NAMES, type PlanProps } from '../../../widgets/figures/dual-node/wiring-parts.tsx';
import { Picture } from '../../../widgets/ui/drawings/cast/Picture.tsx';
import { WIDTHS } from '../../../widgets/ui/live-figure/figure.ts';
import '../../../widgets/ui/live-figure/live-figure.css';
import '../live/figure-view.css';
import './wiring-plan.css';

function addressesInWords({ lang, addresses }: PlanProps): readonly string[] {
  if (!addresses) return [];
  const text = dualNodeTexts(lang);
  const nodes = NODE_NAMES.map((name, at) => {
    const [lan = '', link0 = '', link1 = ''] = addresses.nodes[at] ?? [];
    return text('lab.node', { name, lan, link0, link1 });
  });
  return [...nodes, text('lab.qdevice', addresses.qdevice)];
}

export function WiringPlan(props: PlanProps) {
  const text = dualNodeTexts(props.lang);
  const { title, description } = WIRING.texts(props.lang);
  const caption = props.addresses ? 'lab' : 'wiring';
  return (
    <figure class="live-figure" id={`figure-dual-node-${caption}`} aria-label={title}>
      <div class="live-card wiring-plan not-content" data-pagefind-ignore>
        <div class="live-stages">
          {(['wide', 'narrow'] as const).map((layout) => (
            <div key={layout} class="live-stage" data-figure-layout={layout}>
              <Picture
                width={WIDTHS[layout]}
                height={WIRING.heights[layout]}
                description={[description, ...addressesInWords(props)].join(' ')}
              >
                <Wiring layout={layout} {...props} />
              </Picture>
            </div>
          ))}
        </div>
        <p>
          <b>{text(`${caption}.result`)}</b> {text(`${caption}.detail`)}
        </p>
      </div>
    </figure>
  );
}
