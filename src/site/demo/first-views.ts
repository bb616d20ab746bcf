/** Renders what the demo shows before any script has run: each step that it offers, or that it is loading. */
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { playingOrder } from '#course/demo/plan.ts';
import Demo, { type DemoProps } from '#widgets/activities/demo/Demo.tsx';
import { planOfVersion } from '#widgets/activities/demo/opening.ts';
import { shopView } from '#widgets/activities/demo/shop-view.ts';
import { typedDemoAt } from '../worlds/demo-steps.ts';

/** Returns the views by step id, in playing order. Each ends with the data from which `Demo` hydrates it. */
export async function renderFirstViews(props: DemoProps): Promise<Record<string, string>> {
  const { lang, outline, part } = props;
  const views: Record<string, string> = {};
  for (const stepIndex of playingOrder(outline, planOfVersion('short', part))) {
    const { world } = await typedDemoAt(lang, stepIndex);
    const picture = shopView(world, lang, world.kernel.nowMs);
    const firstView = { stepIndex, picture };
    const data = `<template>${JSON.stringify(firstView).replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</template>`;
    views[outline[stepIndex]?.id ?? ''] = renderToString(h(Demo, { ...props, firstView })) + data;
  }
  return { ...views, loading: renderToString(h(Demo, props)) };
}
