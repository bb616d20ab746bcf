/** A drop-down for the Proxmox VE release that runs on the nodes. */
import { useId } from 'preact/hooks';
import type { Lang } from '../../../i18n/language.ts';
import { RELEASES, splitRelease } from '../../../simulator/scenarios/releases.ts';
import type { ClusterScene } from './page-scenes.ts';
import { chooseRelease } from './release.ts';
import { sceneTexts } from './texts.ts';

export function ReleaseChoice({ lang, scene }: { readonly lang: Lang; readonly scene: ClusterScene }) {
  const text = sceneTexts(lang);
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
        onChange={({ currentTarget: { value } }) => {
          const release = RELEASES.find((one) => one === value);
          if (release) chooseRelease(scene, release);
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
