/** A drop-down for the Proxmox VE release that runs on the nodes. */
import { useId } from 'preact/hooks';
import { RELEASES, splitRelease } from '#simulator/scenarios/releases.ts';
import { useLang } from '../../ui/frame/lang.ts';
import type { ClusterScene } from './page-scenes.ts';
import { chooseRelease } from './release.ts';
import { sceneTexts } from './texts.ts';

export function ReleaseChoice({ scene }: { readonly scene: ClusterScene }) {
  const text = sceneTexts(useLang());
  const id = useId();
  // Subscribe to `runs`, because `scene.scenario` is not a signal.
  void scene.runs.value;
  const chosen = splitRelease(scene.scenario).release;
  return (
    <span class="scene-release">
      <label for={id}>{text('release')}</label>{' '}
      <select
        class="input"
        id={id}
        value={chosen}
        onChange={({ currentTarget: select }) => {
          const release = RELEASES.find((one) => one === select.value);
          // The field shows the release that runs, also if the learner cancels.
          if (scene.guard.wouldLose()) select.value = chosen;
          if (release) void chooseRelease(scene, release);
        }}
      >
        {RELEASES.map((release) => (
          <option key={release} value={release}>
            {text('releaseName', { release })}
          </option>
        ))}
      </select>
    </span>
  );
}
