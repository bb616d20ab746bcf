/** The web interface's header: version, search field and global buttons. */
import type { Context } from '../../../../course/web-interface/action.ts';
import { notSimulatedAttributes } from '../controls.ts';
import { Toolbar } from '../tools/Toolbar.tsx';
import { headerButtons } from '../view-model.ts';

export function TopBar({ version, context }: { readonly version: string; readonly context: Context }) {
  const { text } = context;
  return (
    <div class="pve-header" data-part="tree">
      <p class="pve-product">
        {`Virtual Environment ${version} `}
        <span>{text('simulated')}</span>
      </p>
      <button type="button" class="pve-search" tabIndex={-1} {...notSimulatedAttributes(text)}>
        {text('search')}
      </button>
      <Toolbar label={text('header')} buttons={headerButtons(context)} hasIcons />
    </div>
  );
}
