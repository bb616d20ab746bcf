/** The selected resource: its title bar, its menu and the open page. */
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { kindOf } from '#course/web-interface/menus.ts';
import { Parts } from '../parts/Parts.tsx';
import { Toolbar } from '../tools/Toolbar.tsx';
import type { Panel } from '../view-model.ts';
import { PageMenu } from './PageMenu.tsx';

interface Props {
  readonly panel: Panel;
  readonly resource: string;
  readonly row: string | undefined;
  readonly shell: ComponentChildren;
}

export function PanelView({ panel, resource, row, shell }: Props) {
  const { context, title, buttons, menu, page, parts } = panel;
  const id = useId();
  return (
    <div class="pve-panel" data-part="panel">
      <div class="pve-title">
        <p>{title}</p>
        <Toolbar key={resource} label={title} buttons={buttons} hasIcons />
      </div>
      <PageMenu kind={kindOf(resource)} label={title} items={menu} page={page} pageId={id} />
      <div class="pve-page" id={id} role="tabpanel" aria-label={page && context.text(`page.${page}`)}>
        {shell === undefined ? (
          <Parts key={`${resource} ${page}`} parts={parts} context={{ ...context, row }} />
        ) : (
          <div class="pve-shell">{shell}</div>
        )}
      </div>
    </div>
  );
}
