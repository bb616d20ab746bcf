/** Draws the pool after an expansion option, for printed slides, which cannot be stepped through to preview it. */
import type { JSX } from 'preact';
import type { ExpansionOption } from '#course/models/expand-pool/options.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import { EMPTY_DRAFT } from './draft.ts';
import { gameViewOf } from './game-view.ts';
import { groupsOf } from './groups.ts';
import type { Tool } from './tool.ts';

export function PrintedExpansion({
  tool,
  option,
  label,
}: {
  tool: Tool;
  option: ExpansionOption;
  label: string;
}): JSX.Element {
  const view = gameViewOf(tool.view.position, { draft: EMPTY_DRAFT }, option);
  return <PoolDrawing label={label} groups={groupsOf(tool.lang, view)} scale={view.pool.scale} />;
}
