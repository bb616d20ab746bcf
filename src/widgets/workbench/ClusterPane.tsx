/**
 * The workbench pane that shows the cluster picture or the ZFS pool view. The code of the pool view and of the
 * picture's text description is downloaded when first needed.
 */
import type { RenderableProps } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { withErrorBoundary } from '../ui/frame/ErrorBoundary.tsx';
import { useModule } from '../ui/frame/useModule.ts';
import { ClusterPicture } from './picture/ClusterPicture.tsx';
import { MIN_INTERVAL_MS } from './picture/usePicture.ts';
import type { PictureView, WorkbenchProps } from './props.ts';

type RequiredPropName = 'lang' | 'scene' | 'conceal' | 'canFault';

interface Props
  extends Required<Pick<WorkbenchProps, RequiredPropName>>,
    Pick<WorkbenchProps, 'picture' | 'firstPicture' | 'adaptPicture'> {
  /** The host whose terminal tab is active. */
  readonly host: string;
  readonly view: PictureView;
  readonly showsDescription: boolean;
}

/**
 * An error boundary around the picture, so that the terminal and the other views stay usable if rendering it throws.
 */
const View = withErrorBoundary(({ children }: RenderableProps<Pick<Props, 'lang'>>) => <>{children}</>);

export function ClusterPane(props: Props) {
  const { lang, scene, host, conceal, canFault, picture, adaptPicture, view, showsDescription } = props;
  // The prerendered picture is inert until its first update, because the run being opened may be a saved one in a
  // different state.
  const [isPreview, setPreview] = useState(props.firstPicture !== undefined && scene.runs.peek() === 0);
  const hasRun = scene.runs.value > 0;
  useEffect(() => {
    const timer = hasRun ? setTimeout(() => setPreview(false), MIN_INTERVAL_MS) : undefined;
    return () => clearTimeout(timer);
  }, [hasRun]);
  const Description = useModule(() => import('./picture/Description.tsx'), showsDescription)?.Description;
  const Pool = useModule(() => import('./picture/PoolPicture.tsx'), view === 'pool')?.PoolPicture;
  // Memoized, so that a change in the task pane does not render the view again.
  const content = useMemo(() => {
    const shared = { lang, scene, conceal, canFault };
    if (view === 'pool') return Pool && <Pool {...shared} host={host} />;
    const description = showsDescription && Description && <Description lang={lang} scene={scene} />;
    return (
      <ClusterPicture
        {...shared}
        initial={props.firstPicture}
        adapt={adaptPicture}
        description={description}
      />
    );
  }, [
    lang,
    scene,
    view === 'pool' && host,
    view,
    conceal,
    canFault,
    adaptPicture,
    showsDescription && Description,
    Pool,
  ]);
  return (
    <div data-pane="cluster">
      <div key={view} inert={isPreview} class="wb-view">
        <View lang={lang}>{(view === 'cluster' && picture) || content}</View>
      </div>
    </div>
  );
}
