import { computed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';
import type { OutputOptions } from './line-style.ts';
import { SessionReader, type SessionView } from './session-view.ts';

/** The view of a host's terminal session. Rerenders only when that session changes. */
export function useSessionView(scene: ClusterScene, host: string, options: OutputOptions = {}): SessionView {
  const view = useMemo(() => {
    const reader = new SessionReader(host, options);
    return computed(() => {
      void scene.version.value;
      return reader.view(scene.world, scene.generation.value);
    });
  }, [scene, host, options.outputFrom]);
  return view.value;
}
