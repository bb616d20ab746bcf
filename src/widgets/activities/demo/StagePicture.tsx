/** Renders the live demo's cluster picture, with its children (an audience question or the results) beside it. */
import type { RenderableProps } from 'preact';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { usePicture } from '../../workbench/picture/usePicture.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { ShopPicture } from './ShopPicture.tsx';
import type { ShopView } from './shop-view.ts';
import { demoTexts } from './texts.ts';

interface Props {
  readonly scene: ClusterScene;
  /** Whether the scene has reached the step at which the demo opens. */
  readonly isOpen: boolean;
  /** The prerendered view that stays until then. */
  readonly preview: ShopView | undefined;
  readonly stepStartMs: number;
  readonly isTimePassing: boolean;
  /** Whether the children are the results, which make the picture small and take the place of its clock. */
  readonly hasResults: boolean;
}

const loadShopView = () => importWithRetry(() => import('./shop-view.ts'));

export function StagePicture(props: RenderableProps<Props>) {
  const lang = useLang();
  const { scene, isOpen, preview, stepStartMs, hasResults, children } = props;
  const { ref, view, error } = usePicture(
    scene,
    loadShopView,
    ({ shopView }, world) => (isOpen ? shopView(world, lang, stepStartMs) : (preview ?? null)),
    [isOpen, stepStartMs],
    preview,
  );
  return (
    <div class="demo-stage" ref={ref} data-results={hasResults ? '' : undefined}>
      <div class="demo-picture">
        {view ? (
          <ShopPicture
            isTimePassing={props.isTimePassing}
            view={hasResults ? { ...view, downtime: undefined } : view}
          />
        ) : (
          <p>{error ?? demoTexts(lang)('loading')}</p>
        )}
      </div>
      {children}
    </div>
  );
}
