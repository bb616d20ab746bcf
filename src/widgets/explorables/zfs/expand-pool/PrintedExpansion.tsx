/** The pool after a way. Paper has no clicker, so a printed slide shows one below each way. */
import type { JSX } from 'preact';
import type { Way } from '#course/models/expand-pool/options.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import { EMPTY_DRAFT } from './draft.ts';
import { gameViewOf } from './game-view.ts';
import { groupsOf } from './groups.ts';
import type { Tool } from './tool.ts';

export function PrintedWay({ tool, way, label }: { tool: Tool; way: Way; label: string }): JSX.Element {
  const view = gameViewOf(tool.view.position, { draft: EMPTY_DRAFT }, way);
  return (
    <PoolDrawing lang={tool.lang} label={label} groups={groupsOf(tool.lang, view)} scale={view.pool.scale} />
  );
}
