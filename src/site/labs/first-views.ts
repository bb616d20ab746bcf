/** Renders what a lab shows before any script has run: its first step in each input mode, or that it is loading. */
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import Lab, { type LabProps } from '#widgets/activities/lab/Lab.tsx';
import { LabSession } from '#widgets/activities/lab/session.ts';
import { type InputMode, inputMode } from '#widgets/workbench/input-mode.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';

/** The input mode is global and pages are built concurrently, so it is set only during the synchronous render. */
function renderIn(mode: InputMode, props: LabProps): string {
  const before = inputMode.peek();
  inputMode.value = mode;
  try {
    return renderToString(h(Lab, props));
  } finally {
    inputMode.value = before;
  }
}

async function renderFirstStep(mode: InputMode, props: LabProps, packedWorld: string) {
  const started = new LabSession({ ...props, loadWorld: async () => packedWorld }, mode);
  await started.startFresh(mode);
  const { world, notice } = started.scene;
  const controller = started.current.peek()?.controller;
  if (!world || !controller)
    throw new Error(`The lab '${props.id}' does not start: ${JSON.stringify(notice.peek())}`);
  const firstPicture = clusterView(world, props.lang);
  const html = renderIn(mode, { ...props, started, firstPicture });
  started.stop();
  return { html, firstPicture };
}

export async function renderFirstViews(props: LabProps, packedWorld: string) {
  const click = await renderFirstStep('click', props, packedWorld);
  const type = await renderFirstStep('type', props, packedWorld);
  const views = { click: click.html, type: type.html, loading: renderIn('type', props) };
  return { views, firstPicture: type.firstPicture };
}
