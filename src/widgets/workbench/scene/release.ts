/** The release of Proxmox VE that the reader has chosen for the whole course. */
import { isSameStart } from '#course/start/start.ts';
import type { PveRelease } from '#simulator/os/pve-releases.ts';
import { migrateRelease } from '#simulator/scenarios/release-name.ts';
import { RELEASE_NAMES } from '#simulator/scenarios/releases.ts';
import { RELEASE_KEY } from '../../ui/browser/storage-keys.ts';
import { readStorage } from '../../ui/browser/web-storage.ts';
import { storeOrReport } from '../../ui/frame/unsaved.ts';
import type { ClusterScene } from './page-scenes.ts';

function chosenRelease(): PveRelease | undefined {
  const stored = readStorage(RELEASE_KEY);
  const name = RELEASE_NAMES.find((one) => one === stored);
  return name && migrateRelease(name);
}

/** Restarts the scene with this release, and saves it as the choice for all clusters that support it. */
export function chooseRelease(scene: ClusterScene, release: PveRelease): Promise<boolean> {
  return scene.guard.afterConsent({ topic: 'reset' }, () => {
    storeOrReport(RELEASE_KEY, release);
    return scene.begin({ ...scene.origin, release });
  });
}

/** Restarts an untouched run with the release chosen for the course. */
export async function applyChosenRelease(scene: ClusterScene): Promise<void> {
  const release = chosenRelease();
  if (!release) return;
  const start = { ...scene.pageStart, release };
  const isUntouched =
    !scene.canUndo.peek() && scene.source === undefined && isSameStart(scene.start, scene.pageStart);
  if (isUntouched && !isSameStart(scene.start, start)) await scene.begin(start);
}
