/**
 * Chooses between the plain HTML terminal (`plain`) and the full xterm.js terminal (`rich`). The reader's choice is
 * saved; the default is xterm.js on wide screens with a mouse.
 */

import { useComputed } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { readStorage } from '../../ui/browser/web-storage.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { storeOrReport } from '../../ui/frame/unsaved.ts';
import { type ClusterScene, hasAllPrograms, onDemandScenes } from '../scene/page-scenes.ts';

type Mount = typeof import('./xterm-screen.ts')['mountXterm'];

export type ScreenChoice = {
  readonly kind: 'plain' | 'loading' | 'rich';
  readonly mount: Mount | undefined;
  choose(kind: 'plain' | 'rich'): void;
};

const STORAGE_KEY = 'quorate-terminal';

export const FULL_TERMINAL_MEDIA = '(pointer: fine) and (min-width: 48rem)';

/** Returns the screen to show. It starts with the plain one, which needs no download, and is the one on a demo's stage. */
export function useScreenChoice(scene: ClusterScene, isStaged = false): ScreenChoice {
  const hasCommand = useComputed(
    () =>
      scene.version.value > 0 &&
      // A restored run has a command history, but the learner has not run those commands on this page.
      scene.restores.value === 0 &&
      Object.values(scene.world?.shell.sessions ?? {}).some(({ history }) => history.length > 0),
  ).value;
  // xterm.js is a fifth of the download. Unless the reader chose it, load it only when it cannot delay the first
  // command.
  const mayLoadXterm = hasCommand || !onDemandScenes.has(scene) || hasAllPrograms();
  const chosen = useRef<'plain' | 'rich'>();
  const [wanted, setWanted] = useState<'plain' | 'rich'>('plain');
  const [mount, setMount] = useState<{ readonly mount: Mount }>();

  useEffect(() => {
    const isSuitableDevice = matchMedia(FULL_TERMINAL_MEDIA).matches;
    const choice =
      chosen.current ?? readStorage(STORAGE_KEY) ?? (isSuitableDevice && mayLoadXterm ? 'rich' : 'plain');
    if (choice === 'rich') setWanted('rich');
  }, [mayLoadXterm]);

  useEffect(() => {
    if (wanted !== 'rich' || mount || isStaged) return undefined;
    let isCancelled = false;
    importWithRetry(() => import('./xterm-screen.ts')).then(
      ({ mountXterm }) => {
        if (!isCancelled) setMount({ mount: mountXterm });
      },
      () => setWanted('plain'),
    );
    return () => {
      isCancelled = true;
    };
  }, [wanted, mount, isStaged]);

  return {
    kind: wanted === 'plain' || isStaged ? 'plain' : mount ? 'rich' : 'loading',
    mount: mount?.mount,
    choose(kind) {
      chosen.current = kind;
      storeOrReport(STORAGE_KEY, kind);
      setWanted(kind);
    },
  };
}
