import { computed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { SessionReader, type SessionView } from './session-view.ts';

/** The view of a host's terminal session. Rerenders only when that session changes. */
export function useSessionView(scene: ClusterScene, host: string, outputFrom = 0): SessionView {
  const view = useMemo(() => {
    const reader = new SessionReader(host, outputFrom);
    return computed(() => {
      void scene.version.value;
      return reader.view(scene.world, scene.generation.value);
    });
  }, [scene, host, outputFrom]);
  return view.value;
}
