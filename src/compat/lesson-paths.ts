/**
 * Keeps lessons written for earlier releases working, by mapping their old import paths of widgets and figures to the
 * current ones.
 */
import { fileURLToPath } from 'node:url';

/** Maps a widget's path below `src/widgets/` in earlier releases to its current folder. */
const WIDGET_FOLDERS: Readonly<Record<string, string>> = {
  'block-builder/BlockBuilder.tsx': 'explorables/availability/block-builder',
  'calculator/Calculator.tsx': 'explorables/availability/calculator',
  'expansion-game/ExpansionGame.tsx': 'explorables/zfs/pool-tool',
  'fill-level/FillLevel.tsx': 'explorables/zfs/fill-level',
  'from-a-to-b/FromAToB.tsx': 'explorables/zfs/pool-tool',
  'my-cluster/MyCluster.tsx': 'activities/my-cluster',
  'nines-ruler/NinesRuler.tsx': 'explorables/availability/nines-ruler',
  'remove-check/RemoveCheck.tsx': 'explorables/zfs/pool-tool',
  'timeline-scale/TimelineScale.tsx': 'explorables/availability/timeline-scale',
  'vdev-builder/VdevBuilder.tsx': 'explorables/zfs/vdev-builder',
  'wager/Wager.tsx': 'study/bet',
};

const IMPORT = /^(import\s+\w+\s+from\s+)['"][./]+src\/([^'"]+)['"]/gm;
const WIDGET = /^widgets\/([\w-]+\/(\w+\.tsx))$/;
const COMPONENT = /^site\/(?:components|figures|figures\/tables|page)\/(\w+)\.astro$/;

function currentFile(path: string, components: ReadonlyMap<string, string>): string | undefined {
  const [, released = '', file] = WIDGET.exec(path) ?? [];
  const folder = WIDGET_FOLDERS[released];
  if (folder) return fileURLToPath(new URL(`../widgets/${folder}/${file}`, import.meta.url));
  return components.get(COMPONENT.exec(path)?.[1] ?? '');
}

/**
 * Rewrites a lesson's imports. An alias would not do: Astro takes the script of a `client:` island from the import as
 * it is written.
 */
export function withCurrentPaths(lesson: string, components: ReadonlyMap<string, string>): string {
  return lesson.replace(IMPORT, (line, start: string, path: string) => {
    const file = currentFile(path, components);
    return file ? `${start}${JSON.stringify(file.replaceAll('\\', '/'))}` : line;
  });
}
