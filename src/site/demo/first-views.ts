/** Renders what the demo shows before any script has run: each step that it offers, or that it is loading. */
import { h } from 'preact';
import { chosenIndexes } from '../../course/demo/plan.ts';
import Demo, { type DemoProps } from '../../widgets/activities/demo/Demo.tsx';
import { planOfVersion } from '../../widgets/activities/demo/opening.ts';
import { withoutPastDowntime } from '../../widgets/activities/demo/slide-picture.ts';
import { clusterView } from '../../widgets/workbench/picture/model/index.ts';
import { renderIsland } from '../build/preact-server.ts';
import { typedDemoAt } from '../worlds/demo-steps.ts';

/** Returns the views by step id, in the demo's order. Each ends with the data from which `Demo` hydrates it. */
export async function renderFirstViews(props: DemoProps): Promise<Record<string, string>> {
  const { lang, outline, part } = props;
  const views: Record<string, string> = {};
  for (const stepIndex of chosenIndexes(outline, planOfVersion('short', part).steps)) {
    const { world } = await typedDemoAt(lang, stepIndex);
    const picture = withoutPastDowntime(clusterView(world, lang), world.kernel.nowMs, true);
    const firstView = { stepIndex, picture };
    const data = `<template>${JSON.stringify(firstView).replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</template>`;
    views[outline[stepIndex]?.id ?? ''] = renderIsland(h(Demo, { ...props, firstView })) + data;
  }
  return { ...views, loading: renderIsland(h(Demo, props)) };
}
