/**
 * Synchronises the page's interactive state between a talk's windows: widget settings, clusters, terminals and the
 * demo.
 */
import { effect } from '@preact/signals';
import { pageDemoPlaybacks } from '#widgets/activities/demo/page-playbacks.ts';
import { adoptParts, followAddress, partsInAddress } from '#widgets/ui/frame/address.ts';
import { type ClusterScene, pageScenes } from '#widgets/workbench/scene/page-scenes.ts';
import { speedOf } from '#widgets/workbench/speed.ts';
import { pageTerminalControllers } from '#widgets/workbench/terminal/terminal-controller.ts';
import { demoResult } from '../demo/demo-result.ts';
import { DemoRestart } from '../demo/restart.ts';
import type { SlideShow } from '../talk/state.ts';
import type { LeaderElection } from './leader.ts';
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
export function mirrorPage(talk: string, leader: LeaderElection, show: SlideShow): void {
  const restart = new DemoRestart(show, leader);
  const names = new Map<ClusterScene, string>();

  followAddress();
  mirror(`${talk}/settings`, leader, { read: () => partsInAddress.value, write: adoptParts });

  pageScenes.each(({ name, scene }) => {
    names.set(scene, name);
    effect(() => {
      scene.isLed.value = !leader.isLeading.value;
    });
    mirrorBrowser(`${talk}/browser/${name}`, leader, scene);
    whenReady(scene, () =>
      mirror(`${talk}/scene/${name}`, leader, {
        read: () => {
          void [scene.version.value, scene.nowMs.value, scene.generation.value, scene.runs.value];
          return scene.shown;
        },
        write: (shown) => scene.follow(shown),
      }),
    );
  });

  pageTerminalControllers.each(({ scene, terminals }) =>
    mirror(`${talk}/desk/${names.get(scene)}`, leader, {
      read: () => terminals.shown,
      write: ({ session, text }) => terminals.demonstrate(session, text),
    }),
  );

  pageDemoPlaybacks.each(({ name, scene, playback }) => {
    mirror(`${talk}/demo/${name}`, leader, {
      read: () => playback.shown,
      write: (shown) => playback.follow(shown),
    });
    mirror(`${talk}/clock/${name}`, leader, {
      read: () => ({ pace: scene.pace.value, speed: speedOf(scene).value }),
      write: ({ pace, speed }) => {
        scene.setPace(pace);
        speedOf(scene).value = speed;
      },
    });
    // Waits until the mirrors have restored what this window showed before a reload.
    const takeLead = () => playback.takeLead().then(() => restart.add(name, playback));
    leader.isLeading.subscribe(() =>
      queueMicrotask(() => (leader.isLeading.peek() ? void takeLead() : playback.yieldLead())),
    );
    effect(() => {
      if (name === 'live-demo' && leader.isLeading.value) demoResult.value = playback.play.value.powerCut;
    });
  });

  mirror(`${talk}/result`, leader, {
    read: () => ({ powerCut: demoResult.value }),
    write: ({ powerCut }) => {
      demoResult.value = powerCut;
    },
  });
}
