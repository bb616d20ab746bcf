/**
 * The workbench pane that shows the cluster picture or the ZFS pool view. The code of the pool view and of the
 * picture's text description is downloaded when first needed.
 */
import { useEffect, useMemo, useState } from 'preact/hooks';
import { ErrorBoundary } from '../ui/frame/ErrorBoundary.tsx';
import { useModule } from '../ui/frame/useModule.ts';
import { ClusterPicture } from './picture/ClusterPicture.tsx';
import { MIN_INTERVAL_MS } from './picture/usePicture.ts';
import type { PictureView, WorkbenchProps } from './props.ts';

interface Props
  extends Required<Pick<WorkbenchProps, 'scene' | 'conceal' | 'canFault'>>,
    Pick<WorkbenchProps, 'picture' | 'firstPicture' | 'adaptPicture'> {
  /** The host whose terminal tab is active. */
  readonly host: string;
  readonly view: PictureView;
  readonly showsDescription: boolean;
}

export function ClusterPane(props: Props) {
  const { scene, host, conceal, canFault, picture, adaptPicture, view, showsDescription } = props;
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
    const shared = { scene, conceal, canFault };
    if (view === 'pool') return Pool && <Pool {...shared} host={host} />;
    const description = showsDescription && Description && <Description scene={scene} />;
    return (
      <ClusterPicture
        {...shared}
        initial={props.firstPicture}
        adapt={adaptPicture}
        description={description}
      />
    );
  }, [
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
        {/* The terminal and the other views stay usable if the picture throws. */}
        <ErrorBoundary>{(view === 'cluster' && picture) || content}</ErrorBoundary>
      </div>
    </div>
  );
}
