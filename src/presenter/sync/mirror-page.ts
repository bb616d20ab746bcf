/**
 * Synchronises the page's interactive state between a talk's windows: widget settings, clusters, terminals and the
 * demo.
 */
import { effect } from '@preact/signals';
import { pagePerformers } from '../../widgets/activities/demo/page-performers.ts';
import { adoptParts, followAddress, partsInAddress } from '../../widgets/ui/frame/address.ts';
import { type ClusterScene, pageScenes } from '../../widgets/workbench/scene/page-scenes.ts';
import { speedOf } from '../../widgets/workbench/speed.ts';
import { pageDesks } from '../../widgets/workbench/terminal/desk.ts';
import { demoResult } from '../demo-result.ts';
import type { Lead } from './lead.ts';
import { mirror } from './mirror.ts';
import { mirrorBrowser } from './mirror-browser.ts';

/** Calls `act` once the scene's cluster is ready. */
function whenReady(scene: ClusterScene, act: () => void): void {
  let isDone = false;
  scene.status.subscribe((status) => {
    if (status !== 'ready' || isDone) return;
    isDone = true;
    // Deferred, so that it does not run inside the update that made the scene ready.
    queueMicrotask(act);
  });
}

/** Mirrors the interactive parts of this page from the leading window. */
export function mirrorPage(talk: string, lead: Lead): void {
  const names = new Map<ClusterScene, string>();

  followAddress();
  mirror(`${talk}/settings`, lead, { read: () => partsInAddress.value, write: adoptParts });

  pageScenes.each(({ name, scene }) => {
    names.set(scene, name);
    effect(() => {
      scene.isLed.value = !lead.isLeading.value;
    });
    mirrorBrowser(`${talk}/browser/${name}`, lead, scene);
    whenReady(scene, () =>
      mirror(`${talk}/scene/${name}`, lead, {
        read: () => {
          void [scene.version.value, scene.nowMs.value, scene.generation.value, scene.runs.value];
          return scene.shown;
        },
        write: (shown) => scene.follow(shown),
      }),
    );
  });

  pageDesks.each(({ scene, desk }) =>
    mirror(`${talk}/desk/${names.get(scene)}`, lead, {
      read: () => desk.shown,
      write: ({ session, text }) => desk.demonstrate(session, text),
    }),
  );

  pagePerformers.each(({ name, scene, performer }) => {
    mirror(`${talk}/demo/${name}`, lead, {
      read: () => performer.shown,
      write: (shown) => performer.follow(shown),
    });
    mirror(`${talk}/clock/${name}`, lead, {
      read: () => ({ pace: scene.pace.value, speed: speedOf(scene).value }),
      write: ({ pace, speed }) => {
        scene.setPace(pace);
        speedOf(scene).value = speed;
      },
    });
    // Waits until the mirrors have restored what this window showed before a reload.
    lead.isLeading.subscribe(() =>
      queueMicrotask(() => (lead.isLeading.peek() ? void performer.takeUp() : performer.rest())),
    );
    effect(() => {
      if (name === 'live-demo' && lead.isLeading.value) demoResult.value = performer.play.value.powerCut;
    });
  });

  mirror(`${talk}/result`, lead, {
    read: () => ({ powerCut: demoResult.value }),
    write: ({ powerCut }) => {
      demoResult.value = powerCut;
    },
  });
}
