import { openScene } from '../../widgets/workbench/scene/open-scene.ts';

/** Opens the `run` field of a link in Node, as a page would. */
export async function openRun(saved: string) {
  const scene = openScene('test', { scenario: 'pair', lang: 'de' });
  await scene.open(saved, true);
  const { world, notice } = scene;
  if (!world || notice.value) throw new Error(`The run does not open: ${JSON.stringify(notice.value)}`);
  return { scene, world };
}
